package dev.slipway.core.internal.settings;

import java.util.Optional;

/**
 * A setting as ZooKeeper or Kafka declares it.
 *
 * @param name the name in the configuration file
 * @param type the type of the value
 * @param defaultValue the default; empty if the server declares none, and for all settings of
 *     ZooKeeper, which declares no defaults
 * @param updateMode the way in which a running server accepts a new value
 * @param sensitive true if the value must not be shown
 * @param brokerSetting for a topic's setting, the broker setting that is its default
 * @param validValues the valid values, if there are restrictions beyond the type, as the server
 *     describes them
 */
public record Setting(
    String name,
    SettingType type,
    Optional<String> defaultValue,
    UpdateMode updateMode,
    boolean sensitive,
    Optional<String> brokerSetting,
    Optional<String> validValues) {

  Setting withName(String other) {
    return new Setting(
        other, type, defaultValue, updateMode, sensitive, brokerSetting, validValues);
  }
}
