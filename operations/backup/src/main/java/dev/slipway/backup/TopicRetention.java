package dev.slipway.backup;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;

/**
 * The effective settings by which a broker deletes the records of a topic.
 *
 * @param policy the value of {@code cleanup.policy}
 * @param millis the retention by time; {@link #UNLIMITED} if none applies
 * @param bytes the retention by size; {@link #UNLIMITED} if none applies
 */
record TopicRetention(String policy, long millis, long bytes) {
  static final long UNLIMITED = Long.MAX_VALUE;

  /** Kafka's defaults of the topic settings that control the deletion of records. */
  static final Map<String, String> DEFAULTS =
      Map.of(
          "cleanup.policy",
          "delete",
          "delete.retention.ms",
          "86400000",
          "retention.bytes",
          "-1",
          "retention.ms",
          "604800000");

  /** Returns the retention of a topic with these own settings on a broker. */
  static TopicRetention of(Map<String, String> own, Config broker) {
    String policy = value("cleanup.policy", own, broker).orElse("delete");
    if (!policy.contains("delete")) {
      return new TopicRetention(policy, UNLIMITED, UNLIMITED);
    }
    long millis =
        value("retention.ms", own, broker)
            .map(Long::parseLong)
            .or(() ->
                setting("log.retention.minutes", broker)
                    .map(Long::parseLong)
                    .map(TimeUnit.MINUTES::toMillis))
            .or(() ->
                setting("log.retention.hours", broker)
                    .map(Long::parseLong)
                    .map(TimeUnit.HOURS::toMillis))
            .orElseGet(() -> Long.parseLong(DEFAULTS.getOrDefault("retention.ms", "")));
    long bytes = value("retention.bytes", own, broker).map(Long::parseLong).orElse(-1L);
    return new TopicRetention(
        policy, millis < 0 ? UNLIMITED : millis, bytes < 0 ? UNLIMITED : bytes);
  }

  /**
   * Returns the retention that a topic had in the original cluster. In backups of early versions,
   * topics lack the values that they inherited.
   */
  static TopicRetention of(ClusterSnapshot.Topic topic, ClusterSnapshot snapshot) {
    return of(
        topic.settings(),
        BrokerSettings.afterRestore(new Config(List.of()), snapshot.brokerSettings()));
  }

  private static Optional<String> value(String key, Map<String, String> own, Config broker) {
    return Optional.ofNullable(own.get(key)).or(() -> setting("log." + key, broker));
  }

  private static Optional<String> setting(String key, Config config) {
    return Optional.ofNullable(config.get(key)).map(ConfigEntry::value);
  }

  /**
   * Returns a note if this retention deletes restored records, or is stricter than that of the
   * backup.
   */
  Optional<String> warning(
      String name, TopicRetention original, RecordStatistics records, Instant now) {
    if (records
        .oldest(name)
        .filter(oldest -> Duration.between(oldest, now).toMillis() > millis)
        .isPresent()) {
      return Optional.of(
          "%s has a retention.ms of %d, and restored records are older. Brokers delete these records soon, unless you increase retention.ms"
              .formatted(name, millis));
    }
    if (records.maxPartitionBytes(name) > bytes) {
      return Optional.of(
          "%s has a retention.bytes of %d, and a restored partition is larger without compression. Brokers may delete its oldest records soon, unless you increase retention.bytes"
              .formatted(name, bytes));
    }
    return stricterThan(original)
        .map(setting ->
            "%s has a %s. Brokers delete records that the original cluster would keep, unless you change %s"
                .formatted(name, setting, setting.key()));
  }

  /** Returns a setting by which this retention deletes records that another one keeps. */
  Optional<StricterSetting> stricterThan(TopicRetention original) {
    if (policy.contains("compact") && !original.policy.contains("compact")) {
      return stricter("cleanup.policy", policy, original.policy);
    }
    if (millis >= original.millis && bytes >= original.bytes) {
      return Optional.empty();
    }
    if (!original.policy.contains("delete")) {
      return stricter("cleanup.policy", policy, original.policy);
    }
    return millis < original.millis
        ? stricter("retention.ms", text(millis), text(original.millis))
        : stricter("retention.bytes", text(bytes), text(original.bytes));
  }

  private static String text(long limit) {
    return Long.toString(limit == UNLIMITED ? -1 : limit);
  }

  private static Optional<StricterSetting> stricter(String key, String value, String original) {
    return Optional.of(new StricterSetting(key, value, original));
  }

  /** A setting of a topic, with its values in this cluster and in the backup. */
  record StricterSetting(String key, String value, String original) {
    @Override
    public String toString() {
      return "%s of %s (in the backup: %s)".formatted(key, value, original);
    }
  }
}
