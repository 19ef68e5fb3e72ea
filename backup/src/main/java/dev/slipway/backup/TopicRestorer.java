package dev.slipway.backup;

import dev.slipway.backup.ClusterSnapshot.Topic;
import dev.slipway.core.problem.BackupException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.TopicExistsException;

/**
 * Prepares topics for a restore, and configures them afterwards. During the restore a marker topic
 * exists, whose name contains the id of the backup, so that an interrupted restore can continue.
 * Until all records are restored, the topics accept records of every size and age, and delete none.
 */
final class TopicRestorer {
  /** The prefix of the name of the marker topic. */
  static final String RESTORE_MARKER = "__slipway-restore-";

  private static final Duration SETTLED = Duration.ofSeconds(1);
  private static final int ATTEMPTS = 30;
  private static final String MINIMUM = "min.insync.replicas";
  private static final String FOR_EVER = Long.toString(Long.MAX_VALUE);
  private static final Map<String, String> KEEPING =
      Map.of(
          "cleanup.policy",
          "delete",
          "max.message.bytes",
          Integer.toString(Integer.MAX_VALUE),
          "message.timestamp.after.max.ms",
          FOR_EVER,
          "message.timestamp.before.max.ms",
          FOR_EVER,
          "message.timestamp.difference.max.ms",
          FOR_EVER,
          "message.timestamp.type",
          "CreateTime",
          "retention.bytes",
          "-1",
          "retention.ms",
          "-1");

  private final Admin admin;
  private final Consumer<byte[], byte[]> consumer;
  private final ClusterSnapshot moment;
  private final List<String> notes = new ArrayList<>();
  private final RestoreMarker marker;

  /** The own settings of the topics that existed before the restore, as far as it changes them. */
  private final Map<String, Map<String, String>> existing = new HashMap<>();

  TopicRestorer(
      Admin admin,
      Consumer<byte[], byte[]> consumer,
      BackupClientFactory clients,
      ClusterSnapshot moment) {
    this.admin = admin;
    this.consumer = consumer;
    this.moment = moment;
    this.marker = new RestoreMarker(RESTORE_MARKER + moment.id(), admin, consumer, clients);
  }

