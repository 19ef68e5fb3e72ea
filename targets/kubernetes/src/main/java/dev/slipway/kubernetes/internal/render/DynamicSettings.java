package dev.slipway.kubernetes.internal.render;

import dev.slipway.core.internal.settings.Setting;
import dev.slipway.core.internal.settings.SettingsCatalog;
import dev.slipway.core.internal.settings.UpdateMode;
import dev.slipway.core.plan.ClusterPlan;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The settings that all brokers accept at run time. They are no part of the hashes of pods.
 *
 * @see <a href="https://kafka.apache.org/39/documentation.html#dynamicbrokerconfigs">Kafka:
 *     updating broker configs</a>
 */
public final class DynamicSettings {
  private final SettingsCatalog catalog;

  private DynamicSettings(SettingsCatalog catalog) {
    this.catalog = catalog;
  }

  /** Returns the dynamic settings of the plan's version of Kafka. */
  public static DynamicSettings of(ClusterPlan plan) {
    return new DynamicSettings(SettingsCatalog.kafkaBroker(plan.spec().kafka().version()));
  }

  /** Returns the names of all dynamic settings. */
  public Set<String> names() {
    return catalog.names().stream().filter(this::isOne).collect(Collectors.toSet());
  }

  /** Returns the dynamic settings in a broker's configuration file, with their values. */
  public Map<String, String> among(Map<String, String> file) {
    Map<String, String> among = new TreeMap<>(file);
    among.entrySet().removeIf(setting -> !include(setting.getKey(), setting.getValue()));
    return among;
  }

  /**
   * Checks whether a setting is dynamic. Values with variables are not, since brokers resolve them
   * when they start.
   */
  boolean include(String name, String value) {
    return !value.contains("${") && isOne(name);
  }

  /**
   * Checks whether a setting is dynamic in the whole cluster. Secrets are excluded, because brokers
   * don't return their values.
   */
  private boolean isOne(String name) {
    return catalog
        .find(name)
        .filter(setting -> !setting.sensitive())
        .map(Setting::updateMode)
        .filter(UpdateMode.CLUSTER_WIDE::equals)
        .isPresent();
  }
}
