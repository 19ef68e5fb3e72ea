package dev.slipway.core.internal.time;

import java.time.Duration;

/** Measures a duration, such as for a report. A limit is a {@link Deadline}. */
public final class Stopwatch {
  private final long begin = Clock.system().nanos();

  private Stopwatch() {}

  public static Stopwatch start() {
    return new Stopwatch();
  }

  public Duration elapsed() {
    return Duration.ofNanos(Clock.system().nanos() - begin);
  }
}
