package dev.slipway.backup;

import dev.slipway.admin.internal.request.KafkaRequests;
import dev.slipway.admin.internal.request.TopicReader;
import dev.slipway.admin.internal.request.TopicWriter;
import dev.slipway.backup.ClusterSnapshot.Topic;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.problem.BackupException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TopicExistsException;

/**
 * Prepares topics for a restore, and configures them afterwards. During the restore a marker topic
 * exists, whose name contains the id of the backup, so that an interrupted restore can continue.
 */
final class TopicRestorer {
  /** The prefix of the name of the marker topic. */
  static final String RESTORE_MARKER = "__slipway-restore-";

  private static final Duration SETTLED = Duration.ofSeconds(1);
  private static final int ATTEMPTS = 30;
  private final KafkaRequests kafka;
  private final Consumer<byte[], byte[]> consumer;
  private final ClusterSnapshot snapshot;

  private final RestoreMarker marker;

  private final RestoredTopicSettings settings;

  TopicRestorer(
      KafkaRequests kafka,
      Consumer<byte[], byte[]> consumer,
      BackupClientFactory clients,
      ClusterSnapshot snapshot) {
    this.kafka = kafka;
    this.consumer = consumer;
    this.snapshot = snapshot;
    this.marker = new RestoreMarker(RESTORE_MARKER + snapshot.id(), kafka, consumer, clients);
    this.settings = new RestoredTopicSettings(kafka, snapshot, marker);
  }

  /**
   * The cluster before a restore.
   *
   * @param topics the existing topics, without the marker topic
   * @param written their end offsets
   * @param continues whether the cluster has an interrupted restore of this backup
   */
  record Start(
      Map<String, TopicDescription> topics, Map<TopicPartition, Long> written, boolean continues) {}

  /**
   * Reads the topics of the cluster. Nothing is changed.
   *
   * @throws BackupException if the cluster has other records, or if a topic has more partitions
   *     than in the backup
   */
  Start inspect() {
    SnapshotTopics reader = new SnapshotTopics(kafka, new ArrayList<>());
    Map<String, TopicDescription> there = reader.described();
    Set<String> markerTopics =
        there.keySet().stream()
            .filter(name -> name.startsWith(RESTORE_MARKER))
            .collect(Collectors.toSet());
    there.keySet().removeAll(markerTopics);
    Map<TopicPartition, Long> written = reader.ends(there);
    boolean goesOn = new RestoreChecks(snapshot).continuesRestore(markerTopics, written, there);
    if (goesOn) {
      settings.continueRestore();
    }
    return new Start(there, written, goesOn);
  }

  /** Returns the retention that each topic will have on each broker. Nothing is changed. */
  Map<String, List<TopicRetention>> finalRetention(Start start) {
    return settings.finalRetention(existing(start));
  }

  private List<String> existing(Start start) {
    return snapshot.topics().stream().map(Topic::name).filter(start.topics()::containsKey).toList();
  }

  /**
   * Creates missing topics, and returns the records that an interrupted restore has already
   * written.
   */
  RestoreProgress prepare(Start start) {
    RestoreProgress earlier =
        start.continues()
            ? readProgress(awaitStableOffsets(start.written()))
            : RestoreProgress.none();
    Map<String, String> keeping = settings.temporary();
    TopicWriter writer = new TopicWriter(kafka);
    int brokers = brokers();
    if (!start.continues()) {
      // An existing marker topic can belong to a parallel restore.
      writer.create(
          new NewTopic(markerTopic(), Optional.of(brokers), Optional.empty()).configs(keeping));
    }
    settings.keepRecordsOf(existing(start), keeping);
    List<NewTopic> missing = new ArrayList<>();
    Map<String, Integer> partitions = new TreeMap<>();
    for (Topic topic : snapshot.topics()) {
      TopicDescription known = start.topics().get(topic.name());
      if (known == null) {
        missing.add(
            new NewTopic(
                    topic.name(),
                    topic.partitions().size(),
                    (short) Math.min(topic.copies(), brokers))
                .configs(keeping));
      } else if (known.partitions().size() < topic.partitions().size()) {
        partitions.put(topic.name(), topic.partitions().size());
      }
    }
    Map<String, Throwable> errors = writer.create(missing);
    for (NewTopic topic : missing) {
      Throwable error = errors.get(topic.name());
      // The client repeats the request if the response is lost, so an existing empty topic is
      // accepted.
      if (error != null && !(error instanceof TopicExistsException && isEmpty(topic))) {
        throw new BackupException(topic.name() + " can't be created: " + error, error);
      }
    }
    writer.grow(partitions);
    return earlier;
  }

  /** Reads the last record of each partition. */
  private RestoreProgress readProgress(Map<TopicPartition, Long> ends) {
    RestoreProgress earlier = new RestoreProgress(consumer.beginningOffsets(ends.keySet()), ends);
    PartitionReader reader = new PartitionReader(consumer, earlier.lastOffsets(), ends);
    for (var next = reader.next(); !next.isEmpty(); next = reader.next()) {
      next.forEach(
          (partition, records) -> earlier.setLast(partition, records.get(records.size() - 1)));
    }
    return earlier;
  }

  /**
   * Waits until the end offsets are stable, because brokers may still write records of the
   * interrupted restore.
   */
  private Map<TopicPartition, Long> awaitStableOffsets(Map<TopicPartition, Long> seen) {
    Map<TopicPartition, Long> now = new TreeMap<>(PartitionNames.IN_ORDER);
    now.putAll(seen);
    now.keySet().retainAll(snapshot.ends().keySet());
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      Deadline.delay(SETTLED);
      Map<TopicPartition, Long> before = Map.copyOf(now);
      now.putAll(consumer.endOffsets(before.keySet()));
      if (now.equals(before)) {
        return now;
      }
    }
    throw new BackupException(
        "another client writes to restored topics" + RestoreProgress.OTHER_PRODUCER_FIX);
  }

  private String markerTopic() {
    return marker.name();
  }

  private int brokers() {
    return kafka.await("brokers can't be listed", kafka.admin().describeCluster().nodes()).size();
  }

  private boolean isEmpty(NewTopic topic) {
    return consumer
        .endOffsets(TopicReader.partitions(topic.name(), topic.numPartitions()))
        .values()
        .stream()
        .allMatch(end -> end == 0);
  }

  /**
   * Checks that no other producer has written to the restored partitions. Records after the last
   * restored one are detected only here.
   */
  void requireAlone(Map<TopicPartition, Long> restored) {
    RestoreChecks.requireAlone(restored, consumer.endOffsets(snapshot.ends().keySet()));
  }

  /** Replaces the temporary topic settings, and returns notes on the differences to the backup. */
  List<String> applyFinalSettings(RecordStatistics records) {
    int brokers = brokers();
    return settings.applyFinal(topic -> Math.min(topic.copies(), brokers), records);
  }

  /** Returns the replaced settings of a topic; empty if the restore creates the topic. */
  Optional<Map<String, String>> formerSettings(String topic) {
    return settings.former(topic);
  }

  /** Deletes the marker topic, which ends the restore. */
  void finish() {
    new TopicWriter(kafka).delete(List.of(markerTopic()));
  }
}
