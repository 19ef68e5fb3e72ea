package dev.slipway.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Resource usage of a process and its descendants, from Linux's {@code /proc}. */
final class ProcessTree {
  /** The clock ticks per second in {@code /proc} (USER_HZ), which are the same on all platforms. */
  private static final double TICKS_PER_SECOND = 100;

  private static final Path PROC = Path.of("/proc");
  private static final double KIB_PER_MIB = 1024;

  private final ProcessHandle root;

  ProcessTree(ProcessHandle root) {
    this.root = root;
  }

  List<ProcessHandle> processes() {
    return Stream.concat(Stream.of(root), root.descendants()).toList();
  }

  /** Returns the CPU seconds of all processes, including ended ones. */
  double cpuSeconds() {
    return processes().stream()
        .map(process -> read(process, "stat"))
        .filter(stat -> !stat.isEmpty())
        .mapToDouble(ProcessTree::cpuSeconds)
        .sum();
  }

  /**
   * Returns the CPU seconds of a process and its ended children, from its file {@code
   * /proc/<pid>/stat}.
   */
  static double cpuSeconds(String stat) {
    // Skips the name, which may hold spaces: state is the third field of proc(5), utime the 14th.
    String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
    long ticks = 0;
    for (int i = 11; i <= 14; i++) {
      ticks += Long.parseLong(fields[i]);
    }
    return ticks / TICKS_PER_SECOND;
  }

  /**
   * Returns the sum of the peak memory of all running processes in MiB. Shared memory is counted
   * for each process.
   */
  double peakMebibytes() {
    return processes().stream()
        .flatMap(process -> read(process, "status").lines())
        .filter(line -> line.startsWith("VmHWM:"))
        .mapToDouble(line -> Long.parseLong(line.replaceAll("[^0-9]", "")) / KIB_PER_MIB)
        .sum();
  }

  /** Returns the CPU seconds that all processes of this computer have used since it was booted. */
  static double systemCpuSeconds() throws IOException {
    String[] fields = Files.readAllLines(PROC.resolve("stat")).get(0).split(" +", -1);
    long busy = 0;
    // user, nice, system, then irq, softirq, steal, without idle and iowait.
    for (int i : new int[] {1, 2, 3, 6, 7, 8}) {
      busy += Long.parseLong(fields[i]);
    }
    return busy / TICKS_PER_SECOND;
  }

  private static String read(ProcessHandle process, String file) {
    try {
      return Files.readString(PROC.resolve(Long.toString(process.pid())).resolve(file));
    } catch (IOException ended) {
      return "";
    }
  }
}
