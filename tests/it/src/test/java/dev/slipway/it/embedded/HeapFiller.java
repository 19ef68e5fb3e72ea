package dev.slipway.it.embedded;

import java.util.ArrayList;
import java.util.List;

/** An agent that takes the heap of a child JVM, as a faulty server would. */
public final class HeapFiller {

  /** Leaves half of the heap as garbage in the old generation. */
  static final String GARBAGE = "garbage";

  /** Keeps half of the heap. */
  static final String LEAK = "leak";

  /** Keeps more than the old generation can hold, and goes on making garbage. */
  static final String THRASH = "thrash";

  private static final int CHUNK = 64 << 10;
  private static final List<byte[]> KEPT = new ArrayList<>();

  private HeapFiller() {}

  /** Fills the heap in one of the three ways. */
  public static void agentmain(String mode) {
    long max = Runtime.getRuntime().maxMemory();
    fillUpTo(mode.equals(THRASH) ? max * 3 / 4 : max / 2);
    if (mode.equals(GARBAGE)) {
      KEPT.clear();
    } else if (mode.equals(THRASH)) {
      new Thread(HeapFiller::makeGarbage).start();
    }
  }

  private static void fillUpTo(long bytes) {
    System.gc();
    long used = Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    for (; used < bytes; used += CHUNK) {
      KEPT.add(new byte[CHUNK]);
    }
    System.gc();
  }

  private static void makeGarbage() {
    while (!Thread.currentThread().isInterrupted()) {
      KEPT.set(KEPT.size() - 1, new byte[CHUNK]);
    }
  }
}
