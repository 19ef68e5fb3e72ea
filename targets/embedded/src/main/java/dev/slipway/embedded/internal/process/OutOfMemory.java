package dev.slipway.embedded.internal.process;

import java.util.Optional;

/** Describes nodes and child JVMs that have run out of memory, with the limit and the fix. */
public final class OutOfMemory {

  /** The beginning of the last line of a JVM with {@code -XX:+ExitOnOutOfMemoryError}. */
  private static final String LAST_LINE = "Terminating due to java.lang.OutOfMemoryError: ";

  /** The exit code of such a JVM. */
  private static final int EXIT_CODE = 3;

  private OutOfMemory() {}

  /** Describes the end of a JVM; empty if it had another cause. */
  static Optional<String> ofEnded(ChildJvm child, int code) {
    // The log may have the line of an earlier JVM. The warm server has no known code and no
    // successor.
    if (code != EXIT_CODE && !child.isDetached()) {
      return Optional.empty();
    }
    return LogTail.of(child.jvmLog()).stream()
        .filter(line -> line.contains(LAST_LINE))
        .reduce((earlier, later) -> later)
        .map(line -> line.substring(line.indexOf(LAST_LINE) + LAST_LINE.length()))
        .map(error -> ofHeap(error, mebibytes(child.maxHeap())));
  }

  private static String ofHeap(String error, long mebibytes) {
    return ("ran out of memory: its JVM, with a heap of %d MiB, ended with OutOfMemoryError: %s\n  fix: set a larger heap for the nodes in the specification, such"
            + " as resources(r -> r.heap(\"%dMi\"))")
        .formatted(mebibytes, error, 2 * mebibytes);
  }

  /** Converts a value of {@code -Xmx} that is in bytes or ends with {@code m}. */
  private static long mebibytes(String maxHeap) {
    return maxHeap.endsWith("m")
        ? Long.parseLong(maxHeap.substring(0, maxHeap.length() - 1))
        : Long.parseLong(maxHeap) >> 20;
  }

  /**
   * Adds the fix to the reason of a node whose lack of memory is one of direct memory. The JDK
   * names the limit.
   */
  static String withFix(String reason) {
    return reason.contains("direct buffer memory")
        ? reason + "\n  fix: set a larger limit with directMemory(size) of the target"
        : reason;
  }
}
