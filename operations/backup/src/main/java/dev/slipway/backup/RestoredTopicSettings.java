package dev.slipway.backup;

import dev.slipway.admin.internal.request.KafkaRequests;
import dev.slipway.admin.internal.request.Response;
import dev.slipway.admin.internal.request.TopicReader;
import dev.slipway.admin.internal.request.TopicWriter;
import dev.slipway.backup.ClusterSnapshot.Topic;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/**
 * The settings of topics during and after a restore. Until all records are restored, the topics
 * accept records of every size and age, and delete none.
 */
final class RestoredTopicSettings {
  private final KafkaRequests kafka;
  private final TopicWriter writer;
  private final ClusterSnapshot snapshot;
  private final RestoreMarker marker;
  private final List<String> notes = new ArrayList<>();

  /** The own settings of the topics that existed before the restore, as far as it changes them. */
  private final Map<String, Map<String, String>> existing = new HashMap<>();

  RestoredTopicSettings(KafkaRequests kafka, ClusterSnapshot snapshot, RestoreMarker marker) {
    this.kafka = kafka;
    this.writer = new TopicWriter(kafka);
    this.snapshot = snapshot;
    this.marker = marker;
  }

  /**
   * Returns the temporary topic settings. The available limits for timestamps depend on the version
   * of Kafka; each has an equivalent broker setting.
   */
  Map<String, String> temporary() {
    return TopicSettingRules.temporary(new BrokerSettings(kafka).ofAnyBroker());
  }

  /** Reads what an interrupted restore has recorded of the topics that existed before it. */
  void continueRestore() {
    existing.putAll(marker.read());
  }

  /** Returns the own settings that an existing topic gets back; empty for other topics. */
  Optional<Map<String, String>> former(String topic) {
    return Optional.ofNullable(existing.get(topic));
  }

  /** Gives existing topics the temporary settings, unless an interrupted restore has done so. */
  void keepRecordsOf(List<String> topics, Map<String, String> keeping) {
    Map<String, Map<String, String>> former = new HashMap<>();
    List<String> changed = new ArrayList<>();
    settings(topics)
        .forEach((topic, config) -> {
          if (!TopicSettingRules.isKept(config, keeping)) {
            changed.add(topic);
            former.put(topic, formerOfChanged(topic, config, keeping));
          }
        });
    if (changed.isEmpty() && existing.isEmpty()) {
      return;
    }
    former.entrySet().removeAll(existing.entrySet());
    existing.putAll(former);
    Map<String, Optional<String>> changes = values(keeping.keySet(), keeping);
    marker.change(
        former,
        () -> changed.forEach(topic -> writer.configure(topic, changes).get(notChanged(topic))));
  }

  /** Returns the own settings that a topic gets back, if it lacks the temporary ones. */
  private Map<String, String> formerOfChanged(
      String topic, Config config, Map<String, String> keeping) {
    Map<String, String> present = TopicSettingRules.replaced(config, keeping);
    return TopicSettingRules.former(existing.getOrDefault(topic, present), present, keeping);
  }

  /**
   * Returns the retention that each topic will have on each broker after the restore. Nothing is
   * changed.
   *
   * @param topics the topics of the backup that exist
   */
  Map<String, List<TopicRetention>> finalRetention(List<String> topics) {
    Map<String, String> keeping = temporary();
    Map<String, Map<String, String>> own = new HashMap<>(existing);
    own.keySet().retainAll(topics);
    settings(topics)
        .forEach((topic, config) -> {
          if (!TopicSettingRules.isKept(config, keeping)) {
            own.put(topic, formerOfChanged(topic, config, keeping));
          }
        });
    List<Config> brokers =
        new BrokerSettings(kafka)
            .ofEachBroker().stream()
                .map(broker -> BrokerSettings.afterRestore(broker, snapshot.brokerSettings()))
                .toList();
    Map<String, List<TopicRetention>> retention = new HashMap<>();
    for (Topic topic : snapshot.topics()) {
      Map<String, String> settings = own.getOrDefault(topic.name(), topic.settings());
      retention.put(
          topic.name(),
          brokers.stream().map(broker -> TopicRetention.of(settings, broker)).toList());
    }
    return retention;
  }

