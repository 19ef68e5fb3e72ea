package dev.slipway.embedded.internal.process;

import dev.slipway.core.internal.system.OperatingSystem;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * Launches a program that outlives this JVM and inherits none of its pipes. It is no child of this
 * JVM, since HotSpot delays the exit by 300 ms while a thread waits for a child.
 */
final class DetachedProcess {
  /**
   * Starts a program in the background, prints its id, and ends. If the wrapper is missing, the
   * program gets at least a process group of its own.
   */
  private static final String SCRIPT =
      "log=$1; wrapper=$2; shift 2; if command -v ${wrapper%% *} >/dev/null; then set -- $wrapper \"$@\"; else set -m; fi; \"$@\" </dev/null >>\"$log\" 2>&1 & echo $!";

  private DetachedProcess() {}

  /**
   * Launches the program, and returns at once.
   *
   * @param wrapper the command through which it runs, except on Windows
   * @param output a file for its output
   * @return empty if it has already ended
   */
  static Optional<ProcessHandle> start(
      ProcessBuilder program, String wrapper, ProcessBuilder.Redirect output) throws IOException {
    program.redirectErrorStream(true);
    if (OperatingSystem.isWindows()) {
      return Optional.of(
          program.redirectInput(new File("NUL")).redirectOutput(output).start().toHandle());
    }
    program
        .command()
        .addAll(0, List.of("/bin/sh", "-c", SCRIPT, "slipway", output.file().getPath(), wrapper));
    Process shell = program.start();
    try (BufferedReader lines = shell.inputReader(StandardCharsets.UTF_8)) {
      shell.getOutputStream().close();
      return lines
          .lines()
          .filter(line -> line.matches("\\d+"))
          .findFirst()
          .flatMap(pid -> ProcessHandle.of(Long.parseLong(pid)));
    }
  }
}
