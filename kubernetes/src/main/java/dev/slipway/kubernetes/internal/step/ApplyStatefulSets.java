package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.plan.QuorumPlan;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.change.Step.Kind;
import dev.slipway.kubernetes.internal.difference.Difference;
import dev.slipway.kubernetes.internal.planning.RenderedPlan;
import java.util.List;

/**
 * Applies the StatefulSets of ZooKeeper and Kafka together, since brokers wait for the quorum.
 * Returns when every pod serves or has to restart for a new configuration. Nodes that are to be
 * removed end here, except ZooKeeper servers.
 */
final class ApplyStatefulSets implements DeploymentStep {
  @Override
  public List<Step> changes(Difference difference) {
    return DeploymentSteps.objects(Kind.WORKLOADS, difference);
  }

  @Override
  public boolean hasWork(ClusterInspection cluster) {
    return cluster.plan().quorum() instanceof QuorumPlan.Kraft kraft && kraft.awaitsMembers();
  }

  @Override
  public void run(Rollout rollout) {
    DeployContext context = rollout.context();
    Difference difference = rollout.difference();
    rollout.access().updatePlan(rollout.plan());
    PodOperations pods = rollout.pods();
    // Kafka may have assigned partitions of new topics to these brokers since they were drained.
    rollout.decommission().drain();
    ControllerRemoval.of(difference)
        .removeMembers(rollout.access(), context.requests(), context.tracker());
    context
        .applier()
        .apply(ZooKeeperServerRemoval.of(difference).kept(difference.of(Kind.WORKLOADS)));
    rollout.decommission().awaitTermination(rollout.access(), pods.watch());
    context
        .tracker()
        .report(
            "apply", "changes applied: " + DeploymentSteps.changes(difference).changes().size());
    pods.readiness().servingOrRestartable(pods.outdated());
    if (rollout.plan().quorum() instanceof QuorumPlan.Kraft kraft && kraft.awaitsMembers()) {
      addControllers(kraft.voters().size(), rollout);
    }
  }

  /**
   * Makes new controllers members of the quorum. This happens before any restart, since the only
   * member may have no volume. The configuration lists all members first: a controller that starts
   * without data and with an incomplete list would begin a quorum of its own.
   */
  private static void addControllers(int members, Rollout rollout) {
    DeployContext context = rollout.context();
    rollout.requireLease();
    context.planner().setQuorumMembers(members);
    RenderedPlan next = context.planner().next().rendered();
    ApplyConfiguration.write(context.reader().read(next), context);
    context.tracker().report("controllers", "the quorum will have " + members + " members");
    ControllerRemoval.of(rollout.difference())
        .updateMembers(rollout.access(), context.requests(), context.tracker());
  }
}
