package dev.slipway.core.planning.internal.setting;

import dev.slipway.core.internal.settings.Setting;
import dev.slipway.core.internal.settings.SettingsCatalog;
import dev.slipway.core.plan.PlannedSetting;
import dev.slipway.core.plan.PlannedSetting.Origin;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.LongPredicate;

/**
 * Adjusts limits to the user's settings: a broker refuses to start if a value is beyond a limit,
 * and the default limits are narrow. Tests, for example, often need shorter session timeouts for
 * consumer groups.
 *
 * @see <a
 *     href="https://kafka.apache.org/39/documentation.html#brokerconfigs_group.consumer.min.session.timeout.ms">Kafka:
 *     group.consumer.min.session.timeout.ms</a>
 */
final class AdjustedLimits {
  private static final String HEARTBEAT = "heartbeat.interval.ms";
  private static final String SESSION = "session.timeout.ms";
  private static final long HEARTBEATS = 3;

  private final Map<String, String> configured;
  private final SettingsCatalog version;
  private final List<PlannedSetting> fitted = new ArrayList<>();

  AdjustedLimits(Map<String, String> configured, SettingsCatalog version) {
    this.configured = configured;
    this.version = version;
  }

  List<PlannedSetting> all() {
    for (String groups : List.of("group.consumer.", "group.share.", "group.streams.")) {
      OptionalLong session = number(groups + SESSION);
      OptionalLong heartbeat = number(groups + HEARTBEAT);
      session.ifPresent(value -> raiseLimit(groups, SESSION, value));
      if (session.isPresent() && heartbeat.isEmpty()) {
        long often = Math.max(1, session.getAsLong() / HEARTBEATS);
        if (fit(groups + HEARTBEAT, often, every -> every >= session.getAsLong(), SESSION)) {
          raiseLimit(groups, HEARTBEAT, often);
        }
      }
      heartbeat.ifPresent(value -> raiseLimit(groups, HEARTBEAT, value));
    }
    number("replica.lag.time.max.ms")
        .ifPresent(lag ->
            fit("replica.fetch.wait.max.ms", lag, wait -> wait > lag, "replica.lag.time.max.ms"));
    return fitted;
  }

  private void raiseLimit(String groups, String what, long value) {
    fit(groups + "min." + what, value, least -> least > value, groups + what);
    fit(groups + "max." + what, value, most -> most < value, groups + what);
  }

  /**
   * Sets a limit, unless its default permits the value or the user has set the limit.
   *
   * @return true if the limit was set
   */
  private boolean fit(String key, long value, LongPredicate conflicts, String of) {
    boolean fits =
        !configured.containsKey(key)
            && version
                .find(key)
                .flatMap(Setting::defaultValue)
                .filter(usual -> conflicts.test(Long.parseLong(usual)))
                .isPresent();
    if (fits) {
      fitted.add(
          new PlannedSetting(key, Long.toString(value), Origin.DEFAULT, "adjusted to " + of));
    }
    return fits;
  }

  private OptionalLong number(String key) {
    return AdjustedDefaults.number(configured, key);
  }
}