  /**
   * Replaces the temporary topic settings by those of the backup, or by those that a topic had
   * before, after all records are restored. Returns notes on the differences.
   *
   * @param replicas returns the replication factor that a topic has in this cluster
   */
  List<String> applyFinal(ToIntFunction<Topic> replicas, RecordStatistics records) {
    Map<String, Config> settings =
        settings(
            Stream.concat(Stream.of(marker.name()), snapshot.topics().stream().map(Topic::name))
                .toList());
    Collection<Config> brokers = new BrokerSettings(kafka).ofEachBroker();
    Set<String> known =
        settings.getOrDefault(marker.name(), new Config(List.of())).entries().stream()
            .map(ConfigEntry::name)
            .collect(Collectors.toSet());
    Map<String, String> keeping = temporary();
    TopicSettingRules rules = new TopicSettingRules(notes);
    for (Topic topic : snapshot.topics()) {
      Config config = settings.getOrDefault(topic.name(), new Config(List.of()));
      Map<String, String> own = new HashMap<>(TopicSettingRules.replaced(config, keeping));
      Map<String, String> former = existing.get(topic.name());
      if (former != null || TopicSettingRules.isKept(config, keeping)) {
        Map<String, Optional<String>> changes =
            former != null
                ? values(keeping.keySet(), former)
                : rules.changes(topic, replicas.applyAsInt(topic), known, keeping.keySet());
        set(topic.name(), changes, keeping.keySet())
            .forEach((key, value) ->
                value.ifPresentOrElse(text -> own.put(key, text), () -> own.remove(key)));
      }
      brokers.stream()
          .flatMap(broker ->
              TopicRetention.of(own, broker)
                  .warning(topic.name(), TopicRetention.of(topic, snapshot), records, Instant.now())
                  .stream())
          .findFirst()
          .ifPresent(notes::add);
    }
    return notes;
  }

  /**
   * Changes all settings in one request, so that an interrupted restore repeats this step
   * completely. Rejected settings are left out.
   *
   * @return the changes that were made
   */
  private Map<String, Optional<String>> set(
      String topic, Map<String, Optional<String>> changes, Set<String> keeping) {
    if (rejection(topic, writer.configure(topic, changes)).isEmpty()) {
      return changes;
    }
    Map<String, Optional<String>> accepted = filterAccepted(topic, changes, keeping);
    writer.configure(topic, accepted).get(notChanged(topic));
    return accepted;
  }

  /**
   * Returns the changes that the cluster accepts, determined by a dry run. A rejected setting gets
   * its default value.
   */
  private Map<String, Optional<String>> filterAccepted(
      String topic, Map<String, Optional<String>> changes, Set<String> keeping) {
    Map<String, Optional<String>> taken = new LinkedHashMap<>();
    changes.forEach((name, value) -> {
      Optional<Throwable> rejection =
          rejection(topic, writer.validateSettings(topic, Map.of(name, value)));
      if (rejection.isEmpty()) {
        taken.put(name, value);
      } else {
        notes.add(
            "%s was restored without %s=%s, which the cluster rejects: %s"
                .formatted(topic, name, value.orElse(""), rejection.get()));
        if (keeping.contains(name)) {
          taken.put(name, Optional.empty());
        }
      }
    });
    return taken;
  }

  /**
   * Returns the reason if the cluster rejects settings. Other errors are thrown, since they can be
   * temporary.
   */
  private static Optional<Throwable> rejection(String topic, Response<Void> response) {
    if (!response.is(InvalidConfigurationException.class)
        && !response.is(InvalidRequestException.class)
        && !response.is(PolicyViolationException.class)) {
      response.get(notChanged(topic));
    }
    return response.error();
  }

  /** Returns the values of these settings. One without a value is to be deleted. */
  private static Map<String, Optional<String>> values(
      Set<String> names, Map<String, String> settings) {
    Map<String, Optional<String>> values = new LinkedHashMap<>();
    names.forEach(name -> values.put(name, Optional.ofNullable(settings.get(name))));
    return values;
  }

  private static String notChanged(String topic) {
    return "settings of " + topic + " can't be changed";
  }

  private Map<String, Config> settings(List<String> names) {
    Map<String, Config> settings = new HashMap<>();
    return kafka
        .retry(
            UnknownTopicOrPartitionException.class,
            () -> {
              new TopicReader(kafka)
                  .settings(names, (topic, response) -> settings.put(topic, response.get()));
              return settings;
            })
        .get("settings of topics can't be read");
  }
}
