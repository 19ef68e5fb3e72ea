package dev.slipway.kubernetes.internal.write;

import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.SettingValues;
import dev.slipway.core.internal.write.Retentions;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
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

  /** Reads {@code topic/setting}; empty for a setting that only a later version knows. */
  static Optional<SettingKey> parse(String text) {
    int slash = text.indexOf('/');
    return Optional.of(text.substring(slash + 1))
        .filter(name -> slash >= 0 && Retentions.OF_TOPICS.contains(name))
        .map(name -> new SettingKey(text.substring(0, slash), name));
  }

  SettingKey ofBrokers() {
    return new SettingKey("", name);
  }

  /** Returns a value as a part of a word in an annotation. */
  String encode(String value) {
    return URLEncoder.encode(SettingValues.canonical(name, value), StandardCharsets.UTF_8);
  }

  static String decode(String encoded) {
    return URLDecoder.decode(encoded, StandardCharsets.UTF_8);
  }

  @Override
  public String toString() {
    return topic + "/" + name;
  }
}
