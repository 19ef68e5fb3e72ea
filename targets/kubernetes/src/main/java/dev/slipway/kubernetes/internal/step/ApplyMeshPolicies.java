package dev.slipway.kubernetes.internal.step;

import dev.slipway.kubernetes.change.Step.Kind;
import dev.slipway.kubernetes.internal.call.changeset.ChangeStep;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import java.util.List;

/** Applies the final policies of the mesh when every pod has moved, and checks the pods. */
final class ApplyMeshPolicies implements DeploymentStep {
  @Override
  public Kind kind() {
    return Kind.POLICIES;
  }

  @Override
  public List<ChangeStep> changes(Difference difference) {
    return DeploymentSteps.step(
        Kind.POLICIES,
        difference.mesh(),
        difference.of(Kind.POLICIES).stream().map(difference::item).toList());
  }

  @Override
  public void run(Rollout rollout) {
    if (rollout.difference().migratesMesh()) {
      rollout.mesh().applyFinalPolicies(rollout.difference().rendered());
    }
    rollout.mesh().check(rollout.difference().rendered());
  }

  @Override
  public void confirm(ClusterInspection cluster) {
    new MeshTransition(cluster.context()).check(cluster.difference().rendered());
  }
}
