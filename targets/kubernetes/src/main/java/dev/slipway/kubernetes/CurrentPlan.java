package dev.slipway.kubernetes;

import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.problem.ProvisioningException;
import dev.slipway.kubernetes.internal.call.access.KubernetesAccess;
import dev.slipway.kubernetes.internal.call.observe.StateReader;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.call.state.ClusterState;
import dev.slipway.kubernetes.internal.engine.RetryLoop;
import dev.slipway.kubernetes.internal.engine.node.ServerPod;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Keeps the plan and the nodes of an open deployment equal to those that the cluster stores. */
final class CurrentPlan {
  private final TargetContext target;
  private final KubernetesAccess access;
  private List<Map<String, String>> documents = List.of();
  private List<ServerPod> nodes;
  private volatile boolean isClosed;

  CurrentPlan(TargetContext target, KubernetesAccess access) {
    this.target = target;
    this.access = access;
    this.nodes = ServerPod.of(target, access.plan());
  }

  /** Checks whether neither the deployment nor its client is closed. */
  boolean isOpen() {
    return !isClosed && !target.client().getHttpClient().isClosed();
  }

  /** Reads the plan with one request. A cluster that is deleted keeps its last one. */
  synchronized ClusterPlan refresh() {
    target.cluster().state(target.client()).ifPresent(this::accept);
    return access.plan();
  }

  /** Returns the plan for a deletion, which also works with a damaged state. */
  ClusterPlan refreshIfReadable() {
    try {
      return RetryLoop.of(target.begin(), this::refresh);
    } catch (ProvisioningException e) {
      if (e.isRetryable()) {
        throw e;
      }
      return access.plan();
    }
  }

  private void accept(ClusterState state) {
    List<Map<String, String>> read =
        List.of(state.object().getData(), state.object().getBinaryData());
    if (read.equals(documents)) {
      return;
    }
    ClusterPlan stored = new StateReader(target).plan(state);
    // The plan of a deployment has warnings, which aren't stored.
    if (!stored.spec().equals(access.plan().spec())
        || !stored.brokers().equals(access.plan().brokers())
        || !stored.quorum().equals(access.plan().quorum())) {
      access.updatePlan(stored);
    }
    // Existing nodes know the pods that they have stopped.
    if (!Set.copyOf(PodNames.nodes(stored))
        .equals(nodes.stream().map(ServerPod::name).collect(Collectors.toSet()))) {
      nodes = ServerPod.of(target, stored);
    }

    documents = read;
  }

  synchronized List<ServerPod> nodes() {
    return nodes;
  }

  void close() {
    isClosed = true;
  }
}
