package dev.slipway.kubernetes.internal.call.state;

import java.util.Optional;

/**
 * A setting of a topic.
 *
 * @param topic the name of the topic; empty for the default of the brokers
 * @param name the name of the setting, as topics have it
 */
public record TopicSetting(String topic, String name) {

  /** Reads a {@link #word()}; empty if it has another form. */
  static Optional<TopicSetting> of(String word) {
    String[] parts = word.split("/", 2);
    return parts.length == 2 ? Optional.of(new TopicSetting(parts[0], parts[1])) : Optional.empty();
  }

  /** Returns a word such as {@code audit/retention.ms}. */
  String word() {
    return topic + "/" + name;
  }
}
