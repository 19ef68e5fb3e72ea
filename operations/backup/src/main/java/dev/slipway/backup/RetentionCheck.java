package dev.slipway.backup;

import dev.slipway.backup.ClusterSnapshot.Topic;
import dev.slipway.core.internal.advice.Operation;
import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.problem.BackupException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;

/**
 * Refuses a restore whose records the brokers would delete afterwards.
 *
 * @param retention the retention that each topic will have on each broker
 */
record RetentionCheck(
    ClusterSnapshot snapshot, Map<String, List<TopicRetention>> retention, Instant now) {
  private static final int MAX_TOPICS = 20;

  /** Returns the oldest timestamp that is kept, for each topic whose records can expire. */
  Map<String, Long> minTimestamps() {
    Map<String, Long> timestamps = new HashMap<>();
    for (Topic topic : snapshot.topics()) {
      long millis = min(topic, TopicRetention::millis);
      if (hasOffsets(topic) && millis != TopicRetention.UNLIMITED) {
        timestamps.put(topic.name(), now.toEpochMilli() - millis);
      }
    }
    return timestamps;
  }

  /**
   * Throws if the retention of a topic deletes all its records, or is stricter than in the backup.
   *
   * @param expired the topics whose records are all older than {@link #minTimestamps()}
   */
  void require(Set<String> expired) {
    List<String> losses =
        snapshot.topics().stream()
            .flatMap(topic -> loss(topic, expired).map(why -> topic.name() + ": " + why).stream())
            .toList();
    if (!losses.isEmpty()) {
      throw new BackupException(
          "the retention of these topics would delete restored records; nothing was changed"
              + ShortList.lines("\n  - ", losses, MAX_TOPICS)
              + "\n  fix: create or change these topics with settings that keep the records, such as retention.ms=-1. If you accept the loss, use "
              + Operation.ACCEPT_RETENTION_LOSS);
    }
  }

  private Optional<String> loss(Topic topic, Set<String> expired) {
    if (expired.contains(topic.name())) {
      return Optional.of(
          "all records are older than its retention.ms of " + min(topic, TopicRetention::millis));
    }
    if (hasOffsets(topic) && min(topic, TopicRetention::bytes) == 0) {
      return Optional.of("its retention.bytes of 0 keeps no record");
    }
    TopicRetention original = TopicRetention.of(topic, snapshot);
    return onBrokers(topic).stream()
        .flatMap(own -> own.stricterThan(original).stream())
        .findFirst()
        .map(Object::toString);
  }

  private static boolean hasOffsets(Topic topic) {
    return topic.partitions().stream().anyMatch(range -> range.first() < range.end());
  }

  private long min(Topic topic, ToLongFunction<TopicRetention> limit) {
    return onBrokers(topic).stream().mapToLong(limit).min().orElseThrow();
  }

  private List<TopicRetention> onBrokers(Topic topic) {
    return retention.getOrDefault(topic.name(), List.of());
  }
}
