package dev.slipway.kubernetes;

import dev.slipway.core.internal.log.Loggers;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.problem.InvalidPlanException;
import dev.slipway.kubernetes.internal.call.access.KubernetesAccess;
import dev.slipway.kubernetes.internal.call.observe.StateReader;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.call.state.ClusterState;
import dev.slipway.kubernetes.internal.step.planning.LastStage;
import java.util.Optional;
import org.slf4j.Logger;

/** Connects to a running cluster, from the specification and the plan that are stored in it. */
final class ClusterAttacher {
  private static final Logger LOG = Loggers.of(ClusterAttacher.class);

  private final TargetContext target;

  ClusterAttacher(TargetContext target) {
    this.target = target;
  }

  KubernetesDeployment attach() {
    return new KubernetesDeployment(target, openAccess(new StateReader(target).plan()));
  }

  /** Returns the stored specification. During a change in stages, it is that of the last stage. */
  ClusterSpec spec() {
    ClusterState state =
        target.cluster().state(target.client()).orElseThrow(target.cluster()::notFound);
    return LastStage.of(state, new StateReader(target).spec(state));
  }

  /**
   * Connects to a cluster that an earlier call has deployed, if it is still as that call left it.
   */
  Optional<KubernetesDeployment> attachIfCurrent(ClusterPlan deployed) {
    return target
        .cluster()
        .state(target.client())
        .filter(state ->
            !state.isUnfinished()
                && new StateReader(target).spec(state).equals(deployed.spec())
                && new ManagedStatusReader(target)
                    .read().nodes().stream().allMatch(ManagedClusterStatus.Node::ready))
        .map(state -> new KubernetesDeployment(target, openAccess(deployed)));
  }

  /**
   * Falls back to free ports: another open deployment of this cluster may hold the configured ones.
   */
  private KubernetesAccess openAccess(ClusterPlan plan) {
    KubernetesAccess access = new KubernetesAccess(target, plan);
    try {
      access.openNamedPorts();
    } catch (InvalidPlanException e) {
      LOG.warn(
          "{}the configured local ports are in use, so other ports are forwarded."
              + " Get the addresses from bootstrapServers(...). Cause: {}",
          target.cluster().prefix(),
          e.getMessage());
    }
    return access;
  }
}
