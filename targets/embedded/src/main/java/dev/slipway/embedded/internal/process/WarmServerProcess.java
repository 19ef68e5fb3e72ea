package dev.slipway.embedded.internal.process;

import dev.slipway.core.internal.system.OperatingSystem;
import dev.slipway.embedded.internal.folder.ClusterDirectory;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Launches the warm server, which outlives this JVM and inherits none of its pipes. */
public final class WarmServerProcess {
  private static final String MAIN_CLASS = "dev.slipway.node.WarmHost";

  /**
   * Starts a program in the background, and prints its id. The shell ends at once, since a JVM with
   * a running child delays its exit. In a process group of its own, signals to the build don't
   * reach the program.
   */
  private static final String DETACH =
      "log=$1; shift; if command -v setsid >/dev/null; then set -- setsid \"$@\"; else set -m; fi; \"$@\" </dev/null >>\"$log\" 2>&1 & echo $!";

  private WarmServerProcess() {}

  public static Path log(Path folder) {
    return folder.resolve("server.log");
  }

  /**
   * Launches the server, and returns at once.
   *
   * @param launch its options and its folder
   * @param build the id of the process with which it ends
   * @return empty if it has already ended
   */
  public static Optional<ProcessHandle> launch(ChildLaunch launch, Path socket, OptionalLong build)
      throws IOException {
    ClusterDirectory folder = launch.folder();
    List<String> terms = new ArrayList<>();
    terms.add(socket.toString());
    terms.add(folder.path().toString());
    terms.add(build.isPresent() ? Long.toString(build.getAsLong()) : "");
    folder.hostLocks().forEach(lock -> terms.add(lock.toString()));
    List<String> command = launch.command(folder, MAIN_CLASS);
    command.add(ProtocolLine.of(terms.toArray(String[]::new)));

    ProcessBuilder builder = new ProcessBuilder(command).directory(folder.path().toFile());
    ChildLaunch.restrictEnvironment(builder);
    Optional<ProcessHandle> server = start(builder.redirectErrorStream(true), log(folder.path()));
    server.ifPresent(folder::record);
    return server;
  }

  private static Optional<ProcessHandle> start(ProcessBuilder builder, Path log)
      throws IOException {
    if (OperatingSystem.isWindows()) {
      Process server =
          builder
              .redirectInput(new File("NUL"))
              .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
              .start();
      return Optional.of(server.toHandle());
    }
    builder.command().addAll(0, List.of("/bin/sh", "-c", DETACH, "slipway", log.toString()));
    Process shell = builder.start();
    try (BufferedReader output = shell.inputReader(StandardCharsets.UTF_8)) {
      shell.getOutputStream().close();
      return output
          .lines()
          .filter(line -> line.matches("\\d+"))
          .findFirst()
          .flatMap(pid -> ProcessHandle.of(Long.parseLong(pid)));
    }
  }
}
