package dev.slipway.node.internal.admin;

import dev.slipway.admin.internal.request.KafkaErrors;
import dev.slipway.admin.internal.request.KafkaRequests;
import dev.slipway.admin.internal.request.Response;
import dev.slipway.admin.internal.request.TopicReader;
import dev.slipway.admin.internal.request.TopicWriter;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.internal.time.WaitLimit;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;

/** Waits for the partitions of a data folder that an earlier cluster has used. */
final class PartitionAwaiter {

  /**
   * The time limit for the descriptions of all stored partitions. It is needed because brokers
   * never describe a partition whose topic was deleted while a broker was down.
   */
  private static final Duration DESCRIBE_TIMEOUT = Duration.ofSeconds(10);

  private final KafkaRequests kafka;

  PartitionAwaiter(KafkaRequests kafka) {
    this.kafka = kafka;
  }

  /**
   * Waits until the leaders of all partitions respond, and returns the names of their topics.
   * Partitions without a running replica in sync aren't awaited, since only their users can repair
   * them.
   */
  String[] awaitLeaders() {
    TopicWriter attempt = new TopicWriter(kafka.eachWithin(WaitLimit.exact(DESCRIBE_TIMEOUT)));
    // A topic may have been deleted meanwhile.
    return kafka
        .deadline()
        .pollRequest(
            () ->
                Response.of(() -> {
                  Map<TopicPartition, TopicPartitionInfo> partitions = partitions();
                  partitions
                      .values()
                      .removeIf(partition -> partition.isr().stream().allMatch(Node::isEmpty));
                  attempt.awaitLeaders(partitions.keySet());
                  return partitions.keySet().stream()
                      .map(TopicPartition::topic)
                      .distinct()
                      .toArray(String[]::new);
                }),
            response -> response.error().filter(error -> !KafkaErrors.isRefusal(error)).isEmpty())
        .get();
  }

  /**
   * Returns the partitions of all topics. They are requested repeatedly, since the metadata of
   * brokers that have just started may lack partitions that they store.
   */
  Map<TopicPartition, TopicPartitionInfo> partitions() {
    Set<TopicPartition> stored = kafka.replicaSizes(TopicReader.ids(kafka.brokers())).keySet();
    return Deadline.adaptive(DESCRIBE_TIMEOUT)
        .pollRequest(
            new TopicReader(kafka)::partitions,
            partitions -> partitions.keySet().containsAll(stored));
  }
}
