package dev.slipway.core.planning.internal.setting;

import dev.slipway.core.internal.settings.SettingsCatalog;
import dev.slipway.core.plan.PlannedSetting;
import dev.slipway.core.plan.PlannedSetting.Origin;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The {@link Defaults}, adjusted to the user's settings, since servers refuse some combinations.
 */
public final class AdjustedDefaults {
  private static final String CLEANER_THREADS = "log.cleaner.threads";
  private static final String CLEANER_BUFFER = "log.cleaner.dedupe.buffer.size";

  /**
   * The setting for the time without a heartbeat after which controllers consider a broker dead.
   */
  public static final String SESSION = "broker.session.timeout.ms";

  private static final String HEARTBEAT = "broker.heartbeat.interval.ms";
  private static final Pattern OF_RETENTION =
      Pattern.compile(
          "log\\.((local\\.)?retention\\..*|(initial\\.task|segment\\.delete)\\.delay\\.ms)");
  private static final long HEARTBEAT_DEFAULT = 2_000;
  private static final long HEARTBEATS = 3;
  private static final long MIN_SESSION_TICKS = 2;
  private static final long MAX_SESSION_TICKS = 20;

  private AdjustedDefaults() {}

  /**
   * Returns the defaults of a broker.
   *
   * @param version the settings that exist in this version of Kafka
   * @param brokers the number of brokers
   * @param configured the user's settings
   */
  public static List<PlannedSetting> ofBroker(
      int brokers, Map<String, String> configured, SettingsCatalog version) {
    List<PlannedSetting> defaults = new ArrayList<>(Defaults.ofBroker(brokers));
    defaults.removeIf(setting -> !version.knows(setting.key()));
    fitInSync(defaults, configured, "default.replication.factor", "min.insync.replicas");
    fitInSync(
        defaults,
        configured,
        "transaction.state.log.replication.factor",
        "transaction.state.log.min.isr");
    fitHeartbeat(defaults, configured);
    defaults.addAll(new AdjustedLimits(configured, version).all());
    return defaults;
  }

  /**
   * Adds a heartbeat interval that fits a short session timeout, in a cluster without ZooKeeper.
   * With the default interval, controllers would repeatedly consider the broker dead, and remove it
   * from the in-sync replicas.
   */
  private static void fitHeartbeat(List<PlannedSetting> defaults, Map<String, String> configured) {
    OptionalLong session = number(configured, SESSION);
    if (session.isPresent()
        && session.getAsLong() < HEARTBEATS * HEARTBEAT_DEFAULT
        && !configured.containsKey(HEARTBEAT)) {
      long interval = Math.max(1, session.getAsLong() / HEARTBEATS);
      defaults.add(setting(HEARTBEAT, interval, HEARTBEATS + " heartbeats in " + SESSION));
    }
  }

  /** Reduces the required number of in-sync replicas if the user reduces the number of replicas. */
  private static void fitInSync(
      List<PlannedSetting> defaults,
      Map<String, String> configured,
      String replicas,
      String inSync) {
    OptionalLong fewer = number(configured, replicas);
    if (fewer.isEmpty()) {
      return;
    }
    long max = Math.max(1, fewer.getAsLong() - 1);
    defaults.replaceAll(setting ->
        setting.key().equals(inSync) && Long.parseLong(setting.value()) > max
            ? setting(inSync, max, "one less than " + replicas)
            : setting);
  }

  /**
   * Returns the preferences of a target for brokers. The buffer of the log cleaner grows with the
   * number of its threads: Kafka divides it between them, and refuses 1 MiB or less for each
   * (KafkaConfig.validateValues).
   */
  public static Map<String, String> ofTarget(
      Map<String, String> preferred, Map<String, String> configured, SettingsCatalog version) {
    Map<String, String> fitted = new TreeMap<>(preferred);
    fitted.keySet().removeIf(setting -> !version.knows(setting));
    if (configured.keySet().stream().anyMatch(OF_RETENTION.asMatchPredicate())) {
      // A user who sets any of them expects old records to be deleted.
      fitted.remove("log.retention.ms");
    }
    if (isAbove(number(configured, HEARTBEAT), HEARTBEAT_DEFAULT)) {
      // A shortened session could end between two heartbeats.
      fitted.remove(SESSION);
    }
    String threads = configured.get(CLEANER_THREADS);
    String buffer = preferred.get(CLEANER_BUFFER);
    if (threads == null || buffer == null) {
      return fitted;
    }
    // With a number from a configuration provider, Kafka's default applies, enough for 127 threads.
    fitted.remove(CLEANER_BUFFER);
    number(configured, CLEANER_THREADS)
        .ifPresent(count ->
            fitted.put(CLEANER_BUFFER, Long.toString(Long.parseLong(buffer) * Math.max(1, count))));
    return fitted;
  }

  public static List<PlannedSetting> ofServer(Map<String, String> configured) {
    List<PlannedSetting> defaults = new ArrayList<>(Defaults.ofServer());
    OptionalLong tick = number(defaults, configured, "tickTime");
    OptionalLong min = number(configured, "minSessionTimeout");
    OptionalLong max = number(configured, "maxSessionTimeout");
    if (tick.isEmpty()) {
      return defaults;
    }
    // By default, the limits are 2 and 20 ticks. ZooKeeper refuses a minimum above the maximum
    // (QuorumPeerConfig.parseProperties).
    if (isAbove(min, MAX_SESSION_TICKS * tick.getAsLong()) && isUnset(configured, "max")) {
      defaults.add(setting("maxSessionTimeout", min.getAsLong(), "no less than minSessionTimeout"));
    }
    if (isBelow(max, MIN_SESSION_TICKS * tick.getAsLong()) && isUnset(configured, "min")) {
      defaults.add(setting("minSessionTimeout", max.getAsLong(), "no more than maxSessionTimeout"));
    }
    return defaults;
  }

  private static boolean isUnset(Map<String, String> configured, String end) {
    return !configured.containsKey(end + "SessionTimeout");
  }

  private static boolean isAbove(OptionalLong value, long limit) {
    return value.isPresent() && value.getAsLong() > limit;
  }

  private static boolean isBelow(OptionalLong value, long limit) {
    // -1 means unspecified.
    return value.isPresent() && value.getAsLong() >= 0 && value.getAsLong() < limit;
  }

  private static OptionalLong number(
      List<PlannedSetting> defaults, Map<String, String> configured, String key) {
    return configured.containsKey(key)
        ? number(configured, key)
        : defaults.stream()
            .filter(setting -> setting.key().equals(key))
            .mapToLong(setting -> Long.parseLong(setting.value()))
            .findFirst();
  }

  /** Returns the value as a number; empty if it isn't one, which other checks report. */
  static OptionalLong number(Map<String, String> configured, String key) {
    String value = configured.get(key);
    try {
      return value == null ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(value.strip()));
    } catch (NumberFormatException e) {
      return OptionalLong.empty();
    }
  }

  private static PlannedSetting setting(String key, long value, String reason) {
    return new PlannedSetting(key, Long.toString(value), Origin.DEFAULT, reason);
  }
}
