package dev.slipway.node;

import java.util.Map;

/** Removes the static state of ended clusters, so that the JVM can host the next one. */
final class HostReset {
  /** The share of the heap that may stay in use. The next cluster needs the rest. */
  private static final double MAX_HEAP_RATIO = 0.25;

  /** The used heap below which no collection is worth its pause. */
  private static final long SMALL_HEAP_BYTES = 80L << 20;

  private final Map<Object, Object> properties = Map.copyOf(System.getProperties());
  private long usedAfterCollection;

  /**
   * Collects the garbage of ended clusters if the used heap has doubled. The serial collector of
   * JDK 25 enlarges the old generation up to its limit before it collects it.
   */
  void limitGarbage() {
    long used = usedHeap();
    usedAfterCollection = Math.min(usedAfterCollection, used);
    if (used > Math.max(SMALL_HEAP_BYTES, 2 * usedAfterCollection)) {
      System.gc();
      usedAfterCollection = usedHeap();
    }
  }

  /** Restores the system properties, and throws if the heap stays full. */
  void run() {
    // ZooKeeper turns its settings into system properties.
    System.getProperties().keySet().retainAll(properties.keySet());
    System.getProperties().putAll(properties);
    requireFreeHeap();
  }

  /** Collects garbage only if the heap seems to be full, since the next cluster waits for it. */
  private static void requireFreeHeap() {
    long maxBytes = (long) (MAX_HEAP_RATIO * Runtime.getRuntime().maxMemory());
    if (usedHeap() > maxBytes) {
      System.gc();
      long used = usedHeap();
      if (used > maxBytes) {
        throw new IllegalStateException(
            "The child JVM can't host another cluster. It still uses %d MiB of heap after its nodes have stopped, and the limit is %d MiB."
                .formatted(used >> 20, maxBytes >> 20));
      }
    }
  }

  private static long usedHeap() {
    return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
  }
}
