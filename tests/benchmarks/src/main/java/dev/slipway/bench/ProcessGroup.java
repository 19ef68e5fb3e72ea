package dev.slipway.bench;

import java.io.File;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The new processes whose command lines name a folder, and their descendants. The folder identifies
 * detached processes, such as the warm server.
 */
final class ProcessGroup {
  private static final String RESIDENT = "VmRSS:";
  private static final double KIB_PER_MIB = 1024;

  private final String folder;
  private final Set<Long> earlier = new HashSet<>(allProcesses());
  private final Set<Long> running = new HashSet<>();

  /** The last sample of each process, since its time can only be read while it exists. */
  private final Map<Long, Double> cpuSeconds = new HashMap<>();

  ProcessGroup(Path folder) {
    this.folder = folder.toString();
  }

  /** Finds new processes, and reads the processor time of each running one. */
  void sample() {
    List<Long> all = allProcesses();
    running.retainAll(all);
    for (long pid : all) {
      if (!earlier.contains(pid)) {
        ProcessStat.of(pid).ifPresent(stat -> sample(pid, stat));
      }
    }
  }

  private void sample(long pid, ProcessStat stat) {
    if (running.contains(pid)
        || running.contains(stat.parent())
        || ProcessStat.read(pid, "cmdline").orElse("").contains(folder)) {
      cpuSeconds.put(pid, stat.cpuSeconds());
      if (stat.hasEnded()) {
        running.remove(pid);
      } else {
        running.add(pid);
      }
    }
  }

  /** Returns the processor time of all processes until the last sample, including ended ones. */
  double cpuSeconds() {
    return cpuSeconds.values().stream().mapToDouble(Double::doubleValue).sum();
  }

  /** Returns the resident memory of the running processes. Shared pages count for each process. */
  double mebibytes() {
    return running.stream()
        .flatMap(pid -> ProcessStat.read(pid, "status").orElse("").lines())
        .filter(line -> line.startsWith(RESIDENT))
        .map(line -> line.substring(RESIDENT.length(), line.lastIndexOf(' ')).strip())
        .mapToDouble(kibibytes -> Long.parseLong(kibibytes) / KIB_PER_MIB)
        .sum();
  }

  /** Returns the processes that ran at the last sample. */
  List<ProcessHandle> running() {
    return running.stream().flatMap(pid -> ProcessHandle.of(pid).stream()).toList();
  }

  private static List<Long> allProcesses() {
    return Stream.of(Objects.requireNonNull(new File("/proc").list(), "/proc (expected: Linux)"))
        .filter(name -> Character.isDigit(name.charAt(0)))
        .map(Long::valueOf)
        .toList();
  }
}
