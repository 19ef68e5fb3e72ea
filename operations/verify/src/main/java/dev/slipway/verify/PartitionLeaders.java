package dev.slipway.verify;

import dev.slipway.verify.internal.request.TopicReader;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apiguardian.api.API;

/**
 * Waits for the leaders of new partitions. Brokers take over the leadership only after the creation
 * of the topic has returned.
 *
 * <p>A producer that does not wait can lose its first batch, even if it is idempotent. If the
 * leader refuses the first batch and accepts the second, it refuses the first forever as out of
 * order (KAFKA-14359).
 *
 * @hidden
 */
@API(status = API.Status.INTERNAL)
public final class PartitionLeaders {
  private PartitionLeaders() {}

  /**
   * Sends a request to the leader of each partition until all of them respond.
   *
   * @return a future that fails like the admin client's other futures, also after {@code
   *     default.api.timeout.ms}
   */
  public static KafkaFuture<?> serve(Admin admin, Stream<TopicPartition> partitions) {
    return admin.describeProducers(partitions.toList()).all();
  }

  /** Returns all partitions of a topic. */
  public static Stream<TopicPartition> of(String topic, int partitions) {
    return TopicReader.partitions(topic, partitions).stream();
  }
}
