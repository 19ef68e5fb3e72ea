package dev.slipway.embedded.internal.process;

import dev.slipway.embedded.internal.folder.ClusterDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Launches the warm server, which outlives this JVM and inherits none of its pipes. */
public final class WarmServerProcess {
  private static final String MAIN_CLASS = "dev.slipway.node.WarmHost";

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
    // In a session of its own, signals to the build don't reach the server.
    Optional<ProcessHandle> server =
        DetachedProcess.start(
            builder, "setsid", ProcessBuilder.Redirect.appendTo(log(folder.path()).toFile()));
    server.ifPresent(folder::record);
    return server;
  }
}
