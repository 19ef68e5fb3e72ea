package dev.slipway.core.internal.time;

import java.time.Duration;

/** Measures a duration, such as for a report. A limit is a {@link Deadline}. */
public final class Stopwatch {
  private final Clock clock;
  private final long begin;

  private Stopwatch(Clock clock) {
    this.clock = clock;
    this.begin = clock.nanos();
  }

  public static Stopwatch start() {
    return start(Clock.system());
  }

  public static Stopwatch start(Clock clock) {
    return new Stopwatch(clock);
  }

  public Duration elapsed() {
    return Duration.ofNanos(clock.nanos() - begin);
  }
}
