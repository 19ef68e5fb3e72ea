package dev.slipway.backup;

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
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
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
  private final Admin admin;
  private final Consumer<byte[], byte[]> consumer;
  private final ClusterSnapshot moment;

  private final RestoreMarker marker;

  private final RestoredTopicSettings settings;

  TopicRestorer(
      Admin admin,
      Consumer<byte[], byte[]> consumer,
      BackupClientFactory clients,
      ClusterSnapshot moment) {
    this.admin = admin;
    this.consumer = consumer;
    this.moment = moment;
    this.marker = new RestoreMarker(RESTORE_MARKER + moment.id(), admin, consumer, clients);
    this.settings = new RestoredTopicSettings(admin, moment, marker);
  }

  /**
   * Creates missing topics, and returns the records that an interrupted restore has already
   * written.
   *
   * @throws BackupException if the cluster has other records, or if a topic has more partitions
   *     than in the backup; nothing is changed then
   */
  RestoreProgress prepare() {
    TopicReader reader = new TopicReader(admin, new ArrayList<>());
    Map<String, TopicDescription> there = reader.described();
    Set<String> markerTopics =
        there.keySet().stream()
            .filter(name -> name.startsWith(RESTORE_MARKER))
            .collect(Collectors.toSet());
    there.keySet().removeAll(markerTopics);
    Map<TopicPartition, Long> written = reader.ends(there);
    boolean goesOn = markerTopics.equals(Set.of(markerTopic()));
    if (!goesOn) {
      requireEmpty(markerTopics, written);
    }
    requireNoMorePartitions(there);
    RestoreProgress earlier =
        goesOn
            ? RestoreProgress.read(consumer, awaitStableOffsets(written))
            : RestoreProgress.none();
    Map<String, String> keeping = settings.temporary();
    if (goesOn) {
      settings.continueRestore();
    } else {
      make(new NewTopic(markerTopic(), Optional.of(brokers()), Optional.empty()).configs(keeping));
    }
    settings.keepRecordsOf(
        moment.topics().stream().map(Topic::name).filter(there::containsKey).toList(), keeping);
    for (Topic topic : moment.topics()) {
      TopicDescription known = there.get(topic.name());
      if (known == null) {
        make(
            new NewTopic(topic.name(), topic.partitions().size(), (short) copies(topic))
                .configs(keeping));
      } else if (known.partitions().size() < topic.partitions().size()) {
        AdminCalls.of(
            "partitions can't be added to " + topic.name(),
            admin
                .createPartitions(
                    Map.of(topic.name(), NewPartitions.increaseTo(topic.partitions().size())))
                .all());
      }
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
    now.keySet().retainAll(moment.ends().keySet());
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      Deadline.delay(SETTLED);
      Map<TopicPartition, Long> before = Map.copyOf(now);
      now.putAll(consumer.endOffsets(before.keySet()));
      if (now.equals(before)) {
        return now;
      }
    }
    throw new BackupException(
        "another client writes to restored topics (expected: no writes for a second)\n  fix: stop"
            + " other producers, delete these topics, and restore again");
  }

  private String markerTopic() {
    return marker.name();
  }

  private static void requireEmpty(Set<String> markerTopics, Map<TopicPartition, Long> written) {
    Map<String, Long> own = new TreeMap<>();
    written.forEach((partition, end) -> own.merge(partition.topic(), end, Long::sum));
    own.values().removeIf(records -> records == 0);
    if (!markerTopics.isEmpty()) {
      throw new BackupException(
          "the cluster has an unfinished restore of another backup (expected: none, or one of this"
              + " backup); nothing was changed\n  fix: finish that restore, or use a new cluster");
    }
    if (!own.isEmpty()) {
      throw new BackupException(
          "the cluster already has records, by topic "
              + own
              + " (expected: none); nothing was changed\n  fix: restore into a new cluster, or"
              + " delete these topics first");
    }
  }

  /**
   * Rejects topics with more partitions than in the backup, because the partition of a key depends
   * on their number.
   */
  private void requireNoMorePartitions(Map<String, TopicDescription> there) {
    List<String> more = new ArrayList<>();
    for (Topic topic : moment.topics()) {
      TopicDescription known = there.get(topic.name());
      if (known != null && known.partitions().size() > topic.partitions().size()) {
        more.add(
            "%s: %d partitions (expected: %d, as in the backup)"
                .formatted(topic.name(), known.partitions().size(), topic.partitions().size()));
      }
    }
    if (!more.isEmpty()) {
      throw new BackupException(
          String.join("; ", more) + "; nothing was changed\n  fix: delete these topics first");
    }
  }

  private int copies(Topic topic) {
    return Math.min(topic.copies(), brokers());
  }

  private int brokers() {
    return AdminCalls.of("brokers can't be listed", admin.describeCluster().nodes()).size();
  }

  private void make(NewTopic topic) {
    try {
      AdminCalls.of(admin.createTopics(List.of(topic)).all());
    } catch (ExecutionException e) {
      // The client repeats the request if the response is lost, so an existing empty topic is
      // accepted. A new marker topic is always empty, so an existing one can belong to a parallel
      // restore.
      if (!(e.getCause() instanceof TopicExistsException)
          || topic.name().equals(markerTopic())
          || !isEmpty(topic)) {
        throw new BackupException(topic.name() + " can't be created: " + e.getCause(), e);
      }
    }
  }

  private boolean isEmpty(NewTopic topic) {
    return consumer
        .endOffsets(
            IntStream.range(0, Math.max(1, topic.numPartitions()))
                .mapToObj(number -> new TopicPartition(topic.name(), number))
                .toList())
        .values()
        .stream()
        .allMatch(end -> end == 0);
  }

  /**
   * Checks that no other producer has written to the restored partitions. Records after the last
   * restored one are detected only here.
   */
  void requireAlone(Map<TopicPartition, Long> restored) {
    Map<TopicPartition, Long> ends = new TreeMap<>(PartitionNames.IN_ORDER);
    ends.putAll(consumer.endOffsets(moment.ends().keySet()));
    ends.entrySet().removeIf(end -> end.getValue().equals(restored.getOrDefault(end.getKey(), 0L)));
    if (!ends.isEmpty()) {
      throw new BackupException(
          "another client has written to restored partitions; their end offsets are "
              + ends
              + " (expected: those of the backup)\n  fix: stop other producers, delete the restored"
              + " topics, and restore again");
    }
  }

  /** Replaces the temporary topic settings, and returns notes on the differences to the backup. */
  List<String> applyFinalSettings() {
    return settings.applyFinal(this::copies);
  }

  /** Deletes the marker topic, which ends the restore. */
  void finish() {
    AdminCalls.of(
        "topic " + markerTopic() + " can't be deleted",
        admin.deleteTopics(List.of(markerTopic())).all());
  }
}
