package dev.slipway.kubernetes.internal.step;

import dev.slipway.kubernetes.change.Step.Kind;
import dev.slipway.kubernetes.internal.apply.VolumeExpansion;
import dev.slipway.kubernetes.internal.change.ChangeStep;
import dev.slipway.kubernetes.internal.difference.Difference;
import java.util.List;
import java.util.stream.Stream;

/** Requests more storage for existing volumes. */
final class ExpandVolumes implements DeploymentStep {
  @Override
  public Kind kind() {
    return Kind.VOLUMES;
  }

  @Override
  public List<ChangeStep> changes(Difference difference) {
    return Stream.of(
            DeploymentSteps.step(
                Kind.OBJECTS, "of volumes", difference.claimAnnotations().changes()),
            DeploymentSteps.step(Kind.VOLUMES, "", difference.volumeExpansion().changes()))
        .flatMap(List::stream)
        .toList();
  }

  @Override
  public void run(Rollout rollout) {
    rollout.difference().claimAnnotations().run(rollout.context().writer());
    VolumeExpansion expansion = rollout.difference().volumeExpansion();
    if (expansion.isNeeded()) {
      DeployContext context = rollout.context();
      expansion.run(context.writer(), context.applier(), context.tracker());
    }
  }
}
