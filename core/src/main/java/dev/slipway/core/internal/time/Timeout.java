package dev.slipway.core.internal.time;

import java.time.Duration;

/**
 * A time limit that has not started yet.
 *
 * @param duration the limit on an idle machine
 * @param adapts whether the limit is longer while the machine is overloaded
 */
public record Timeout(Duration duration, boolean adapts) {
  /** Returns a limit that the load doesn't change. Each limit that a user gives is one. */
  public static Timeout exact(Duration duration) {
    return new Timeout(duration, false);
  }

  /** Returns a limit that follows the speed of the machine, for a default. */
  public static Timeout adaptive(Duration duration) {
    return new Timeout(duration, true);
  }

  public Deadline start() {
    return start(Clock.system());
  }

  public Deadline start(Clock clock) {
    return new Deadline(this, clock);
  }

  /** Returns the limit at the present load, for code that takes only a duration. */
  public Duration atPresentLoad() {
    return adapts ? start().atPresentLoad(duration) : duration;
  }
}
