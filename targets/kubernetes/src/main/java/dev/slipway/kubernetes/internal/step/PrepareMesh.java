package dev.slipway.kubernetes.internal.step;

import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.internal.change.ChangeStep;
import dev.slipway.kubernetes.internal.difference.Difference;
import java.util.List;

/**
 * Changes the mesh's own configuration, if the options of the mesh request this. That affects all
 * applications in the mesh, so it follows every check that can refuse the deployment.
 */
final class PrepareMesh implements DeploymentStep {
  @Override
  public Step.Kind kind() {
    return Step.Kind.CROSS;
  }

  /** Returns no changes, since a mesh renderer doesn't describe them. */
  @Override
  public List<ChangeStep> changes(Difference difference) {
    return List.of();
  }

  @Override
  public void run(Rollout rollout) {
    rollout.mesh().prepare(rollout.difference().rendered());
  }
}
