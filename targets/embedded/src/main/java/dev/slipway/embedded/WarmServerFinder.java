package dev.slipway.embedded;

import dev.slipway.core.internal.log.Loggers;
import dev.slipway.core.internal.text.Quantities;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.embedded.internal.folder.ClusterDirectory;
import dev.slipway.embedded.internal.folder.ProcessIdentity;
import dev.slipway.embedded.internal.folder.UserTempFolder;
import dev.slipway.embedded.internal.process.ChildLaunch;
import dev.slipway.embedded.internal.process.LogTail;
import dev.slipway.embedded.internal.process.WarmServerClient;
import dev.slipway.embedded.internal.process.WarmServerProcess;
import dev.slipway.embedded.internal.warm.Build;
import dev.slipway.embedded.internal.warm.WarmServerFiles;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;

/** Connects to the warm server that fits this JVM, and launches it if there is none. */
final class WarmServerFinder {
  private static final Logger LOG = Loggers.of(WarmServerFinder.class);
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(5);
  private static final Duration LAUNCH_LIMIT = Duration.ofSeconds(20);

  /** The longest path of a Unix domain socket on macOS, in bytes. Others allow a little more. */
  private static final int MAX_SOCKET_PATH = 103;

  private final String cluster;
  private final String key;
  private final boolean isReused;
  private final Duration idleTimeout;
  private final Optional<Build> build;
  private final WarmServerFiles files;

  /**
   * Creates the folder of the sockets.
   *
   * @param key the same text for equal clusters
   * @throws UncheckedIOException if the folder can't be used
   */
  WarmServerFinder(EmbeddedPlanner planner, String key) {
    EmbeddedOptions options = planner.options();
    Path temp = UserTempFolder.ofThisUser().path();
    this.cluster = planner.spec().name();
    this.key = key;
    this.isReused = options.reuse().isPresent();
    this.build =
        isReused
            ? Optional.empty()
            : Build.ofThisJvm(List.of(temp, options.cache().orElse(temp).toAbsolutePath()));
    this.idleTimeout =
        options
            .reuse()
            .orElse(build.isPresent() ? Build.IDLE_TIMEOUT : EmbeddedTarget.DEFAULT_IDLE_TIMEOUT);
    this.files =
        WarmServerFiles.of(
            planner.versions(),
            ServerRuntime.switches(planner.spec(), options, planner.versions()),
            options.cache(),
            temp,
            build,
            // Containers can share a temporary folder, but have their own loopback interfaces.
            link("/proc/self/ns/net"),
            link("/proc/self/ns/mnt"),
            // The server inherits the limits and the processors of the run that launches it.
            limits(),
            Runtime.getRuntime().availableProcessors(),
            System.getProperty("java.home"),
            System.getProperty("java.vm.version"),
            System.getProperty("sun.jnu.encoding"),
            version(WarmServerFinder.class));
    if (files.socket().toString().getBytes(StandardCharsets.UTF_8).length > MAX_SOCKET_PATH) {
      close();
      throw new UncheckedIOException(
          new IOException("The path of its socket is too long: " + files.socket()));
    }
  }

  private static String limits() {
    try {
      return Files.readString(Path.of("/proc/self/limits"));
    } catch (IOException notLinux) {
      return "";
    }
  }

  private static String link(String file) {
    try {
      return Files.readSymbolicLink(Path.of(file)).toString();
    } catch (IOException notLinux) {
      return "";
    }
  }

  /**
   * Identifies a build of Slipway by its jar and modification time. Two builds may plan a cluster
   * differently even if they have the same version. The digest of the servers covers the planner.
   */
  private static String version(Class<?> type) {
    CodeSource source = type.getProtectionDomain().getCodeSource();
    try {
      Path jar = source == null ? null : Path.of(source.getLocation().toURI());
      return jar == null ? "" : jar + " " + Files.getLastModifiedTime(jar);
    } catch (IOException | URISyntaxException | RuntimeException notAFile) {
      return String.valueOf(source.getLocation());
    }
  }

  /** Removes what the search has created. */
  void close() {
    files.removeFolderIfEmpty();
  }

  /** Enters the running server; empty if there is none, or it is ending or does not respond. */
  Optional<WarmServerClient> connect() {
    Optional<WarmServerClient> client = WarmServerClient.connect(files.socket(), cluster);
    if (client.isPresent()) {
      try {
        client.get().enter(key, idleTimeout, isReused);
      } catch (NotReadyException e) {
        LOG.debug("The warm server did not accept cluster '{}'", cluster, e);
        client.get().close();
        return Optional.empty();
      }
    }
    return client;
  }

  /** Enters the server, which this JVM launches unless another one does. */
  WarmServerClient connectOrLaunch(ServerRuntime servers) throws IOException {
    Deadline limit = Deadline.adaptive(LAUNCH_LIMIT);
    try (WarmServerFiles.Turn turn =
        limit
            .poll(CHECK_INTERVAL, files::tryLock, Optional::isPresent)
            .orElseThrow(() -> new IOException("Another run has been launching it for " + limit))) {
      Optional<WarmServerClient> running = connect();
      // An interrupted thread can't connect to a running server, and must not replace it.
      if (running.isEmpty() && Thread.currentThread().isInterrupted()) {
        throw new InterruptedIOException("The thread with " + turn.file() + " was interrupted");
      }
      return running.isPresent() ? running.get() : launch(servers);
    }
  }

  private WarmServerClient launch(ServerRuntime servers) throws IOException {
    files.deleteSocket();
    ClusterDirectory folder =
        ClusterDirectory.temporary(files.name(), UserTempFolder.ofThisUser().warm());
    try {
      servers.letNativeLibrariesLoad(folder);
      List<String> jvmOptions = new ArrayList<>(servers.jvmOptions());
      jvmOptions.addAll(JvmMemory.serverOptions());
      Optional<ProcessHandle> process =
          WarmServerProcess.launch(
              new ChildLaunch(
                  "server",
                  servers.bundle(),
                  folder,
                  JvmMemory.serverHeap(),
                  jvmOptions,
                  none -> {}),
              files.socket(),
              build.stream().mapToLong(Build::pid).findFirst());
      WarmServerClient client =
          Deadline.adaptive(LAUNCH_LIMIT)
              .poll(
                  CHECK_INTERVAL,
                  this::connect,
                  found -> found.isPresent() || process.filter(ProcessIdentity::runs).isEmpty())
              .orElseThrow(() ->
                  new IOException(
                      "It did not start. Its last lines: "
                          + LogTail.of(WarmServerProcess.log(folder.path()))));
      folder.leaveToChild();
      LOG.info(
          "Launched the warm server for later runs. It ends {}after {} without a run.",
          build.isPresent() ? "with this build, or " : "",
          Quantities.duration(idleTimeout));
      return client;
    } catch (IOException | RuntimeException e) {
      folder.close();
      throw e;
    }
  }
}
