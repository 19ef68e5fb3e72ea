package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Step.Kind;
import dev.slipway.kubernetes.internal.change.ChangeItem;
import dev.slipway.kubernetes.internal.change.ChangeStep;
import dev.slipway.kubernetes.internal.detail.ChangeReason;
import dev.slipway.kubernetes.internal.detail.ChangeSubject;
import dev.slipway.kubernetes.internal.difference.Difference;
import dev.slipway.kubernetes.internal.difference.Scaling;
import dev.slipway.kubernetes.internal.session.DeploymentAnnotations.AnnotationKey;
import java.util.List;

/** Moves the partitions of brokers that are to be removed to the remaining brokers. */
final class DrainBrokers implements DeploymentStep {
  @Override
  public Kind kind() {
    return Kind.DRAIN;
  }

  @Override
  public List<ChangeStep> changes(Difference difference) {
    Scaling scaling = difference.scaling();
    return DeploymentSteps.step(
        Kind.DRAIN,
        "brokers",
        scaling.leaving().stream()
            .map(
                broker ->
                    ChangeItem.of(
                        Action.REMOVE,
                        ChangeSubject.node(
                            difference.rendered().plan(), NodeRole.BROKER, scaling.pod(broker)),
                        ChangeReason.DRAINED.of()))
            .toList());
  }

  @Override
  public boolean hasWork(ClusterInspection cluster) {
    return cluster.annotation(AnnotationKey.LEAVING).stream()
        .map(Integer::valueOf)
        .anyMatch(cluster.difference().scaling()::isRemoved);
  }

  @Override
  public void run(Rollout rollout) {
    if (!rollout.difference().scaling().leaving().isEmpty()) {
      // A drain can take hours.
      EarlyUpdate.run(rollout);
    }
    rollout.decommission().drain();
  }
}
