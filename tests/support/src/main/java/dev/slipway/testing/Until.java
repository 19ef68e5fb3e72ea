package dev.slipway.testing;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Waits for conditions by polling.
 *
 * <p>No test depends on the speed of the machine:
 *
 * <ul>
 *   <li>A test waits for a condition. The limit of minutes only ends a test that hangs.
 *   <li>To test that a call returns at once, use a limit far above the expected time. To test that
 *       it gives up, use a condition that never becomes true, or a {@code Clock} of the test, as in
 *       {@code DeadlineTest}.
 *   <li>A healthy cluster on this machine gets the default limits, which follow the machine's
 *       speed.
 *   <li>A test of a fault that shows only at the time limit gives a short limit, which is exact. It
 *       repeats the call with a doubling limit ({@link #expected}, {@code TimedOut}).
 *   <li>Producers in the background have a limited rate ({@code Traffic}, {@code Ledger}), or they
 *       take the processor time of all other tests.
 *   <li>A port that must stay free is held, or lies outside the range from which the system assigns
 *       ports to clients.
 * </ul>
 */
public final class Until {
  /** The limit for operations that hang: longer than anything takes on a slow computer. */
  public static final Duration LIMIT = Duration.ofMinutes(5);

  private Until() {}

  public static void met(Callable<Boolean> condition) throws Exception {
    long end = System.nanoTime() + LIMIT.toNanos();
    // Many conditions send requests, which would slow down the servers if the pause stayed short.
    for (long pause = 10; !condition.call(); pause = Math.min(2 * pause, 250)) {
      if (System.nanoTime() > end) {
        throw new AssertionError("not met within " + LIMIT);
      }
      Thread.sleep(pause);
    }
  }

  /**
   * Repeats a call that can only end at its time limit, with a doubling limit, until its result is
   * as expected. On a slow computer, a short limit ends the call before it has reached the fault.
   */
  public static <T> void expected(
      Duration firstLimit, Function<Duration, T> call, Consumer<? super T> expectation) {
    for (Duration limit = firstLimit; ; limit = limit.multipliedBy(2)) {
      T result = call.apply(limit);
      try {
        expectation.accept(result);
        return;
      } catch (AssertionError tooEarly) {
        if (limit.multipliedBy(2).compareTo(LIMIT) > 0) {
          throw tooEarly;
        }
      }
    }
  }
}
