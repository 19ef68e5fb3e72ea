package dev.slipway.backup;

import dev.slipway.backup.ClusterSnapshot.Topic;
import dev.slipway.verify.internal.request.KafkaRequests;
import dev.slipway.verify.internal.request.Response;
import dev.slipway.verify.internal.request.TopicReader;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/**
 * The settings of topics during and after a restore. Until all records are restored, the topics
 * accept records of every size and age, and delete none.
 */
final class RestoredTopicSettings {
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

  private final KafkaRequests kafka;
  private final ClusterSnapshot snapshot;
  private final RestoreMarker marker;
  private final List<String> notes = new ArrayList<>();

  /** The own settings of the topics that existed before the restore, as far as it changes them. */
  private final Map<String, Map<String, String>> existing = new HashMap<>();

  RestoredTopicSettings(KafkaRequests kafka, ClusterSnapshot snapshot, RestoreMarker marker) {
    this.kafka = kafka;
    this.snapshot = snapshot;
    this.marker = marker;
  }

  /**
   * Returns the temporary topic settings. The available limits for timestamps depend on the version
   * of Kafka; each has an equivalent broker setting.
   */
  Map<String, String> temporary() {
    Config broker = AclRestorer.configOfAnyBroker(kafka);
    Map<String, String> keeping = new TreeMap<>(KEEPING);
    keeping
        .keySet()
        .removeIf(name -> name.startsWith("message.") && broker.get("log." + name) == null);
    return keeping;
  }

  /** Reads what an interrupted restore has recorded of the topics that existed before it. */
  void continueRestore() {
    existing.putAll(marker.read());
  }

  /** Gives existing topics the temporary settings, unless an interrupted restore has done so. */
  void keepRecordsOf(List<String> topics, Map<String, String> keeping) {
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
                    kafka.await(
                        "settings of " + topic.name() + " can't be changed",
                        kafka.admin().incrementalAlterConfigs(Map.of(topic, changes)).all())));
  }

  /**
   * Replaces the temporary topic settings by those of the backup, or by those that a topic had
   * before, after all records are restored. Returns notes on the differences.
   *
   * @param replicas returns the replication factor that a topic has in this cluster
   */
  List<String> applyFinal(ToIntFunction<Topic> replicas) {
    ConfigResource mark = new ConfigResource(ConfigResource.Type.TOPIC, marker.name());
    Map<ConfigResource, Config> settings =
        settings(
            Stream.concat(Stream.of(marker.name()), snapshot.topics().stream().map(Topic::name))
                .toList());
    Config broker = AclRestorer.configOfAnyBroker(kafka);
    Set<String> known =
        settings.getOrDefault(mark, new Config(List.of())).entries().stream()
            .map(ConfigEntry::name)
            .collect(Collectors.toSet());
    Map<String, String> keeping = temporary();
    for (Topic topic : snapshot.topics()) {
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
        set(
            resource,
            changes(topic, replicas.applyAsInt(topic), known, keeping.keySet()),
            keeping.keySet());
        noteAge(topic.name(), topic.settings(), broker);
      }
    }
    return notes;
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
        && Instant.parse(snapshot.at()).plusMillis(retention).isBefore(Instant.now())) {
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
    if (rejection(topic, kafka.admin().incrementalAlterConfigs(Map.of(topic, changes)).all())
        .isPresent()) {
      kafka.await(
          "settings of " + topic.name() + " can't be changed",
          kafka
              .admin()
              .incrementalAlterConfigs(Map.of(topic, taken(topic, changes, keeping)))
              .all());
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
      Optional<Throwable> rejection =
          rejection(
              topic,
              kafka
                  .admin()
                  .incrementalAlterConfigs(Map.of(topic, List.of(change)), rehearsal)
                  .all());
      if (rejection.isEmpty()) {
        taken.add(change);
      } else {
        ConfigEntry setting = change.configEntry();
        notes.add(
            "%s has no %s=%s, which the cluster rejects: %s"
                .formatted(topic.name(), setting.name(), setting.value(), rejection.get()));
        if (keeping.contains(setting.name())) {
          taken.add(
              new AlterConfigOp(new ConfigEntry(setting.name(), ""), AlterConfigOp.OpType.DELETE));
        }
      }
    }
    return taken;
  }

  /**
   * Returns the reason if the cluster rejects settings. Other errors are thrown, since they can be
   * temporary.
   */
  private Optional<Throwable> rejection(ConfigResource topic, KafkaFuture<Void> request) {
    Response<Void> response = kafka.response(request);
    if (!response.is(InvalidConfigurationException.class)
        && !response.is(InvalidRequestException.class)
        && !response.is(PolicyViolationException.class)) {
      response.get("settings of " + topic.name() + " can't be changed");
    }
    return response.error();
  }

  private Map<ConfigResource, Config> settings(List<String> names) {
    Map<ConfigResource, Config> settings = new HashMap<>();
    return kafka
        .retry(
            UnknownTopicOrPartitionException.class,
            () -> {
              new TopicReader(kafka)
                  .settings(
                      names,
                      (topic, response) ->
                          settings.put(TopicReader.resource(topic), response.get()));
              return settings;
            })
        .get("settings of topics can't be read");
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

  private List<AlterConfigOp> changes(
      Topic topic, int copies, Set<String> known, Set<String> keeping) {
    Map<String, String> wanted = new TreeMap<>(topic.settings());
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
