package dev.slipway.kubernetes.internal.call.access;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;

/** Waits for conditions by polling. */
public final class Until {
  /** The limit for operations that hang: longer than anything takes on a slow computer. */
  public static final Duration LIMIT = Duration.ofMinutes(3);

  private Until() {}

  public static void isTrue(Duration limit, Callable<Boolean> condition) throws Exception {
    long end = System.nanoTime() + limit.toNanos();
    while (!condition.call()) {
      if (System.nanoTime() - end > 0) {
        throw new AssertionError("not true within " + limit);
      }
      LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
    }
  }
}
