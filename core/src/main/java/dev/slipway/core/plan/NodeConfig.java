package dev.slipway.core.plan;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The configuration of one node, as far as it is known. Only Slipway implements this interface. */
public interface NodeConfig {
  /** Returns the name of the configuration file. */
  String name();

  /** Returns the settings that are complete, in order. */
  List<PlannedSetting> settings();

  /** Returns the configuration file, if all settings are complete. */
  Optional<ConfigFile> whenKnown();

  /**
   * Returns the file with a description in place of each value that isn't known yet. It is for
   * comparisons with a later file; a node can't start with it.
   */
  ConfigFile described();

  /** Returns the value of a setting, if it is complete. */
  default Optional<String> value(String key) {
    for (PlannedSetting setting : settings()) {
      if (setting.key().equals(key)) {
        return Optional.of(setting.value());
      }
    }
    return Optional.empty();
  }

  /** Returns all settings that are complete, sorted by name. */
  default Map<String, String> values() {
    Map<String, String> values = new TreeMap<>();
    settings().forEach(setting -> values.put(setting.key(), setting.value()));
    return values;
  }
}
