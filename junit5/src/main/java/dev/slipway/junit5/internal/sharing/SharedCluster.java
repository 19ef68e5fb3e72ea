package dev.slipway.junit5.internal.sharing;

import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.probe.VerificationReport;
import dev.slipway.core.target.BrokerNetwork;
import dev.slipway.core.target.ClusterNode;
import dev.slipway.core.target.ClusterPage;
import dev.slipway.core.target.Deployment;
import dev.slipway.testkit.internal.ClusterServers;
import dev.slipway.verify.KafkaClients;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * A cluster that several tests can use. The first use starts it, and closing the JUnit store ends
 * it.
 */
@SuppressWarnings("deprecation") // Before JUnit 5.13 a store closes values of this interface only.
public final class SharedCluster
    implements ExtensionContext.Store.CloseableResource, AutoCloseable {
  private static final System.Logger LOG = System.getLogger(SharedCluster.class.getName());

  private static final Duration LOCK_LIMIT = Duration.ofMinutes(15);
  private static final Duration REPAIR_LIMIT = Duration.ofMinutes(1);
  private static final Duration CLOSE_LIMIT = Duration.ofSeconds(5);

  private final String name;
  private final Object key;
  private final Supplier<? extends Deployment> launch;
  private final Runnable ended;
  private final Duration linger;
  private final ClusterLock lock;
  private @Nullable Deployment deployment;
  private @Nullable Admin admin;
  private @Nullable ClusterPage page;
  private @Nullable RuntimeException failure;
  private @Nullable Object run;
  private volatile boolean kept;
  private volatile boolean closed;
  private volatile boolean outlivesSession;

  /**
   * Creates an entry for a cluster without starting it.
   *
   * @param key a key that is equal for interchangeable clusters
   * @param ended an action that runs after the cluster has ended
   * @param linger how long the cluster stays up for shutdown hooks after its store is closed, if it
   *     ends with this process anyway
   * @param number a number that is unique in the session
   */
  public SharedCluster(
      String name,
      Object key,
      Supplier<? extends Deployment> launch,
      Runnable ended,
      Duration linger,
      long number) {
    this.name = name;
    this.key = key;
    this.ended = ended;
    this.launch = launch;
    this.linger = linger;
    this.lock = new ClusterLock(name, number, LOCK_LIMIT);
  }

  /**
   * Records that a test run uses the cluster. If the cluster failed in an earlier run, it is
   * started again: a rerun of failed tests is another run of the same session.
   */
  public synchronized void usedBy(Object current) {
    if (!current.equals(run)) {
      run = current;
      if (failure != null && !closed) {
        failure = null;
        endLost();
      }
    }
  }

  private void endLost() {
    Deployment lost = deployment;
    if (lost != null) {
      deployment = null;
      closeClients();
      try {
        end(lost);
      } catch (RuntimeException e) {
        LOG.log(System.Logger.Level.WARNING, name + ": the damaged cluster could not be ended", e);
      } finally {
        kept = false;
        ended.run();
      }
    }
  }

  /**
   * Returns the running cluster. The first call of a test run starts it; parallel calls wait for
   * the start, and fail if it failed.
   */
  public synchronized Deployment deployment() {
    if (closed) {
      throw new IllegalStateException(name + ": closed (expected: used by running tests only)");
    }
    if (failure != null) {
      throw failure;
    }
    Deployment running = deployment;
    if (running == null) {
      try {
        running = DelayedShutdown.takeUp(key).orElseGet(launch);
        deployment = running;
      } catch (RuntimeException e) {
        failure = e;
        throw e;
      }
    }
    return running;
  }

  /** Returns the admin client that the extension uses to create and delete topics. */
  public synchronized Admin admin() {
    Admin open = admin;
    if (open == null) {
      Map<String, Object> config = deployment().clientSettings();
      config.put("client.id", "slipway-junit5-" + name);
      open = KafkaClients.making(() -> Admin.create(config));
      admin = open;
    }
    return open;
  }

  /** Returns the web page of the cluster. The first call opens it. */
  public synchronized ClusterPage page() {
    if (page == null || page.isClosed()) {
      page = deployment().page();
      page.enableFaults();
    }
    return page;
  }

  ClusterLock lock() {
    return lock;
  }

  public boolean isClosed() {
    return closed;
  }

  /** Leaves the cluster running when its store is closed, unless it is damaged or kept. */
  public void outliveSession() {
    outlivesSession = true;
  }

  /** Keeps the cluster's files when the cluster ends. */
  public void keep() {
    kept = true;
  }

  /** Checks whether the cluster was started, has not failed and is not closed. */
  public synchronized boolean isUp() {
    return deployment != null && failure == null && !closed;
  }

  /** Checks whether a node is not running, or its network has a fault. */
  public boolean isDamaged() {
    return !damaged().isEmpty();
  }

  /** Returns a message with the nodes that are damaged. */
  public String damage() {
    return name + ": " + damaged();
  }

  private List<String> damaged() {
    return deployment().nodes().stream()
        .flatMap(
            node ->
                Stream.concat(
                    Stream.of(node.name() + " " + node.state())
                        .filter(text -> node.state() != ClusterNode.State.RUNNING),
                    network(node)
                        .filter(BrokerNetwork::hasFault)
                        .map(network -> node.name() + " has a network fault")
                        .stream()))
        .toList();
  }

  private Optional<BrokerNetwork> network(ClusterNode node) {
    try {
      return node.role() == NodeRole.BROKER
          ? Optional.of(deployment().network(node.id()))
          : Optional.empty();
    } catch (IllegalStateException noProxies) {
      return Optional.empty();
    }
  }

  /** Resumes and starts all nodes, and waits until the cluster passes its verification. */
  public void repair() {
    Deployment broken = deployment();
    try {
      broken.nodes().forEach(node -> network(node).ifPresent(BrokerNetwork::restore));
      broken.nodes().stream()
          .filter(node -> node.state() == ClusterNode.State.PAUSED)
          .forEach(ClusterNode::resume);
      start(
          broken.nodes().stream()
              .filter(node -> node.state() == ClusterNode.State.STOPPED)
              .toList());
      long end = System.nanoTime() + REPAIR_LIMIT.toNanos();
      VerificationReport report = broken.verify();
      while (!report.passed() && System.nanoTime() < end) {
        report = broken.verify();
      }
      report.orThrow();
    } catch (RuntimeException e) {
      synchronized (this) {
        failure =
            new IllegalStateException(
                name + ": damaged by an earlier test, and not repaired (expected: a working one)",
                e);
      }
      throw e;
    }
  }

  /**
   * Starts stopped nodes, one role after the other, with metadata nodes first. Nodes of the same
   * role start in parallel, because some work only together.
   */
  private static void start(List<? extends ClusterNode> stopped) {
    Map<NodeRole, List<ClusterNode>> kinds =
        stopped.stream()
            .collect(Collectors.groupingBy(ClusterNode::role, TreeMap::new, Collectors.toList()));
    for (List<ClusterNode> kind : kinds.values()) {
      List<CompletableFuture<Void>> starts =
          kind.stream()
              .map(
                  node ->
                      CompletableFuture.runAsync(
                          node::start, task -> new Thread(task, "slipway-start").start()))
              .toList();
      try {
        starts.forEach(CompletableFuture::join);
      } catch (CompletionException e) {
        throw e.getCause() instanceof RuntimeException cause ? cause : e;
      }
    }
  }

  @Override
  public synchronized void close() {
    if (closed) {
      return;
    }
    closed = true;
    closeClients();
    Deployment left = deployment;
    if (left == null || (outlivesSession && !kept && failure == null)) {
      return;
    }
    if (kept) {
      end(left);
      ended.run();
    } else if (left.endsWithProcess() && !linger.isZero()) {
      // A reused cluster is reset when it is closed. Later sessions find it as a reused cluster.
      boolean forOthers = failure == null && !left.isReused();
      DelayedShutdown.atMost(linger, forOthers ? key : this, left, () -> end(left));
    } else {
      try {
        end(left);
      } finally {
        ended.run();
      }
    }
  }

  private void closeClients() {
    if (page != null) {
      page.close();
    }
    if (admin != null) {
      admin.close(CLOSE_LIMIT);
      admin = null;
    }
  }

  private void end(Deployment left) {
    ClusterServers.close(left);
    if (kept) {
      LOG.log(
          System.Logger.Level.WARNING, "{0}: a test failed; kept {1}", name, left.closeAndKeep());
    } else if (left.isReused()) {
      left.close();
    } else {
      left.deleteWithVolumes();
    }
  }
}
