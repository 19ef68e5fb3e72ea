package dev.slipway.kubernetes.internal.engine.node;

import dev.slipway.core.facts.MachineFacts.State;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.core.target.ClusterNode;
import dev.slipway.kubernetes.internal.call.pods.PodLog;
import dev.slipway.kubernetes.internal.call.session.Failures;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The pod of a ZooKeeper server, KRaft controller or broker, which tests can stop and start to
 * check how their clients react. Every call reads the state from the API server. Calls on nodes of
 * the same workload run one after the other.
 *
 * <p>Permissions: starting a node while another one of its workload is stopped needs {@code create}
 * of pods. Everything else needs only the permissions of a deployment.
 */
public final class ServerPod implements ClusterNode {
  private static final int LINES = 20;

  private final TargetContext target;

  private final KubernetesClient client;
  private final StoppedPods stopped;
  private final String namespace;
  private final NodeRole role;
  private final String name;
  private final int id;

  private ServerPod(
      TargetContext target, StoppedPods stopped, WorkloadPlan workload, String name, int id) {
    this.target = target;

    this.client = target.client();
    this.stopped = stopped;
    this.namespace = workload.identity().namespace();
    this.role = workload.role();
    this.name = name;
    this.id = id;
  }

  /** Returns all nodes of a cluster, workload by workload. */
  public static List<ServerPod> of(TargetContext target, ClusterPlan plan) {
    return plan.workloads().stream()
        .flatMap(workload -> {
          StoppedPods stopped = new StoppedPods(target, plan, workload);
          return workload.nodes().stream()
              .map(node -> new ServerPod(target, stopped, workload, node.name(), node.id()));
        })
        .toList();
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public NodeRole role() {
    return role;
  }

  @Override
  public int id() {
    return id;
  }

  @Override
  public State state() {
    return Failures.translating(
        target.cluster(), () -> state(client.pods().inNamespace(namespace).withName(name).get()));
  }

  /** Returns the state of a node with this pod, or without one. */
  public static State state(@Nullable Pod pod) {
    return pod != null && StoppedPods.runs(pod) ? State.RUNNING : State.STOPPED;
  }

  /**
   * {@inheritDoc} Returns when the node serves, or when its process runs if too few nodes of its
   * workload are there to serve. Without volumes the node comes back without its data.
   */
  @Override
  public void start() {
    Failures.run(target.cluster(), () -> stopped.start(name, id));
  }

  @Override
  public void stop() {
    Failures.run(target.cluster(), () -> stopped.stop(name, null));
  }

  /**
   * {@inheritDoc} The pod is deleted with a grace period of zero. Its kubelet may still give the
   * server two seconds to stop.
   */
  @Override
  public void kill() {
    Failures.run(target.cluster(), () -> stopped.stop(name, 0L));
  }

  /**
   * Throws an exception, because Kubernetes can't pause pods.
   *
   * @throws IllegalStateException always
   */
  @Override
  public void pause() {
    throw new IllegalStateException(
        name
            + " can't be paused, since it is a pod. Only nodes of embedded clusters can be paused\n  fix: if the node has a volume or may lose its data, use stop() or kill()");
  }

  @Override
  public void resume() {}

  @Override
  public List<String> lastLogLines() {
    return Failures.translating(
        target.cluster(), () -> PodLog.tail(client, namespace, name, role, LINES));
  }

  @Override
  public String toString() {
    return name;
  }
}
