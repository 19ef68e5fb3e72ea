package dev.slipway.backup;

import dev.slipway.admin.internal.request.KafkaRequests;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.problem.BackupException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;

/** Reads the settings of brokers, and restores their cluster-wide dynamic settings. */
record BrokerSettings(KafkaRequests kafka) {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(50);

  /** Returns all settings of an arbitrary broker, including defaults. */
  Config ofAnyBroker() {
    return describe(brokers().subList(0, 1)).iterator().next();
  }

  /** Returns all settings of each broker, including defaults. */
  Collection<Config> ofEachBroker() {
    return describe(brokers());
  }

  private List<ConfigResource> brokers() {
    return kafka.await("brokers can't be listed", kafka.admin().describeCluster().nodes()).stream()
        .map(Node::idString)
        .map(id -> new ConfigResource(ConfigResource.Type.BROKER, id))
        .toList();
  }

  private Collection<Config> describe(List<ConfigResource> brokers) {
    return kafka
        .await("settings of brokers can't be read", kafka.admin().describeConfigs(brokers).all())
        .values();
  }

  /**
   * Restores settings, and returns when each broker has the defaults of topics among them. Values
   * that are configured for this cluster have priority over those of the backup.
   *
   * @return notes on the differences to the backup
   */
  List<String> restore(Map<String, String> settings) {
    if (settings.isEmpty()) {
      return List.of();
    }
    List<String> notes = new ArrayList<>();
    List<String> awaited = new ArrayList<>();
    Config now = ofAnyBroker();
    // In this order, a cleanup policy precedes the retention that it may turn off.
    new TreeMap<>(settings)
        .forEach((key, value) -> {
          ConfigEntry there = now.get(key);
          if (isUnset(there)) {
            Optional<Throwable> refusal =
                kafka
                    .configure(
                        new ConfigResource(ConfigResource.Type.BROKER, ""),
                        Map.of(key, Optional.of(value)))
                    .refusal();
            refusal.ifPresent(error ->
                notes.add(
                    "the broker setting " + key + "=" + value + " was not restored: " + error));
            if (refusal.isEmpty() && there != null) {
              awaited.add(key);
            }
            return;
          }
          // An interrupted restore may have set the value, which other brokers still lack.
          if (there.source() == ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG) {
            awaited.add(key);
          }
          if (!value.equals(there.value())) {
            notes.add(
                "the broker setting %s is %s (in the backup: %s), as configured for this cluster"
                    .formatted(key, there.value(), value));
          }
        });
    await(awaited.stream().filter(key -> key.startsWith("log.")).toList());
    return Collections.unmodifiableList(notes);
  }

  /** Returns the settings that a broker has after {@link #restore}. */
  static Config afterRestore(Config broker, Map<String, String> settings) {
    Map<String, ConfigEntry> entries = new TreeMap<>();
    broker.entries().forEach(entry -> entries.put(entry.name(), entry));
    settings.forEach((key, value) -> {
      if (isUnset(broker.get(key))) {
        entries.put(key, new ConfigEntry(key, value));
      }
    });
    return new Config(entries.values());
  }

  private static boolean isUnset(@Nullable ConfigEntry entry) {
    return entry == null || entry.source() == ConfigSource.DEFAULT_CONFIG;
  }

  /**
   * Waits until each broker reports a dynamic value of these settings. It applies later changes of
   * topics afterwards, on the same thread.
   *
   * <p>The order of the requests isn't enough. With KRaft, a broker applies the changes of one
   * batch in any order. With ZooKeeper, it reads the latest settings of a topic for an earlier
   * notification.
   */
  private void await(List<String> keys) {
    Deadline limit = Deadline.adaptive(TIMEOUT);
    if (!keys.isEmpty()
        && !limit.until(
            CHECK_INTERVAL,
            () -> ofEachBroker().stream().allMatch(broker -> hasDynamic(broker, keys)))) {
      throw new BackupException(
          "not all brokers have applied the settings "
              + keys
              + " within "
              + limit
              + "\n  fix: check the logs of the brokers, and restore again to continue");
    }
  }

  /** Checks whether a broker has a dynamic value of each of these settings that it knows. */
  static boolean hasDynamic(Config broker, List<String> keys) {
    return keys.stream()
        .map(broker::get)
        .allMatch(entry -> entry == null || entry.source().name().startsWith("DYNAMIC_"));
  }
}
