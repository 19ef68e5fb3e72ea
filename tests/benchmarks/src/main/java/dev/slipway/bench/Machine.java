package dev.slipway.bench;

import dev.slipway.core.internal.time.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The state that test runs leave on a developer's machine: temporary files, the cache and the warm
 * server. A new instance has none of them, and doesn't use those of the user.
 */
final class Machine implements AutoCloseable {
  private static final Set<String> CI_VARIABLES = Set.of("CI", "TF_BUILD", "TEAMCITY_VERSION");
  private static final long SAMPLE_MILLIS = 40;

  /** A machine is idle if its processes use at most this processor time in {@link #IDLE_WINDOW}. */
  private static final double MAX_IDLE_CPU_SECONDS = 0.05;

  private static final Duration IDLE_WINDOW = Duration.ofSeconds(1);
  private static final Duration MAX_WAIT = Duration.ofMinutes(5);

  private final Path folder;
  private final ProcessGroup processes;

  /**
   * The cost of a run.
   *
   * @param seconds the time from the launch of the first JVM to the exit of the last one
   * @param cpuSeconds the processor time of all processes meanwhile
   * @param cpuSecondsAfterwards the processor time of the background work after the exit
   * @param mebibytes the peak of the resident memory of all processes together until the exit
   */
  record Run(double seconds, double cpuSeconds, double cpuSecondsAfterwards, double mebibytes) {}

  Machine() throws IOException {
    // The name is short, since the path of a socket is limited.
    folder = Files.createTempDirectory("b");
    processes = new ProcessGroup(folder);
  }

  /**
   * Runs tests in new JVMs, and then waits until all background work has ended.
   *
   * @param arguments the arguments of {@code java}
   * @param forks the number of JVMs that run the tests at the same time
   */
  Run run(List<String> arguments, int forks) throws IOException, InterruptedException {
    processes.sample();
    double before = processes.cpuSeconds();
    double mebibytes = 0;
    long begin = System.nanoTime();
    List<Process> jvms = new ArrayList<>();
    for (int fork = 0; fork < forks; fork++) {
      jvms.add(launch(arguments, fork));
    }
    for (Process jvm : jvms) {
      while (!jvm.waitFor(SAMPLE_MILLIS, TimeUnit.MILLISECONDS)) {
        processes.sample();
        mebibytes = Math.max(mebibytes, processes.mebibytes());
      }
    }
    double seconds = (System.nanoTime() - begin) / 1e9;
    processes.sample();
    double atExit = processes.cpuSeconds();
    for (int fork = 0; fork < forks; fork++) {
      requireSuccess(jvms.get(fork), fork);
    }
    awaitIdle();
    return new Run(seconds, atExit - before, processes.cpuSeconds() - atExit, mebibytes);
  }

  private Process launch(List<String> arguments, int fork) throws IOException {
    List<String> command =
        new ArrayList<>(List.of(TestProject.jdk("java"), "-Djava.io.tmpdir=" + folder));
    command.addAll(arguments);
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log(fork).toFile());
    Map<String, String> environment = builder.environment();
    environment
        .keySet()
        .removeIf(name -> CI_VARIABLES.contains(name) || name.startsWith("SLIPWAY_"));
    environment.put("XDG_CACHE_HOME", folder.resolve("cache").toString());
    environment.put("XDG_CONFIG_HOME", folder.resolve("config").toString());
    return builder.start();
  }

  private Path log(int fork) {
    return folder.resolve(fork + ".log");
  }

  private void requireSuccess(Process jvm, int fork) throws IOException {
    if (jvm.onExit().join().exitValue() != 0) {
      throw new IOException("A JVM has failed:\n" + Files.readString(log(fork)));
    }
  }

  private void awaitIdle() throws IOException {
    if (!Deadline.exact(MAX_WAIT).until(Duration.ofMillis(SAMPLE_MILLIS), this::isIdle)) {
      throw new IOException("These processes are still busy: " + processes.running());
    }
  }

  private boolean isIdle() {
    double before = processes.cpuSeconds();
    Deadline.exact(IDLE_WINDOW).until(Duration.ofMillis(SAMPLE_MILLIS), this::isEmpty);
    return processes.cpuSeconds() - before <= MAX_IDLE_CPU_SECONDS;
  }

  private boolean isEmpty() {
    processes.sample();
    return processes.running().isEmpty();
  }

  /** Stops the warm server, and deletes all files. */
  @Override
  public void close() throws IOException {
    try {
      if (!isEmpty()) {
        String classPath = System.getProperty("java.class.path");
        requireSuccess(
            launch(List.of("-cp", classPath, "dev.slipway.embedded.Reuse", "stop"), 0), 0);
      }
      if (!Deadline.exact(MAX_WAIT).until(Duration.ofMillis(SAMPLE_MILLIS), this::isEmpty)) {
        throw new IOException("These processes haven't ended: " + processes.running());
      }
    } finally {
      processes.running().forEach(ProcessHandle::destroyForcibly);
    }
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }
}