  /**
   * Creates missing topics, and returns the records that an interrupted restore has already
   * written.
   *
   * @throws BackupException if the cluster has other records, or if a topic has more partitions
   *     than in the backup; nothing is changed then
   */
  RestoreProgress prepare() {
    ClusterSnapshotReader reader = new ClusterSnapshotReader(admin);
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
    Map<String, String> keeping = keeping();
    if (goesOn) {
      existing.putAll(marker.read());
    } else {
      make(new NewTopic(markerTopic(), Optional.of(brokers()), Optional.empty()).configs(keeping));
    }
    keepRecordsOf(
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

  /** Gives existing topics the temporary settings, unless an interrupted restore has done so. */
  private void keepRecordsOf(List<String> topics, Map<String, String> keeping) {
    Map<String, Map<String, String>> former = new HashMap<>();
    List<ConfigResource> changed = new ArrayList<>();
    settings(topics)
        .forEach(
            (topic, config) -> {
              if (!isKept(config, keeping)) {
                changed.add(topic);
                former.put(
                    topic.name(),
                    config.entries().stream()
                        .filter(
                            entry ->
                                entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG
                                    && keeping.containsKey(entry.name()))
                        .collect(Collectors.toMap(ConfigEntry::name, ConfigEntry::value)));
              }
            });
    if (changed.isEmpty() && existing.isEmpty()) {
      return;
    }
    former.keySet().removeAll(existing.keySet());
    existing.putAll(former);
    List<AlterConfigOp> changes =
        keeping.entrySet().stream()
            .map(
                setting ->
                    new AlterConfigOp(
                        new ConfigEntry(setting.getKey(), setting.getValue()),
                        AlterConfigOp.OpType.SET))
            .toList();
    marker.change(
        former,
        () ->
            changed.forEach(
                topic ->
                    AdminCalls.of(
                        "settings of " + topic.name() + " can't be changed",
                        admin.incrementalAlterConfigs(Map.of(topic, changes)).all())));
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
      LockSupport.parkNanos(SETTLED.toNanos());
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

  /**
   * Returns the temporary topic settings. The available limits for timestamps depend on the version
   * of Kafka; each has an equivalent broker setting.
   */
  private Map<String, String> keeping() {
    Config broker = AclRestorer.configOfAnyBroker(admin);
    Map<String, String> keeping = new TreeMap<>(KEEPING);
    keeping
        .keySet()
        .removeIf(name -> name.startsWith("message.") && broker.get("log." + name) == null);
    return keeping;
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

  /**
   * Replaces the temporary topic settings by those of the backup, or by those that a topic had
   * before, after all records are restored. Returns notes on the differences.
   */
  List<String> applyFinalSettings() {
    ConfigResource mark = new ConfigResource(ConfigResource.Type.TOPIC, markerTopic());
    Map<ConfigResource, Config> settings =
        settings(
            Stream.concat(Stream.of(markerTopic()), moment.topics().stream().map(Topic::name))
                .toList());
    Config broker = AclRestorer.configOfAnyBroker(admin);
    Set<String> known =
        settings.getOrDefault(mark, new Config(List.of())).entries().stream()
            .map(ConfigEntry::name)
            .collect(Collectors.toSet());
    Map<String, String> keeping = keeping();
    for (Topic topic : moment.topics()) {
      ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic.name());
      Map<String, String> former = existing.get(topic.name());
      if (former != null) {
        set(
            resource,
            keeping.keySet().stream()
                .map(
                    key ->
                        new AlterConfigOp(
                            new ConfigEntry(key, former.getOrDefault(key, "")),
                            former.containsKey(key)
                                ? AlterConfigOp.OpType.SET
                                : AlterConfigOp.OpType.DELETE))
                .toList(),
            keeping.keySet());
        noteAge(topic.name(), former, broker);
      } else if (isKept(settings.getOrDefault(resource, new Config(List.of())), keeping)) {
        set(resource, changes(topic, known, keeping.keySet()), keeping.keySet());
        noteAge(topic.name(), topic.settings(), broker);
      }
    }
    return notes;
  }

  /** Deletes the marker topic, which ends the restore. */
  void finish() {
    AdminCalls.of(
        "topic " + markerTopic() + " can't be deleted",
        admin.deleteTopics(List.of(markerTopic())).all());
  }

  /**
   * Adds a note if the restored records are older than the topic's retention, since they keep their
   * timestamps.
   *
   * @param own the settings of the topic
   * @param broker the settings of a broker
   */
  private void noteAge(String topic, Map<String, String> own, Config broker) {
    String policy =
        own.getOrDefault("cleanup.policy", setting("log.cleanup.policy", broker).orElse(""));
    long retention =
        Optional.ofNullable(own.get("retention.ms"))
            .or(() -> setting("log.retention.ms", broker))
            .map(Long::parseLong)
            .or(
                () ->
                    setting("log.retention.minutes", broker)
                        .map(Long::parseLong)
                        .map(TimeUnit.MINUTES::toMillis))
            .or(
                () ->
                    setting("log.retention.hours", broker)
                        .map(Long::parseLong)
                        .map(TimeUnit.HOURS::toMillis))
            .orElse(-1L);
    if (policy.contains("delete")
        && retention >= 0
        && Instant.parse(moment.at()).plusMillis(retention).isBefore(Instant.now())) {
      notes.add(
          "%s has a retention.ms of %d, and all of its records are older: brokers delete them soon, unless you increase it"
              .formatted(topic, retention));
    }
  }

  private static Optional<String> setting(String key, Config config) {
    return Optional.ofNullable(config.get(key)).map(ConfigEntry::value);
  }

  /**
   * Changes all settings in one request, so that an interrupted restore repeats this step
   * completely. Rejected settings are left out.
   */
  private void set(ConfigResource topic, List<AlterConfigOp> changes, Set<String> keeping) {
    try {
      AdminCalls.of(admin.incrementalAlterConfigs(Map.of(topic, changes)).all());
    } catch (ExecutionException e) {
      requireRefused(topic, e);
      AdminCalls.of(
          "settings of " + topic.name() + " can't be changed",
          admin.incrementalAlterConfigs(Map.of(topic, taken(topic, changes, keeping))).all());
    }
  }

  /**
   * Returns the changes that the cluster accepts, determined by a dry run. A rejected setting gets
   * its default value.
   */
  private List<AlterConfigOp> taken(
      ConfigResource topic, List<AlterConfigOp> changes, Set<String> keeping) {
    AlterConfigsOptions rehearsal = new AlterConfigsOptions().validateOnly(true);
    List<AlterConfigOp> taken = new ArrayList<>();
    for (AlterConfigOp change : changes) {
      try {
        AdminCalls.of(
            admin.incrementalAlterConfigs(Map.of(topic, List.of(change)), rehearsal).all());
        taken.add(change);
      } catch (ExecutionException e) {
        requireRefused(topic, e);
        ConfigEntry setting = change.configEntry();
        notes.add(
            "%s has no %s=%s, which the cluster rejects: %s"
                .formatted(topic.name(), setting.name(), setting.value(), e.getCause()));
        if (keeping.contains(setting.name())) {
          taken.add(
              new AlterConfigOp(new ConfigEntry(setting.name(), ""), AlterConfigOp.OpType.DELETE));
        }
      }
    }
    return taken;
  }

  /**
   * Throws an exception unless the cluster has rejected the settings. Other errors can be
   * temporary, so the restore can be repeated.
   */
  private static void requireRefused(ConfigResource topic, ExecutionException failure) {
    Throwable cause = failure.getCause();
    if (!(cause instanceof InvalidConfigurationException
        || cause instanceof InvalidRequestException
        || cause instanceof PolicyViolationException)) {
      throw new BackupException(
          "settings of " + topic.name() + " can't be changed: " + cause, failure);
    }
  }

  private Map<ConfigResource, Config> settings(List<String> names) {
    return AdminCalls.ofNewTopics(
        "settings of topics can't be read",
        () ->
            admin
                .describeConfigs(
                    names.stream()
                        .map(name -> new ConfigResource(ConfigResource.Type.TOPIC, name))
                        .toList())
                .all());
  }

  private static boolean isKept(Config config, Map<String, String> keeping) {
    return keeping.entrySet().stream()
        .allMatch(
            setting -> {
              ConfigEntry entry = config.get(setting.getKey());
              return entry != null
                  && entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG
                  && setting.getValue().equals(entry.value());
            });
  }

  private List<AlterConfigOp> changes(Topic topic, Set<String> known, Set<String> keeping) {
    Map<String, String> wanted = new TreeMap<>(topic.settings());
    int copies = copies(topic);
    if (copies < topic.copies()) {
      notes.add(
          "%s has replication factor %d (in the backup: %d), since the cluster has fewer brokers"
              .formatted(topic.name(), copies, topic.copies()));
      wanted.computeIfPresent(
          MINIMUM, (key, value) -> Integer.toString(Math.min(copies, Integer.parseInt(value))));
    }
    List<AlterConfigOp> changes = new ArrayList<>();
    wanted.forEach(
        (key, value) -> {
          if (known.contains(key)) {
            changes.add(new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET));
          } else {
            notes.add(
                "%s has no %s=%s, which this version of Kafka doesn't support"
                    .formatted(topic.name(), key, value));
          }
        });
    for (String key : keeping) {
      if (!wanted.containsKey(key)) {
        changes.add(new AlterConfigOp(new ConfigEntry(key, ""), AlterConfigOp.OpType.DELETE));
      }
    }
    return changes;
  }
}
