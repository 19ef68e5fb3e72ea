package dev.slipway.backup;

import dev.slipway.core.backup.BackupReport;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * The state of a cluster at a point in time, without its records.
 *
 * @param format the version of the format of all backup files
 * @param id the unique id of this backup
 * @param cluster the cluster's name
 * @param clusterId Kafka's id of the cluster
 * @param at the time of the snapshot in ISO 8601 format
 * @param specifiedUsers the users whose permissions came from the specification; null in backups of
 *     early versions
 * @param brokerSettings the dynamic default settings of all brokers
 * @param resourceSettings the settings of groups and client metrics subscriptions; empty in backups
 *     of early versions
 * @param notes notes on the state that the backup does not contain
 */
record ClusterSnapshot(
    int format,
    String id,
    String cluster,
    String clusterId,
    String at,
    List<Topic> topics,
    List<GroupOffset> offsets,
    List<Acl> rights,
    List<Quota> quotas,
    @Nullable List<String> specifiedUsers,
    Map<String, String> brokerSettings,
    List<ResourceSettings> resourceSettings,
    List<String> notes) {
  static final int FORMAT = 1;

  /** Kafka's default of {@code delete.retention.ms}. */
  private static final String DAY = Long.toString(Duration.ofDays(1).toMillis());

  ClusterSnapshot {
    resourceSettings = Objects.requireNonNullElse(resourceSettings, List.of());
  }

  /**
   * A topic with its own settings.
   *
   * @param id Kafka's id of the topic, which differs if the topic is created again; null in backups
   *     of early versions
   */
  record Topic(
      String name,
      @Nullable String id,
      int copies,
      Map<String, String> settings,
      List<Range> partitions) {}

  /** The offsets of a partition, from the first (inclusive) to the end (exclusive). */
  record Range(long first, long end) {}

  /** The committed offset of a consumer group for a partition. */
  record GroupOffset(String group, String topic, int partition, long offset, String metadata) {
    TopicPartition of() {
      return new TopicPartition(topic, partition);
    }
  }

  /** An entry of an access control list (ACL), with the terms of {@code kafka-acls.sh}. */
  record Acl(
      String resource,
      String name,
      String pattern,
      String principal,
      String host,
      String operation,
      String permission) {}

  /** Quotas of a user, a client or an IP address. The empty string stands for the default quota. */
  record Quota(Map<String, String> entity, Map<String, Double> values) {}

  /**
   * The settings of a group or of a client metrics subscription.
   *
   * @param type the name of Kafka's {@code ConfigResource.Type}
   */
  record ResourceSettings(String type, String name, Map<String, String> settings) {}

  /** Returns the first offset of each partition. */
  Map<TopicPartition, Long> firsts() {
    return each(Range::first);
  }

  /** Returns the end offset of each partition. */
  Map<TopicPartition, Long> ends() {
    return each(Range::end);
  }

  /** Returns the end offset of each partition of a compacted topic. */
  Map<TopicPartition, Long> endsOfCompacted() {
    Map<TopicPartition, Long> ends = ends();
    Set<String> compacted = compacted().map(Topic::name).collect(Collectors.toSet());
    ends.keySet().removeIf(partition -> !compacted.contains(partition.topic()));
    return ends;
  }

  private Stream<Topic> compacted() {
    return topics.stream()
        .filter(topic -> topic.settings().getOrDefault("cleanup.policy", "").contains("compact"));
  }

  /** Returns the compacted topics whose tombstones Kafka may have deleted after this time. */
  List<String> withExpiredTombstones(Duration time) {
    return compacted()
        .filter(topic ->
            Long.parseLong(topic.settings().getOrDefault("delete.retention.ms", DAY))
                < time.toMillis())
        .map(Topic::name)
        .toList();
  }

  private Map<TopicPartition, Long> each(Function<Range, Long> offset) {
    Map<TopicPartition, Long> offsets = new TreeMap<>(PartitionNames.IN_ORDER);
    for (Topic topic : topics) {
      for (int i = 0; i < topic.partitions().size(); i++) {
        offsets.put(new TopicPartition(topic.name(), i), offset.apply(topic.partitions().get(i)));
      }
    }
    return offsets;
  }

  /** Returns the total number of offsets in all partitions. */
  long length() {
    return topics.stream()
        .flatMap(topic -> topic.partitions().stream())
        .mapToLong(range -> range.end() - range.first())
        .sum();
  }

  /**
   * Returns a report on this snapshot and its record files.
   *
   * @param more additional notes
   */
  BackupReport report(List<RecordFile> parts, List<String> more) {
    return new BackupReport(
        topics.size(),
        parts.stream().mapToLong(RecordFile::records).sum(),
        parts.stream().mapToLong(RecordFile::bytes).sum(),
        (int) offsets.stream().map(GroupOffset::group).distinct().count(),
        Stream.concat(notes.stream(), more.stream()).toList());
  }
}
