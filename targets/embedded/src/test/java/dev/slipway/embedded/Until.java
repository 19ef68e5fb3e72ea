package dev.slipway.embedded;

import java.time.Duration;
import java.util.concurrent.Callable;

/** Waits for conditions by polling. */
public final class Until {

  /** The limit for operations that hang: longer than anything takes on a slow computer. */
  public static final Duration LIMIT = Duration.ofMinutes(3);

  private Until() {}

  public static void met(Callable<Boolean> condition) throws Exception {
    long end = System.nanoTime() + LIMIT.toNanos();
    while (!condition.call()) {
      if (System.nanoTime() > end) {
        throw new AssertionError("not met within " + LIMIT);
      }
      Thread.sleep(10);
    }
  }
}
