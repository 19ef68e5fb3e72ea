package dev.slipway.bitnami;

import dev.slipway.core.internal.text.Secrets;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;

/**
 * The settings of a running broker.
 *
 * @param configured those in its file or set for all brokers; with {@link Secrets#MASK} if Kafka
 *     doesn't return the value
 * @param inForce all that have a value, including Kafka's defaults
 */
record BrokerSettings(Map<String, String> configured, Map<String, String> inForce) {
  /** The settings for single brokers are left out: they stay in the metadata, and in force. */
  private static final Set<ConfigEntry.ConfigSource> SOURCES =
      Set.of(
          ConfigEntry.ConfigSource.STATIC_BROKER_CONFIG,
          ConfigEntry.ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG);

  /**
   * Reads the settings. Kafka returns no values for those of an authorizer.
   *
   * @param declared the settings in the chart's objects, from which these values are taken
   */
  static BrokerSettings of(Config config, Map<String, String> declared) {
    Map<String, String> configured = new TreeMap<>();
    Map<String, String> inForce = new TreeMap<>();
    for (ConfigEntry entry : config.entries()) {
      String key = entry.name();
      if (entry.value() != null) {
        inForce.put(key, entry.value());
      }
      String hidden =
          SettingsTranslator.OF_AUTHORIZER.contains(key)
              ? declared.getOrDefault(key, Secrets.MASK)
              : Secrets.MASK;
      for (ConfigEntry.ConfigSynonym synonym : entry.synonyms()) {
        if (synonym.name().equals(key) && SOURCES.contains(synonym.source())) {
          configured.putIfAbsent(key, Objects.requireNonNullElse(synonym.value(), hidden));
        }
      }
    }
    return new BrokerSettings(configured, inForce);
  }

  String value(String key) {
    return inForce.getOrDefault(key, "");
  }
}
