package dev.slipway.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The content of Linux's file {@code /proc/<pid>/stat}.
 *
 * @param cpuSeconds the processor time of the process
 * @param cpuSecondsOfChildren the processor time of its ended children
 */
record ProcessStat(boolean hasEnded, long parent, double cpuSeconds, double cpuSecondsOfChildren) {
  /** The clock ticks per second in {@code /proc} (USER_HZ), which are the same on all platforms. */
  private static final double TICKS_PER_SECOND = 100;

  static ProcessStat parse(String text) {
    // Skips the name, which may hold spaces: state is the third field of proc(5), utime the 14th.
    String[] fields = text.substring(text.lastIndexOf(')') + 2).split(" ", -1);
    return new ProcessStat(
        fields[0].equals("Z"),
        Long.parseLong(fields[1]),
        (Long.parseLong(fields[11]) + Long.parseLong(fields[12])) / TICKS_PER_SECOND,
        (Long.parseLong(fields[13]) + Long.parseLong(fields[14])) / TICKS_PER_SECOND);
  }

  /** Returns the figures of a process, or empty if it no longer exists. */
  static Optional<ProcessStat> of(long pid) {
    return read(pid, "stat").map(ProcessStat::parse);
  }

  /** Returns another file of a process, or empty if the process no longer exists. */
  static Optional<String> read(long pid, String file) {
    try {
      return Optional.of(Files.readString(Path.of("/proc", Long.toString(pid), file)))
          .filter(text -> !text.isEmpty());
    } catch (IOException ended) {
      return Optional.empty();
    }
  }
}
