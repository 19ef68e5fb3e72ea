package dev.slipway.node.internal.warm;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;

/** Reads the memory use of this JVM, and the available memory of the machine. */
final class Memory {
  /** The part of the machine's memory that must be available, in percent. */
  private static final long MIN_FREE_PERCENT = 5;

  private static final long KIBIBYTE = 1024;

  private Memory() {}

  /**
   * Returns the memory of this JVM in bytes: on Linux its resident memory, elsewhere the memory
   * that Java reports.
   */
  static long resident() {
    OptionalLong resident = kibibytes("/proc/self/status", "VmRSS:");
    if (resident.isPresent()) {
      return resident.getAsLong() * KIBIBYTE;
    }
    MemoryMXBean known = ManagementFactory.getMemoryMXBean();
    return known.getHeapMemoryUsage().getCommitted() + known.getNonHeapMemoryUsage().getCommitted();
  }

  /**
   * Checks whether the machine is short of memory. Returns false on systems without {@code
   * /proc/meminfo}.
   */
  static boolean isShort() {
    OptionalLong all = kibibytes("/proc/meminfo", "MemTotal:");
    OptionalLong available = kibibytes("/proc/meminfo", "MemAvailable:");
    return all.isPresent()
        && available.isPresent()
        && available.getAsLong() * 100 < all.getAsLong() * MIN_FREE_PERCENT;
  }

  private static OptionalLong kibibytes(String file, String name) {
    try {
      return Files.readAllLines(Path.of(file)).stream()
          .filter(line -> line.startsWith(name))
          .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
          .findFirst();
    } catch (IOException notLinux) {
      return OptionalLong.empty();
    }
  }
}
