package dev.slipway.testkit;

import dev.slipway.core.probe.TimeLimit;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * Reads the records of all partitions of a topic, each once. It follows a topic that is created or
 * grows later.
 */
final class TopicCursor<K, V> {
  private static final Duration POLL = Duration.ofMillis(100);

  private final Connections connections;
  private final String topic;
  private final Serde<K> keys;
  private final Serde<V> values;
  private final Deque<ConsumerRecord<byte[], byte[]>> fetched = new ArrayDeque<>();
  private @Nullable Consumer<byte[], byte[]> consumer;

  TopicCursor(Connections connections, String topic, Serde<K> keys, Serde<V> values) {
    this.connections = connections;
    this.topic = topic;
    this.keys = keys;
    this.values = values;
  }

  String topic() {
    return topic;
  }

  /** Checks whether the topic was found. */
  synchronized boolean exists() {
    return use(reader -> !reader.assignment().isEmpty());
  }

  /** Returns the next record; empty if none arrives in time. */
  synchronized Optional<ConsumerRecord<K, V>> next(TimeLimit limit) {
    while (fetched.isEmpty() && !limit.passed()) {
      fetch(limit);
    }
    return Optional.ofNullable(fetched.poll()).map(this::decoded);
  }

  /** Returns the next record that the topic has by now; empty if there is none. */
  synchronized Optional<ConsumerRecord<K, V>> nextExisting(TimeLimit limit) {
    Map<TopicPartition, Long> ends = ends(limit);
    while (fetched.isEmpty()
        && use(
            reader ->
                ends.keySet().stream()
                    .anyMatch(
                        partition ->
                            reader.position(partition, limit.left())
                                < ends.getOrDefault(partition, 0L)))) {
      if (limit.passed()) {
        throw new AssertionError("topic " + topic + " could not be read to its end");
      }
      fetch(limit);
    }
    return Optional.ofNullable(fetched.poll()).map(this::decoded);
  }

  synchronized void skipToEnd(TimeLimit limit) {
    Map<TopicPartition, Long> ends = ends(limit);
    fetched.clear();
    use(
        reader -> {
          ends.forEach(reader::seek);
          return true;
        });
  }

  private Map<TopicPartition, Long> ends(TimeLimit limit) {
    return use(
        reader ->
            assign(reader, limit)
                ? reader.endOffsets(reader.assignment(), Connections.offsetsTimeout(limit))
                : Map.of());
  }

  private void fetch(TimeLimit limit) {
    use(
        reader -> {
          try {
            if (assign(reader, limit)) {
              reader.poll(POLL).forEach(fetched::add);
            } else if (!limit.sleep(POLL) && Thread.currentThread().isInterrupted()) {
              throw new InterruptException("the wait for topic " + topic + " was interrupted");
            }
            return true;
          } catch (TimeoutException reportedByTheCaller) {
            return false;
          }
        });
  }

  private boolean assign(Consumer<byte[], byte[]> reader, TimeLimit limit) {
    Set<TopicPartition> partitions =
        Objects.requireNonNullElse(
                reader.partitionsFor(topic, limit.left()), List.<PartitionInfo>of())
            .stream()
            .map(partition -> new TopicPartition(topic, partition.partition()))
            .collect(Collectors.toSet());
    if (!partitions.isEmpty() && !partitions.equals(reader.assignment())) {
      reader.assign(partitions);
    }
    return !partitions.isEmpty();
  }

  private <T> T use(Function<Consumer<byte[], byte[]>, T> work) {
    Consumer<byte[], byte[]> reader = consumer == null ? connections.newConsumer() : consumer;
    consumer = reader;
    synchronized (reader) {
      return work.apply(reader);
    }
  }

  private ConsumerRecord<K, V> decoded(ConsumerRecord<byte[], byte[]> record) {
    try {
      return new ConsumerRecord<>(
          topic,
          record.partition(),
          record.offset(),
          record.timestamp(),
          record.timestampType(),
          record.serializedKeySize(),
          record.serializedValueSize(),
          keys.deserializer().deserialize(topic, record.headers(), record.key()),
          values.deserializer().deserialize(topic, record.headers(), record.value()),
          record.headers(),
          record.leaderEpoch());
    } catch (RuntimeException e) {
      throw new AssertionError(
          "topic "
              + topic
              + ": the record at offset "
              + record.offset()
              + " of partition "
              + record.partition()
              + " can't be deserialized: "
              + e.getMessage(),
          e);
    }
  }
}
