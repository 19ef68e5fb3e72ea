package dev.slipway.core.internal.time;

import java.time.Duration;

/**
 * A time limit that has not started yet.
 *
 * @param duration the limit on an idle machine
 * @param adapts whether the limit is longer while the machine is overloaded
 */
public record WaitLimit(Duration duration, boolean adapts) {
  /** Returns a limit that the load doesn't change. Each limit that a user gives is one. */
  public static WaitLimit exact(Duration duration) {
    return new WaitLimit(duration, false);
  }

  /** Returns a limit that follows the speed of the machine, for a default. */
  public static WaitLimit adaptive(Duration duration) {
    return new WaitLimit(duration, true);
  }

  public Deadline start() {
    return start(MachineClock.system());
  }

  public Deadline start(MachineClock clock) {
    return new Deadline(this, clock);
  }

  /** Returns the limit at the present load, for code that takes only a duration. */
  public Duration atPresentLoad() {
    return adapts ? start().atPresentLoad(duration) : duration;
  }
}
