package dev.slipway.backup;

import dev.slipway.admin.internal.request.TopicReader;
import dev.slipway.backup.ClusterSnapshot.Topic;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;

/**
 * Decides the settings of topics during and after a restore.
 *
 * @param notes receives the differences to the backup
 */
record TopicSettingRules(List<String> notes) {
  static final String MINIMUM = "min.insync.replicas";
  private static final String FOR_EVER = Long.toString(Long.MAX_VALUE);

  /** The settings with which a topic accepts and keeps each record. */
  static final Map<String, String> KEEPING =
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

  /** Returns the settings with which a topic keeps each record, as far as a broker knows them. */
  static Map<String, String> temporary(Config broker) {
    Map<String, String> keeping = new TreeMap<>(KEEPING);
    keeping
        .keySet()
        .removeIf(name -> name.startsWith("message.") && broker.get("log." + name) == null);
    return keeping;
  }

  /** Returns the own settings of a topic that the temporary ones replace. */
  static Map<String, String> replaced(Config config, Map<String, String> keeping) {
    return config.entries().stream()
        .filter(entry -> TopicReader.isOwn(entry) && keeping.containsKey(entry.name()))
        .collect(Collectors.toMap(ConfigEntry::name, ConfigEntry::value));
  }

  /**
   * Returns the own settings that a topic gets back, if an interrupted restore has recorded them. A
   * value that was changed since then replaces the recorded one.
   *
   * @param present the result of {@link #replaced} for the topic's present settings
   */
  static Map<String, String> former(
      Map<String, String> recorded, Map<String, String> present, Map<String, String> keeping) {
    // Unlike an unlimited retention, these limits are unlikely to be the user's.
    boolean hasTemporaryValues =
        present.entrySet().stream()
            .filter(setting -> setting.getKey().contains("max."))
            .anyMatch(setting -> setting.getValue().equals(keeping.get(setting.getKey())));
    Map<String, String> former = new TreeMap<>(present);
    if (hasTemporaryValues) {
      keeping.forEach((key, temporary) ->
          former.computeIfPresent(
              key, (same, value) -> value.equals(temporary) ? recorded.get(key) : value));
    }
    return former;
  }

  static boolean isKept(Config config, Map<String, String> keeping) {
    return keeping.entrySet().stream()
        .allMatch(setting -> {
          ConfigEntry entry = config.get(setting.getKey());
          return entry != null
              && TopicReader.isOwn(entry)
              && setting.getValue().equals(entry.value());
        });
  }

  Map<String, Optional<String>> changes(
      Topic topic, int copies, Set<String> known, Set<String> keeping) {
    Map<String, String> wanted = new TreeMap<>(topic.settings());
    if (copies < topic.copies()) {
      notes.add(
          "%s has replication factor %d (in the backup: %d), since the cluster has fewer brokers"
              .formatted(topic.name(), copies, topic.copies()));
      wanted.computeIfPresent(
          MINIMUM, (key, value) -> Integer.toString(Math.min(copies, Integer.parseInt(value))));
    }
    Map<String, Optional<String>> changes = new LinkedHashMap<>();
    wanted.forEach((key, value) -> {
      if (known.contains(key)) {
        changes.put(key, Optional.of(value));
      } else {
        notes.add(
            "%s was restored without %s=%s, which this version of Kafka doesn't support"
                .formatted(topic.name(), key, value));
      }
    });
    for (String key : keeping) {
      if (!wanted.containsKey(key)) {
        changes.put(key, Optional.empty());
      }
    }
    return changes;
  }
}
