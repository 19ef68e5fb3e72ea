package dev.slipway.kubernetes.internal.step;

import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.internal.call.changeset.ChangeStep;
import dev.slipway.kubernetes.internal.change.detail.ChangeSubject;
import dev.slipway.kubernetes.internal.step.apply.MetadataPatches;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import java.util.List;

/**
 * Changes the cluster's labels and annotations on existing pods and claims, also while a node is
 * down.
 */
final class UpdateLabels implements DeploymentStep {
  @Override
  public Step.Kind kind() {
    return Step.Kind.LABELS;
  }

  @Override
  public List<ChangeStep> changes(Difference difference) {
    return DeploymentSteps.step(Step.Kind.LABELS, "", difference.metadata().changes());
  }

  @Override
  public List<Refusal> refusals(ClusterInspection cluster) {
    DeployContext context = cluster.context();
    return Refusal.of(
        ChangeSubject.Part.LABELS,
        () -> cluster.difference().metadata().dryRun(context.writer(), context.requests()));
  }

  @Override
  public void run(Rollout rollout) {
    DeployContext context = rollout.context();
    MetadataPatches patches = rollout.difference().metadata();
    patches
        .denied()
        .forEach(permission ->
            context
                .tracker()
                .warn(
                    "labels",
                    "the cluster's labels and annotations can't be set in place, since the account may not "
                        + permission));
    patches.run(context.writer(), context.requests());
  }
}
