package dev.slipway.strimzi.internal.deploying;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.QuorumPlan;
import dev.slipway.core.plan.WorkloadPlan;
import java.util.List;

/** Makes changed copies of plans. */
public final class Plans {
  private Plans() {}

  public static ClusterPlan withSpec(ClusterPlan plan, ClusterSpec spec) {
    return copy(plan, spec, plan.workloads(), plan.quorum(), plan.listeners());
  }

  /** Returns the plan with these listeners, and without the nodes that admit no clients. */
  static ClusterPlan withoutQuorum(ClusterPlan plan, List<ListenerPlan> listeners) {
    return copy(
        plan,
        plan.spec(),
        List.of(),
        new QuorumPlan.Kraft(List.of(), List.of(), plan.clusterId(), List.of()),
        listeners);
  }

  private static ClusterPlan copy(
      ClusterPlan plan,
      ClusterSpec spec,
      List<WorkloadPlan> workloads,
      QuorumPlan quorum,
      List<ListenerPlan> listeners) {
    return new ClusterPlan(
        spec,
        plan.target(),
        workloads,
        quorum,
        plan.brokers(),
        listeners,
        plan.entrances(),
        plan.topics(),
        plan.traffic(),
        plan.monitoring(),
        plan.mesh(),
        plan.notes(),
        plan.warnings());
  }
}
