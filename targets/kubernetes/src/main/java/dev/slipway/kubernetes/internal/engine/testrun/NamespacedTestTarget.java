package dev.slipway.kubernetes.internal.engine.testrun;

import dev.slipway.core.internal.layout.NodeStorage;
import dev.slipway.core.internal.listener.ListenerNeeds;
import dev.slipway.core.internal.log.Loggers;
import dev.slipway.core.internal.thread.DaemonThreads;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.target.Deployment;
import dev.slipway.core.target.Target;
import dev.slipway.core.target.TestRun;
import dev.slipway.core.target.TestTarget;
import dev.slipway.kubernetes.internal.call.session.ApiServerError;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;

/** Launches the clusters of a test run in a Kubernetes cluster, each in its own namespace. */
public final class NamespacedTestTarget implements TestTarget {
  private static final Logger LOG = Loggers.of(NamespacedTestTarget.class);
  private static final Duration HEARTBEAT_INTERVAL = Duration.ofMinutes(1);

  private final ScheduledExecutorService heartbeats =
      Executors.newSingleThreadScheduledExecutor(DaemonThreads.factory("slipway-test-heartbeat"));
  private final KubernetesClient client;
  private final Target<?> target;
  private final TestNamespaces namespaces;

  private NamespacedTestTarget(
      KubernetesClient client, Target<?> target, TestNamespaces namespaces) {
    this.client = client;
    this.target = target;
    this.namespaces = namespaces;
  }

  /** Removes what crashed runs have left, and returns a test target that closes the client. */
  public static TestTarget open(KubernetesClient client, Target<?> target, TestRun run) {
    return open(client, target, run, HEARTBEAT_INTERVAL);
  }

  static TestTarget open(
      KubernetesClient client, Target<?> target, TestRun run, Duration heartbeatInterval) {
    TestNamespaces namespaces = new TestNamespaces(client, run);
    namespaces.sweep();
    NamespacedTestTarget opened = new NamespacedTestTarget(client, target, namespaces);
    long millis = heartbeatInterval.toMillis();
    Future<?> unused =
        opened.heartbeats.scheduleWithFixedDelay(
            opened::heartbeat, millis, millis, TimeUnit.MILLISECONDS);
    return opened;
  }

  private void heartbeat() {
    try {
      namespaces.heartbeat();
    } catch (RuntimeException e) {
      if (!heartbeats.isShutdown()) {
        LOG.warn(
            "The namespaces of this test run can't be marked as used, so other runs delete them if this lasts for {} hours: {}",
            NamespaceUse.MAX_IDLE.toHours(),
            ApiServerError.message(e));
      }
    }
  }

  @Override
  public Deployment deploy(Request request) {
    ClusterSpec requested = NodeStorage.ephemeralByDefault(request.spec());
    if (request.reused() && ListenerNeeds.of(requested).namedPorts().isEmpty()) {
      return deployReused(namespaces.reused(requested));
    }
    ClusterSpec spec = namespaces.moved(requested);
    try {
      return target.deploy(spec);
    } catch (RuntimeException e) {
      namespaces.remove(spec);
      throw e;
    }
  }

  private Deployment deployReused(ClusterSpec reused) {
    // Refreshes the time of last use first, so that no other test run removes the namespace
    // meanwhile.
    namespaces.markUsed(reused);
    Deployment taken = target.deploy(reused);
    try {
      namespaces.markUsed(reused);
      return taken;
    } catch (RuntimeException e) {
      taken.close();
      throw e;
    }
  }

  @Override
  public void close() {
    heartbeats.shutdownNow();
    client.close();
  }
}
