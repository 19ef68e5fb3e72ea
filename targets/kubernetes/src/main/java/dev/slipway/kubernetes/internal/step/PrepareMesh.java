package dev.slipway.kubernetes.internal.step;

import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.internal.change.detail.ChangeSubject;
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

  @Override
  public List<Refusal> refusals(ClusterInspection cluster) {
    DeployContext context = cluster.context();
    return Refusal.of(
        ChangeSubject.Part.MESH,
        () ->
            context
                .planner()
                .mesh(cluster.difference().rendered())
                .beforePrepare(context.client())
                .orThrow());
  }

  @Override
  public void run(Rollout rollout) {
    rollout.mesh().prepare(rollout.difference().rendered());
  }
}
