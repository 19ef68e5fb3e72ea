package dev.slipway.core.probe;

import dev.slipway.core.internal.time.Deadline;
import java.time.Duration;

/**
 * A deadline. Every duration is valid: more than a century counts as a century, so that no sum with
 * it overflows.
 */
public final class TimeLimit {
  private final Deadline deadline;

  private TimeLimit(Duration limit) {
    this.deadline = Deadline.exact(limit);
  }

  /** Starts a deadline. One with a duration of zero or less has passed at once. */
  public static TimeLimit in(Duration limit) {
    return new TimeLimit(limit);
  }

  /** Returns the duration with which the deadline was created. */
  public Duration limit() {
    return deadline.limit();
  }

  /** Returns the remaining time; zero if the deadline has passed, at most a century. */
  public Duration left() {
    return deadline.left();
  }

  /** Returns whether the deadline has passed. */
  public boolean passed() {
    return deadline.passed();
  }

  /**
   * Sleeps between two checks of a condition. Returns false if the deadline had passed before, or
   * if this thread is interrupted, whose interrupt flag stays set.
   */
  public boolean sleep(Duration interval) {
    return !passed() && Deadline.delay(interval);
  }

  /** Returns the duration with which the deadline was created. */
  @Override
  public String toString() {
    return deadline.toString();
  }
}
