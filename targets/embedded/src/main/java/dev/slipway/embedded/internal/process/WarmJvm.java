package dev.slipway.embedded.internal.process;

import dev.slipway.core.internal.log.Loggers;
import dev.slipway.embedded.internal.folder.ClusterDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;

/**
 * A child JVM that hosts several clusters, one after the other or at the same time. It has a folder
 * of its own, since it outlives those of its clusters. Without a cluster it waits in {@link
 * IdleJvms}.
 */
final class WarmJvm {
  private static final Logger LOG = Loggers.of(WarmJvm.class);

  /** The number of nodes that leave half of a shared heap to the requests of running tests. */
  private static final int MAX_NODES = 48;

  /**
   * The JVMs that accept further clusters beside their present ones. It is also the lock of all
   * JVMs.
   */
  private static final Set<WarmJvm> OPEN = new LinkedHashSet<>();

  private final List<Object> key;
  private final ClusterDirectory home;
  private final NodeProcess process;
  private final Set<HostedCluster> clusters = new HashSet<>();
  private boolean isReusable = true;

  private WarmJvm(List<Object> key, ChildLaunch first, ClusterDirectory home) {
    this.key = key;
    this.home = home;
    this.process = NodeProcess.launch(new WarmLaunch(first, home));
  }

  /**
   * Adds a cluster to a running JVM, or launches one.
   *
   * @param staticSettings the settings that servers read only once in a JVM
   * @param isShared whether other clusters may run in the JVM at the same time
   * @return empty if the JVM can't share its log with the folder of the cluster
   */
  static Optional<HostedCluster> host(
      ChildLaunch cluster, int nodes, Map<String, String> staticSettings, boolean isShared) {
    List<Object> key =
        List.of(
            cluster.bundle().classPath(),
            cluster.maxHeap(),
            cluster.jvmOptions(),
            staticSettings,
            isShared,
            cluster.folder().path().resolveSibling(""));
    synchronized (OPEN) {
      Optional<WarmJvm> found =
          OPEN.stream()
              .filter(
                  jvm -> jvm.key.equals(key) && jvm.hasCapacityFor(nodes) && jvm.attach(cluster))
              .findFirst()
              .or(() -> takeIdle(key, cluster))
              .or(() -> launch(key, cluster));
      found.filter(jvm -> isShared).ifPresent(OPEN::add);
      return found.map(jvm -> jvm.add(cluster, nodes));
    }
  }

  private static Optional<WarmJvm> takeIdle(List<Object> key, ChildLaunch cluster) {
    Optional<WarmJvm> idle = IdleJvms.take(key);
    while (idle.isPresent() && !idle.get().attach(cluster)) {
      idle.get().close();
      idle = IdleJvms.take(key);
    }
    return idle;
  }

  private static Optional<WarmJvm> launch(List<Object> key, ChildLaunch cluster) {
    ClusterDirectory home = ClusterDirectory.temporary("jvm");
    try {
      home.letNativeLibrariesLoad(List.of(cluster.bundle().tempFolderBeside()));
      Files.createFile(WarmLaunch.log(home));
      new WarmLaunch(cluster, home).linkLog();
      return Optional.of(new WarmJvm(key, cluster, home));
    } catch (IOException | UnsupportedOperationException e) {
      LOG.debug(
          "The child JVM of cluster '{}' can't be prepared for later clusters, so it will exit with this cluster",
          cluster.name(),
          e);
      home.close();
      return Optional.empty();
    } catch (RuntimeException e) {
      home.close();
      throw e;
    }
  }

  private boolean hasCapacityFor(int nodes) {
    return clusters.stream().mapToInt(HostedCluster::nodes).sum() + nodes <= MAX_NODES;
  }

  private boolean attach(ChildLaunch next) {
    try {
      if (clusters.isEmpty()) {
        Files.write(WarmLaunch.log(home), new byte[0], StandardOpenOption.TRUNCATE_EXISTING);
      }
      new WarmLaunch(next, home).linkLog();
      process.own(next.folder().owned());
      next.folder().record(process.handle());
      return process.isAlive();
    } catch (IOException | UncheckedIOException e) {
      LOG.debug("Cluster '{}' can't use a running child JVM, and gets another JVM", next.name(), e);
      return false;
    }
  }

  private HostedCluster add(ChildLaunch launch, int nodes) {
    HostedCluster cluster =
        new HostedCluster(this, launch, nodes, process.openChannel(new WarmLaunch(launch, home)));
    clusters.add(cluster);
    return cluster;
  }

  List<Object> key() {
    return key;
  }

  /**
   * Accepts no further cluster beside its only one. Returns false, without a change, if it has
   * several.
   */
  boolean reserve() {
    synchronized (OPEN) {
      if (clusters.size() > 1) {
        return false;
      }
      OPEN.remove(this);
      return true;
    }
  }

  /**
   * Removes a cluster. After the last one, the JVM waits for another or ends.
   *
   * @param hasEndedCleanly false if the JVM must host no new cluster
   */
  void remove(HostedCluster cluster, boolean hasEndedCleanly) {
    try {
      new WarmLaunch(cluster.launch(), home).keepLog();
    } catch (IOException e) {
      LOG.debug(
          "The log of the child JVM could not be copied to the folder of cluster '{}'",
          cluster.launch().name(),
          e);
    }
    synchronized (OPEN) {
      clusters.remove(cluster);
      isReusable &= hasEndedCleanly;
      if (clusters.isEmpty() || !isReusable) {
        OPEN.remove(this);
      }
      if (clusters.isEmpty() && isReusable) {
        IdleJvms.add(this);
      } else if (clusters.isEmpty()) {
        close();
      }
    }
  }

  /** Kills the JVM, and deletes its own folder. */
  void close() {
    process.kill();
    home.close();
  }
}
