package dev.slipway.core.planning.internal.setting;

import dev.slipway.core.internal.settings.SettingsCatalog;
import java.util.Map;
import java.util.Optional;

/**
 * The broker settings of Kafka 3.9 that don't exist since 4.0, with their replacements.
 *
 * @see <a href="https://kafka.apache.org/40/documentation.html#upgrade_servers_400_notable">Kafka:
 *     notable changes in 4.0.0</a>
 */
public final class RemovedSettings {
  private static final Map<String, String> SUCCESSORS =
      Map.of(
          "log.message.timestamp.difference.max.ms",
          "use log.message.timestamp.before.max.ms and log.message.timestamp.after.max.ms",
          "inter.broker.protocol.version",
          "remove the setting; the feature metadata.version replaces it",
          "delegation.token.master.key",
          "use delegation.token.secret.key",
          "group.coordinator.new.enable",
          "remove the setting; the new group coordinator is the only one",
          "auto.include.jmx.reporter",
          "use metric.reporters");

  private RemovedSettings() {}

  /**
   * Returns the replacement of a removed setting.
   *
   * @param catalog a catalog without this setting
   * @return a description of the replacement; empty if the catalog isn't that of brokers since 4.0,
   *     or if 3.9 doesn't have the setting either
   */
  public static Optional<String> instead(String key, SettingsCatalog catalog) {
    return catalog.equals(SettingsCatalog.kafkaBroker("4.0"))
            && SettingsCatalog.kafkaBroker().knows(key)
        ? Optional.of(SUCCESSORS.getOrDefault(key, "remove the setting; it has no replacement"))
        : Optional.empty();
  }
}
