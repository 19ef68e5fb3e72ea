package dev.slipway.node.internal.time;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** A time limit for polling. Servers send no notification of the states that are awaited. */
public final class Deadline {
  private final long begin = System.nanoTime();
  private final long nanos;

  private Deadline(Duration limit) {
    this.nanos = TimeUnit.NANOSECONDS.convert(limit);
  }

  public static Deadline in(Duration limit) {
    return new Deadline(limit);
  }

  /** Returns the remaining time in nanoseconds; zero if the deadline has passed. */
  public long nanosLeft() {
    return Math.max(0, nanos - (System.nanoTime() - begin));
  }

  /** Sleeps between two attempts. Returns false at once if the deadline has passed. */
  public boolean sleep(Duration interval) throws InterruptedException {
    if (nanosLeft() == 0) {
      return false;
    }
    Thread.sleep(interval.toMillis());
    return true;
  }

  /** Waits until a condition is true. Returns false if the deadline passes before. */
  public <E extends Exception> boolean await(Duration interval, Condition<E> condition)
      throws E, InterruptedException {
    while (!condition.isTrue()) {
      if (!sleep(interval)) {
        return false;
      }
    }
    return true;
  }

  /** A condition whose check can fail. */
  public interface Condition<E extends Exception> {
    boolean isTrue() throws E;
  }
}
