package dev.slipway.bench;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * One start of one fixture in a new JVM. Times are seconds since before the JVM was launched. CPU
 * and memory are those of all its processes until the first record is read.
 *
 * @param deploy the part of {@code ready} that the fixture itself took
 * @param foreign the CPUs that other processes used meanwhile
 */
record StartRun(
    double deploy,
    double ready,
    double first,
    double close,
    double cpu,
    double mebibytes,
    double foreign) {

  private static final String PREFIX = "bench: ";

  static StartRun of(List<String> command, Path errors) throws IOException, InterruptedException {
    double systemBefore = ProcessTree.systemCpuSeconds();
    double ownBefore = new ProcessTree(ProcessHandle.current()).cpuSeconds();
    long begin = System.nanoTime();
    Process process =
        new ProcessBuilder(command)
            .redirectError(ProcessBuilder.Redirect.appendTo(errors.toFile()))
            .start();
    ProcessTree tree = new ProcessTree(process.toHandle());
    List<ProcessHandle> processes = new ArrayList<>(List.of(process.toHandle()));
    try (BufferedReader output =
            new BufferedReader(
                new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8));
        OutputStream input = process.getOutputStream()) {
      double deploy = Long.parseLong(await(output, "ready ", command)) / 1000.0;
      double ready = secondsSince(begin);
      await(output, "first", command);
      double first = secondsSince(begin);
      // Collects the descendants while they have a parent, to kill them at the end: background work
      // must not disturb the next run.
      processes.addAll(tree.processes());
      double cpu = tree.cpuSeconds();
      double mebibytes = tree.peakMebibytes();
      double all = ProcessTree.systemCpuSeconds() - systemBefore;
      double own = new ProcessTree(ProcessHandle.current()).cpuSeconds() - ownBefore;
      input.write('\n');
      input.flush();
      double close = Long.parseLong(await(output, "closed ", command)) / 1000.0;
      process.waitFor();
      return new StartRun(
          deploy, ready, first, close, cpu, mebibytes, Math.max(0, all - own) / first);
    } finally {
      processes.forEach(ProcessHandle::destroyForcibly);
    }
  }

  /** Runs a fixture that is killed with SIGKILL once the first record is read. */
  static void runAndKill(List<String> command, Path errors)
      throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder(command)
            .redirectError(ProcessBuilder.Redirect.appendTo(errors.toFile()))
            .start();
    try (BufferedReader output =
        new BufferedReader(
            new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
      await(output, "first", command);
    } finally {
      process.destroyForcibly().waitFor();
    }
  }

  /** Runs a fixture to its end, and returns what it has printed for an event. */
  static String output(List<String> command, Path errors, String event)
      throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder(command)
            .redirectError(ProcessBuilder.Redirect.appendTo(errors.toFile()))
            .start();
    try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
      return await(output, event, command);
    } finally {
      process.waitFor();
    }
  }

  private static String await(BufferedReader output, String event, List<String> command)
      throws IOException {
    for (String line = output.readLine(); line != null; line = output.readLine()) {
      if (line.startsWith(PREFIX + event)) {
        return line.substring((PREFIX + event).length());
      }
    }
    throw new IOException(
        "%s ended without printing '%s'".formatted(command.get(command.size() - 1), event));
  }

  private static double secondsSince(long begin) {
    return (System.nanoTime() - begin) / 1e9;
  }
}
