package dev.slipway.backup;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;

/** The age and the size of the records of a backup, by topic. */
final class RecordStatistics {
  private final Map<String, Long> minTimestamps = new HashMap<>();
  private final Map<String, Map<Integer, Long>> sizes = new HashMap<>();

  /**
   * Adds records of a partition.
   *
   * @param minTimestamp their earliest timestamp; {@link Long#MAX_VALUE} if none has one
   */
  void add(TopicPartition partition, long minTimestamp, long bytes) {
    if (minTimestamp != Long.MAX_VALUE) {
      minTimestamps.merge(partition.topic(), minTimestamp, Math::min);
    }
    sizes
        .computeIfAbsent(partition.topic(), first -> new HashMap<>())
        .merge(partition.partition(), bytes, Long::sum);
  }

  /** Returns the time of the oldest record of a topic; empty if it has none. */
  Optional<Instant> oldest(String topic) {
    return Optional.ofNullable(minTimestamps.get(topic)).map(Instant::ofEpochMilli);
  }

  /** Returns the size of the largest partition of a topic, without compression. */
  long maxPartitionBytes(String topic) {
    return sizes.getOrDefault(topic, Map.of()).values().stream().reduce(0L, Math::max);
  }
}
