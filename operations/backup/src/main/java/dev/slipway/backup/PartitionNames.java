package dev.slipway.backup;

import java.util.Comparator;
import org.apache.kafka.common.TopicPartition;

/** Orders and parses partition names such as {@code orders-0}. */
final class PartitionNames {
  static final Comparator<TopicPartition> IN_ORDER =
      Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition);

  private PartitionNames() {}

  static TopicPartition parse(String text) {
    int hyphen = text.lastIndexOf('-');
    return new TopicPartition(
        text.substring(0, hyphen), Integer.parseInt(text.substring(hyphen + 1)));
  }
}
