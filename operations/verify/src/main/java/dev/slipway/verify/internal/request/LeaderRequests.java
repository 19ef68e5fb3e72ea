package dev.slipway.verify.internal.request;

import dev.slipway.core.probe.TimeLimit;
import java.time.Duration;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeProducersOptions;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;

/** Requests that complete when new partitions have a leader that accepts records. */
public final class LeaderRequests {
  private LeaderRequests() {}

  /**
   * Sends {@code describeProducers} to the leader of each partition. The client repeats this
   * request while a broker does not have the topic yet. A request for offsets fails then
   * (KAFKA-15425).
   */
  public static KafkaFuture<?> send(Admin admin, Stream<TopicPartition> partitions) {
    return admin.describeProducers(partitions.toList()).all();
  }

  /**
   * Sends the same requests with a time limit of their own. Brokers need long for thousands of
   * logs.
   */
  public static KafkaFuture<?> send(
      Admin admin, Stream<TopicPartition> partitions, Duration limit) {
    return admin
        .describeProducers(
            partitions.toList(), new DescribeProducersOptions().timeoutMs(TimeLimit.millis(limit)))
        .all();
  }

  public static Stream<TopicPartition> partitions(String topic, int count) {
    return IntStream.range(0, count).mapToObj(number -> new TopicPartition(topic, number));
  }
}
