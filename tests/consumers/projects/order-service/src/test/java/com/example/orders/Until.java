package com.example.orders;

import java.util.concurrent.Callable;

/** Waits for conditions by polling. */
final class Until {
  private Until() {}

  static void met(Callable<Boolean> condition) throws Exception {
    long end = System.nanoTime() + 180_000_000_000L;
    while (!condition.call()) {
      if (System.nanoTime() > end) {
        throw new AssertionError("not met within three minutes");
      }
      Thread.sleep(10);
    }
  }
}
