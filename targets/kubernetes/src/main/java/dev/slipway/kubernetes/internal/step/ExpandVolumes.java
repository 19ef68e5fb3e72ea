package dev.slipway.kubernetes.internal.step;

import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Step.Kind;
import dev.slipway.kubernetes.internal.call.changeset.ChangeStep;
import dev.slipway.kubernetes.internal.call.session.ClusterClaims;
import dev.slipway.kubernetes.internal.call.session.RbacPermission;
import dev.slipway.kubernetes.internal.call.write.Effect;
import dev.slipway.kubernetes.internal.change.detail.ChangeSubject;
import dev.slipway.kubernetes.internal.change.risk.RiskCode;
import dev.slipway.kubernetes.internal.step.apply.VolumeExpansion;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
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
  public Work inspect(ClusterInspection cluster) {
    return Work.of(changes(cluster.difference())).withRisk(Kind.VOLUMES, RiskCode.EXPANDED_VOLUMES);
  }

  @Override
  public Set<RbacPermission> permissions(Difference difference) {
    Set<RbacPermission> permissions =
        new LinkedHashSet<>(difference.volumeExpansion().permissions());
    permissions.addAll(difference.claimAnnotations().permissions());
    return permissions;
  }

  @Override
  public List<Refusal> refusals(ClusterInspection cluster) {
    return Refusal.of(
        ChangeSubject.Part.VOLUMES,
        () ->
            cluster
                .difference()
                .volumeExpansion()
                .dryRun(cluster.plan().name(), cluster.context().writer()));
  }

  @Override
  public boolean admits(Effect effect, Consent consent) {
    return effect instanceof Effect.Expansion expansion
        && consent
            .approved()
            .map(changes ->
                changes.hasAny(RiskCode.EXPANDED_VOLUMES)
                    && changes.has(Action.PATCH, expansion.claim()))
            .orElseGet(() ->
                ClusterClaims.isOfNodes(consent.spec(), (PersistentVolumeClaim) expansion.claim()));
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
