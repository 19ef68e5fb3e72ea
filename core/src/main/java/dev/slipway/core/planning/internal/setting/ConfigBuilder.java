package dev.slipway.core.planning.internal.setting;

import dev.slipway.core.internal.text.ClassNames;
import dev.slipway.core.plan.PlannedSetting;
import dev.slipway.core.plan.PlannedSetting.Origin;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Builds a configuration from layers: the settings that the topology requires, the defaults for the
 * size of the cluster, the preferences of the target, and the user's settings. A later layer
 * replaces values of earlier ones, at the same position in the file. The target and the user can't
 * replace settings that the topology requires.
 */
public final class ConfigBuilder {
  private static final String PROVIDERS = "config.providers";

  /** The capacity for the usual number of broker settings. */
  private static final int INITIAL_CAPACITY = 64;

  private final Map<String, PlannedSetting> settings = new LinkedHashMap<>(INITIAL_CAPACITY);

  public ConfigBuilder topology(String key, Object value, String reason) {
    settings.put(key, new PlannedSetting(key, value.toString(), Origin.TOPOLOGY, reason));
    return this;
  }

  public ConfigBuilder defaults(List<PlannedSetting> defaults) {
    defaults.forEach(setting -> settings.put(setting.key(), setting));
    return this;
  }

  public ConfigBuilder target(Map<String, String> preferred, String target) {
    return layer(preferred, Origin.TARGET, "default of the target " + target);
  }

  public ConfigBuilder user(Map<String, String> settings) {
    return layer(settings, Origin.USER, "");
  }

  private ConfigBuilder layer(Map<String, String> values, Origin origin, String reason) {
    new TreeMap<>(values)
        .forEach((key, value) -> {
          PlannedSetting there = settings.get(key);
          if (there == null || there.origin() != Origin.TOPOLOGY) {
            settings.put(key, new PlannedSetting(key, value, origin, reason));
          }
        });
    return this;
  }

  public List<PlannedSetting> settings() {
    return new ArrayList<>(settings.values());
  }

  /**
   * Adds a configuration provider (KIP-887) that reads environment variables, after those of the
   * user and those that were added before.
   *
   * @param pattern the regular expression of the variables that it may read
   */
  public ConfigBuilder variables(
      String provider, String pattern, Map<String, String> userSettings, String reason) {
    String prefix = PROVIDERS + "." + provider;
    String before =
        Optional.ofNullable(settings.get(PROVIDERS))
            .map(PlannedSetting::value)
            .orElseGet(() -> userSettings.getOrDefault(PROVIDERS, ""));
    return topology(PROVIDERS, before.isBlank() ? provider : before + "," + provider, reason)
        .topology(
            prefix + ".class",
            ClassNames.kafka("common.config.provider.EnvVarConfigProvider"),
            reason)
        .topology(prefix + ".param.allowlist.pattern", pattern, reason);
  }
}
