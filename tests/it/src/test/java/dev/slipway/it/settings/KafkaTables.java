package dev.slipway.it.settings;

import static dev.slipway.it.settings.CatalogTable.NONE;

import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import kafka.metrics.KafkaCSVMetricsReporter;
import kafka.server.KafkaConfig;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.ConfigKey;
import org.apache.kafka.common.metrics.JmxReporter;
import org.apache.kafka.common.utils.AppInfoParser;
import org.apache.kafka.metadata.authorizer.StandardAuthorizer;
import org.apache.kafka.server.config.ServerTopicConfigSynonyms;
import org.apache.kafka.storage.internals.log.LogConfig;

/**
 * Creates the tables of Kafka's settings from Kafka's own definitions, for the version that the
 * class loader of this class finds.
 */
final class KafkaTables {
  private KafkaTables() {}

  static CatalogTable broker() {
    CatalogTable table =
        new CatalogTable(
            "kafka_2.13, KafkaConfig",
            AppInfoParser.getVersion(),
            "name",
            "type",
            "default",
            "update",
            "sensitive",
            "valid values");
    Map<String, String> updateModes = updateModes();
    for (ConfigKey key : KafkaConfig.configDef().configKeys().values()) {
      table.row(
          key.name,
          type(key),
          defaultValue(key),
          updateModes.getOrDefault(key.name, "read-only"),
          key.type.isSensitive() ? "sensitive" : NONE,
          validValues(key));
      if (key.name.endsWith(".impl.prefix")) {
        table.prefix(defaultValue(key));
      }
    }
    addUndeclaredSettings(table);
    return table;
  }

  /**
   * Returns how each setting can be updated. The class with this data differs between Kafka
   * versions.
   */
  @SuppressWarnings("unchecked")
  private static Map<String, String> updateModes() {
    String moved = "org.apache.kafka.server.config.DynamicBrokerConfig";
    String name = "dynamicConfigUpdateModes";
    try {
      if (isOnClassPath(moved)) {
        return (Map<String, String>) Class.forName(moved).getMethod(name).invoke(null);
      }
      Class<?> before = Class.forName("kafka.server.DynamicBrokerConfig$");
      return (Map<String, String>)
          before.getMethod(name).invoke(before.getField("MODULE$").get(null));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(
          "this Kafka version has its update modes in another class", e);
    }
  }

  private static boolean isOnClassPath(String type) {
    return KafkaTables.class.getClassLoader().getResource(type.replace('.', '/') + ".class")
        != null;
  }

  static CatalogTable topic() {
    CatalogTable table =
        new CatalogTable(
            "kafka-storage, LogConfig",
            AppInfoParser.getVersion(),
            "name",
            "type",
            "default",
            "broker setting",
            "valid values");
    for (ConfigKey key : LogConfig.configKeys().values()) {
      table.row(
          key.name,
          type(key),
          defaultValue(key),
          ServerTopicConfigSynonyms.TOPIC_CONFIG_SYNONYMS.getOrDefault(key.name, NONE),
          validValues(key));
    }
    return table;
  }

  /**
   * Adds settings that Kafka's plug-ins and scripts read although {@code KafkaConfig} doesn't
   * declare them.
   */
  private static void addUndeclaredSettings(CatalogTable table) {
    add(table, StandardAuthorizer.SUPER_USERS_CONFIG, "string");
    add(table, StandardAuthorizer.ALLOW_EVERYONE_IF_NO_ACL_IS_FOUND_CONFIG, "boolean");
    if (isOnClassPath("kafka.security.authorizer.AclAuthorizer")) {
      table.prefix("authorizer.");
    }
    if (!table.has(AbstractConfig.CONFIG_PROVIDERS_CONFIG)) {
      add(table, AbstractConfig.CONFIG_PROVIDERS_CONFIG, "list");
    }
    table.prefix(AbstractConfig.CONFIG_PROVIDERS_CONFIG);
    table.prefix(JmxReporter.METRICS_CONFIG_PREFIX);
    table.prefix("listener.name.");
    ClassFiles.inJarOf(KafkaCSVMetricsReporter.class)
        .strings(KafkaCSVMetricsReporter.class, Pattern.compile("kafka\\.csv\\.[a-z.]+"))
        .forEach(name -> add(table, name, "string"));
  }

  private static void add(CatalogTable table, String name, String type) {
    if (table.has(name)) {
      throw new IllegalStateException(
          "setting: " + name + " (expected: not in KafkaConfig, so that it must be added)");
    }
    table.row(name, type, NONE, "read-only", NONE, NONE);
  }

  private static String type(ConfigKey key) {
    return key.type.name().toLowerCase(Locale.ROOT);
  }

  private static String defaultValue(ConfigKey key) {
    if (!key.hasDefault() || key.defaultValue == null) {
      return NONE;
    }
    String text = ConfigDef.convertToString(key.defaultValue, key.type);
    return text == null ? NONE : text.isEmpty() ? "\"\"" : text;
  }

  /**
   * Returns the valid values of a setting. Lists of Kafka versions are left out, since they contain
   * exact versions only, while Kafka also accepts {@code 3.9}.
   */
  private static String validValues(ConfigKey key) {
    return key.validator == null || key.validator.toString().contains("-IV")
        ? NONE
        : key.validator.toString();
  }
}
