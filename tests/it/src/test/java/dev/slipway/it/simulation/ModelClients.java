package dev.slipway.it.simulation;

import dev.slipway.core.internal.restore.ClientSource;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;

/**
 * The clients of a backup or a restore in the model. Keys and values are texts, and an empty text
 * stands for none.
 */
record ModelClients(KafkaModel kafka, ModelAdmin.Connection connection) implements ClientSource {

  @Override
  public <T> T open(Class<T> type) {
    if (type.equals(Admin.class)) {
      return type.cast(ModelAdmin.of(kafka, connection));
    }
    return type.cast(
        type.equals(Consumer.class) ? new ModelConsumer(this) : new ModelProducer(this));
  }

  /** Sends a request that changes nothing. */
  @SuppressWarnings("unchecked") // The connection returns the result of the request.
  <T> T read(String name, Supplier<T> request) {
    return (T)
        connection.send(
            name,
            List.of(),
            outcome -> {
              if (outcome != ModelAdmin.Outcome.RESPONSE) {
                throw new TimeoutException("no response");
              }
              return request.get();
            });
  }

  /** Returns a partition, or fails like a request to its leader. */
  static TopicModel.Partition withLeader(KafkaModel kafka, TopicPartition key) {
    TopicModel topic = kafka.topics.get(key.topic());
    if (topic == null || key.partition() >= topic.partitions.size()) {
      throw new UnknownTopicOrPartitionException(key.toString());
    }
    TopicModel.Partition partition = topic.partitions.get(key.partition());
    if (partition.leader < 0) {
      throw new TimeoutException(key + " has no leader");
    }
    return partition;
  }

  static long firstOffset(TopicModel.Partition partition) {
    return partition.records().stream()
        .mapToLong(StoredRecord::offset)
        .findFirst()
        .orElse(partition.nextOffset);
  }

  /** Returns the partitions of a topic, without their brokers. */
  List<PartitionInfo> partitions(String name) {
    TopicModel topic = kafka.topics.get(name);
    return IntStream.range(0, topic == null ? 0 : topic.partitions.size())
        .mapToObj(number -> new PartitionInfo(name, number, null, new Node[0], new Node[0]))
        .toList();
  }

  static String text(byte @Nullable [] bytes) {
    return bytes == null ? "" : new String(bytes, StandardCharsets.UTF_8);
  }

  static byte @Nullable [] bytes(String text) {
    return text.isEmpty() ? null : text.getBytes(StandardCharsets.UTF_8);
  }
}
