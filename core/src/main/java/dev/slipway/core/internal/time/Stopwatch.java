package dev.slipway.core.internal.time;

import java.time.Duration;

/** Measures a duration, such as for a report. A limit is a {@link Deadline}. */
public final class Stopwatch {
  private final MachineClock clock;
  private final long begin;

  private Stopwatch(MachineClock clock) {
    this.clock = clock;
    this.begin = clock.nanos();
  }

  public static Stopwatch start() {
    return start(MachineClock.system());
  }

  public static Stopwatch start(MachineClock clock) {
    return new Stopwatch(clock);
  }

  public Duration elapsed() {
    return Duration.ofNanos(clock.nanos() - begin);
  }
}
