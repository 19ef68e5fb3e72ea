package dev.slipway.verify.internal.request;

import dev.slipway.core.probe.TimeLimit;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** A time limit for checks that must poll. */
public final class Deadline {
  private static final long CHECK_INTERVAL = TimeUnit.MILLISECONDS.toNanos(50);

  /**
   * The longest duration of a check in a healthy cluster. With less time left, a check would only
   * report a timeout.
   */
  private static final long LONGEST_CHECK = TimeUnit.MILLISECONDS.toNanos(300);

  private final Supplier<Duration> time;
  private final LongConsumer pause;

  /**
   * Creates a deadline with a custom clock, for tests.
   *
   * @param time returns the remaining time, zero at the end
   * @param pause waits for the given number of nanoseconds
   */
  Deadline(Supplier<Duration> time, LongConsumer pause) {
    this.time = time;
    this.pause = pause;
  }

  public static Deadline in(Duration duration) {
    return new Deadline(TimeLimit.in(duration)::left, LockSupport::parkNanos);
  }

  /**
   * Returns the remaining time, but at least one millisecond, because some calls take zero as no
   * limit.
   */
  public Duration left() {
    return Duration.ofNanos(Math.max(TimeUnit.MILLISECONDS.toNanos(1), time.get().toNanos()));
  }

  public boolean passed() {
    return time.get().isZero();
  }

  /**
   * Repeats a check until its result is good or no time is left, and returns the last result. It
   * ignores a last result that is bad only because the time ran out. Polling is necessary, because
   * remote servers do not report changes of their state.
   */
  public <T> T check(Supplier<T> action, Predicate<? super T> good) {
    T seen = action.get();
    while (!good.test(seen) && again()) {
      T next = action.get();
      if (passed() && !good.test(next)) {
        return seen;
      }
      seen = next;
    }
    return seen;
  }

  /** Waits for the polling interval, and returns whether there is time for another check. */
  public boolean again() {
    if (left().toNanos() <= LONGEST_CHECK || Thread.currentThread().isInterrupted()) {
      return false;
    }
    pause.accept(CHECK_INTERVAL);
    // On a busy machine the pause can take longer than requested.
    return left().toNanos() > LONGEST_CHECK - CHECK_INTERVAL;
  }
}
