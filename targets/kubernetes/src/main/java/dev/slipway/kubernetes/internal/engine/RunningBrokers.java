package dev.slipway.kubernetes.internal.engine;

import dev.slipway.core.internal.advice.Operation;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.kubernetes.internal.call.pods.PodHealth;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.call.session.PagedList;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import java.util.List;

/** The check with which a preview fails at once, instead of waiting for brokers that don't run. */
final class RunningBrokers {

  private RunningBrokers() {}

  static void requireAny(TargetContext target, ClusterPlan plan) {
    List<String> brokers = PodNames.nodes(plan, NodeRole.BROKER);
    if (PagedList.of(
            target
                .client()
                .pods()
                .inNamespace(PodNames.namespace(plan, NodeRole.BROKER))
                .withLabels(Ownership.selector(plan.name())))
        .stream()
        .noneMatch(pod -> brokers.contains(pod.getMetadata().getName()) && PodHealth.runs(pod))) {
      throw new NotReadyException(
          FailureCode.NODES_NOT_READY,
          target.cluster().prefix()
              + "no broker runs; nothing was changed\n  fix: start the brokers first. "
              + Operation.DEPLOY
              + " with the stored specification creates missing pods, and names why others don't start",
          List.of());
    }
  }
}
