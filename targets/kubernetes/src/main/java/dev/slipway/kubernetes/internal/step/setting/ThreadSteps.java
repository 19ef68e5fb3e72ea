package dev.slipway.kubernetes.internal.step.setting;

import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.change.SettingValues;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import java.time.Duration;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Changes a number of threads in the steps that Kafka accepts: at most to half or to double. */
record ThreadSteps(
    ClusterAdmin admin, List<Integer> brokers, ProgressTracker tracker, Duration applyTimeout) {
  /**
   * Sets intermediate values until one more change reaches a number. It ends early if the brokers
   * differ too much for a common step, or don't apply one.
   */
  void approach(String name, String number) {
    long goal = SettingValues.limit(Optional.of(number), 0);
    LongSummaryStatistics now = read(name);
    while (goal > 0 && goal <= Integer.MAX_VALUE && now.getCount() > 0) {
      long min = now.getMax() / 2;
      long max = now.getMin() * 2;
      long next = Math.max(min, Math.min(max, goal));
      if (next == goal || min > max) {
        return;
      }
      admin.changeAll(Map.of(name, Optional.of(Long.toString(next))), tracker.left());
      Predicate<LongSummaryStatistics> isApplied =
          all -> all.getMin() == next && all.getMax() == next;
      now =
          Deadline.adaptive(applyTimeout).poll(Duration.ofMillis(100), () -> read(name), isApplied);
      if (!isApplied.test(now)) {
        return;
      }
    }
  }

  private LongSummaryStatistics read(String name) {
    return admin.settings(Set.of(name), brokers).values().stream()
        .flatMap(settings -> Stream.ofNullable(settings.get(name)))
        .filter(setting -> !setting.changed())
        .mapToLong(setting -> Long.parseLong(setting.value().strip()))
        .summaryStatistics();
  }
}
