package dev.slipway.testing;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Function;

/** Waits for conditions by polling. */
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
