package dev.slipway.embedded.internal.process;

import dev.slipway.embedded.internal.folder.ClusterDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A child JVM that hosts one cluster after the other. It has a folder of its own, since it outlives
 * those of its clusters. Between two clusters it waits in {@link IdleJvms}.
 */
final class WarmJvm implements ChildJvm {
  private static final Logger LOG = LoggerFactory.getLogger(WarmJvm.class);

  /** The time limit for ending the nodes, after which the JVM is killed instead. */
  private static final Duration RESET_LIMIT = Duration.ofSeconds(3);

  private final List<Object> key;
  private final ClusterDirectory home;
  private final NodeProcess process;
  private volatile ChildLaunch cluster;

  private WarmJvm(List<Object> key, ChildLaunch cluster, ClusterDirectory home) {
    this.key = key;
    this.cluster = cluster;
    this.home = home;
    this.process = NodeProcess.launch(this);
  }

  /**
   * Returns an idle JVM for a cluster, or launches one.
   *
   * @param staticSettings the settings that servers read only once in a JVM
   * @return empty if the JVM can't share its log with the folder of the cluster
   */
  static Optional<WarmJvm> of(ChildLaunch cluster, Map<String, String> staticSettings) {
    List<Object> key =
        List.of(
            cluster.bundle().classPath(),
            cluster.maxHeap(),
            cluster.jvmOptions(),
            staticSettings,
            cluster.folder().path().resolveSibling(""));
    for (Optional<WarmJvm> idle = IdleJvms.take(key); idle.isPresent(); idle = IdleJvms.take(key)) {
      if (idle.get().takeUp(cluster)) {
        return idle;
      }
      idle.get().close();
    }
    ClusterDirectory home = ClusterDirectory.temporary("jvm");
    try {
      home.letNativeLibrariesLoad(List.of(cluster.bundle().tempFolderBeside()));
      Files.createLink(cluster.hostLog(), Files.createFile(log(home)));
      return Optional.of(new WarmJvm(key, cluster, home));
    } catch (IOException | UnsupportedOperationException e) {
      LOG.debug("The JVM of {} ends with its cluster", cluster.name(), e);
      home.close();
      return Optional.empty();
    } catch (RuntimeException e) {
      home.close();
      throw e;
    }
  }

  private static Path log(ClusterDirectory home) {
    return home.path().resolve("host.log");
  }

  private boolean takeUp(ChildLaunch next) {
    cluster = next;
    try {
      Files.write(log(home), new byte[0], StandardOpenOption.TRUNCATE_EXISTING);
      Files.createLink(next.hostLog(), log(home));
      next.folder().record(process.handle());
      process.own(next.folder().owned());
      return process.isAlive();
    } catch (IOException | UncheckedIOException e) {
      LOG.debug("{} needs a new JVM", next.name(), e);
      return false;
    }
  }

  List<Object> key() {
    return key;
  }

  NodeProcess process() {
    return process;
  }

  /**
   * Ends the nodes, and keeps the JVM for another cluster if they end in time and free its heap.
   */
  void release() {
    if (reset()) {
      IdleJvms.add(this);
    } else {
      close();
    }
  }

  private boolean reset() {
    try {
      process.reset().get(RESET_LIMIT.toMillis(), TimeUnit.MILLISECONDS);
      cluster.folder().forgetChildren();
      return true;
    } catch (ExecutionException | TimeoutException | IOException e) {
      LOG.debug("The JVM of {} is not kept", name(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return false;
  }

  /** Kills the JVM, and deletes its own folder. */
  void close() {
    process.kill();
    home.close();
  }

  @Override
  public String name() {
    return cluster.name();
  }

  @Override
  public Path hostLog() {
    return cluster.hostLog();
  }

  @Override
  public String maxHeap() {
    return cluster.maxHeap();
  }

  @Override
  public Consumer<NodeFailure> onFailure() {
    return cluster.onFailure();
  }

  @Override
  public Process start() throws IOException {
    return cluster.start(home, log(home));
  }

  @Override
  public PausedProcessWatchdog guard(Process paused) throws IOException {
    return PausedProcessWatchdog.over(paused.toHandle(), cluster.folder(), home);
  }

  @Override
  public String unexpectedExit(Process ended, int code) {
    return cluster.unexpectedExit(ended, code);
  }
}
