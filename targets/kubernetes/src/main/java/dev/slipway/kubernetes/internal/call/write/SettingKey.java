package dev.slipway.kubernetes.internal.call.write;

import dev.slipway.core.internal.admin.Retentions;
import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.SettingValues;
import dev.slipway.kubernetes.internal.call.state.TopicSetting;
import java.util.Optional;

/**
 * A retention or the cleanup policy of a topic, or the default of the brokers for it.
 *
 * @param topic the name of the topic; empty for the brokers
 * @param name the name of the setting, as topics have it
 */
record SettingKey(String topic, String name) {

  /** Returns the setting that a change affects; empty if it is none of these. */
  static Optional<SettingKey> of(Delta change) {
    return Retentions.settingOf(change.subject(), change.path())
        .map(name -> new SettingKey(change.subject().name(), name));
  }

  /** Returns a stored setting; empty for one that only a later version knows. */
  static Optional<SettingKey> of(TopicSetting stored) {
    return Optional.of(new SettingKey(stored.topic(), stored.name()))
        .filter(key -> Retentions.OF_TOPICS.contains(key.name));
  }

  SettingKey ofBrokers() {
    return new SettingKey("", name);
  }

  TopicSetting toStored() {
    return new TopicSetting(topic, name);
  }

  /** Returns the form of a value that is stored and compared. */
  String canonical(String value) {
    return SettingValues.canonical(name, value);
  }
}
