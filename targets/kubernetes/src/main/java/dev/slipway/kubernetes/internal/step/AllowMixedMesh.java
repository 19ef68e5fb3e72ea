package dev.slipway.kubernetes.internal.step;

import dev.slipway.kubernetes.change.Step.Kind;
import dev.slipway.kubernetes.internal.call.changeset.ChangeStep;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import java.util.List;

/**
 * Allows connections between pods inside and outside the mesh while pods move into it or out of it.
 */
final class AllowMixedMesh implements DeploymentStep {
  @Override
  public Kind kind() {
    return Kind.CROSS;
  }

  @Override
  public List<ChangeStep> changes(Difference difference) {
    return difference.migratesMesh()
        ? List.of(new ChangeStep(Kind.CROSS, difference.mesh(), List.of()))
        : List.of();
  }

  @Override
  public void run(Rollout rollout) {
    if (rollout.difference().migratesMesh()) {
      rollout.mesh().allowBothSides(rollout.difference());
    }
  }
}
