package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.layout.NodeLayout;
import dev.slipway.core.internal.replica.PartitionReplicas;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.problem.KafkaRequestException;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Step.Kind;
import dev.slipway.kubernetes.internal.call.access.KubernetesAccess;
import dev.slipway.kubernetes.internal.call.changeset.ChangeItem;
import dev.slipway.kubernetes.internal.call.changeset.ChangeStep;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.call.session.RbacPermission;
import dev.slipway.kubernetes.internal.call.session.RequestExecutor;
import dev.slipway.kubernetes.internal.call.write.Acceptance;
import dev.slipway.kubernetes.internal.call.write.Effect;
import dev.slipway.kubernetes.internal.change.detail.ChangeReason;
import dev.slipway.kubernetes.internal.change.detail.ResourceRef;
import dev.slipway.kubernetes.internal.change.risk.RiskCode;
import dev.slipway.kubernetes.internal.step.apply.UnusedVolumes;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import dev.slipway.kubernetes.internal.step.listener.RetainedServicePorts;
import dev.slipway.kubernetes.internal.step.preflight.OldListenerCheck;
import dev.slipway.kubernetes.internal.step.preflight.RequiredPermissions;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Service;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Closes former listeners and ports, and deletes objects that the specification no longer has.
 * Clients may still use former addresses, so these stay for the configured time.
 */
final class RemoveObsoleteObjects implements DeploymentStep {
  @Override
  public Kind kind() {
    return Kind.REMOVE;
  }

  @Override
  public List<ChangeStep> changes(Difference difference) {
    return Stream.of(
            DeploymentSteps.step(Kind.DISCARD, "", removals(true, difference)),
            DeploymentSteps.step(Kind.REMOVE, "obsolete objects", removals(false, difference)))
        .flatMap(List::stream)
        .toList();
  }

  private static List<ChangeItem> removals(boolean ofVolumes, Difference difference) {
    return difference.leftovers().stream()
        .filter(object -> object instanceof PersistentVolumeClaim == ofVolumes)
        .map(object -> ChangeItem.of(Action.REMOVE, object, ChangeReason.OBSOLETE.of()))
        .toList();
  }

  @Override
  public Work inspect(ClusterInspection cluster) {
    return Work.of(changes(cluster.difference())).withRisk(Kind.DISCARD, RiskCode.DELETED_VOLUMES);
  }

  @Override
  public Set<RbacPermission> permissions(Difference difference) {
    return RequiredPermissions.toDelete(difference.leftovers());
  }

  @Override
  public void require(ClusterInspection cluster) {
    if (!cluster.context().target().options().transition().keepOld().isZero()) {
      cluster.deployed().ifPresent(deployed -> OldListenerCheck.run(deployed, cluster.plan()));
    }
  }

  @Override
  public boolean admits(Effect effect, Consent consent) {
    return effect instanceof Effect.Deletion deletion
        && Acceptance.holdsData(deletion.object())
        && consent
            .approved()
            .map(changes -> changes.has(Action.REMOVE, deletion.object()))
            .orElseGet(() ->
                consent.difference().leftovers().stream()
                    .map(ResourceRef::of)
                    .anyMatch(ResourceRef.of(deletion.object())::equals));
  }

  @Override
  public void run(Rollout rollout) {
    closeFormerAddresses(rollout);
    ApplyNetworkPolicies.finish(rollout);
    deleteObjects(rollout);
  }

  private static void closeFormerAddresses(Rollout rollout) {
    DeployContext context = rollout.context();
    Difference difference = rollout.difference();
    List<HasMetadata> services = difference.of(Kind.SERVICES);
    boolean formerPorts =
        !RetainedServicePorts.keptOpen(services, difference.observed()).equals(services);
    boolean formerServices = difference.leftovers().stream().anyMatch(Service.class::isInstance);
    if (rollout.hasFormerListeners() || formerPorts || formerServices) {
      context.listeners().keepOld();
    }
    if (formerPorts) {
      context.applier().apply(services);
    }
    if (rollout.hasFormerListeners()) {
      context.listeners().closeOld(rollout.access());
    }
  }

  /** Deletes the objects, except volumes that may contain partitions. */
  private static void deleteObjects(Rollout rollout) {
    DeployContext context = rollout.context();
    List<HasMetadata> obsolete = rollout.difference().leftovers();
    Set<HasMetadata> full = full(obsolete, rollout.access(), context.requests());
    for (HasMetadata object : obsolete) {
      if (full.contains(object)) {
        context
            .tracker()
            .report("prune", Ownership.named(object) + " is kept, since it may contain partitions");
        continue;
      }

      context.writer().delete(object);
      context.tracker().report("prune", Ownership.named(object) + " is deleted");
    }
  }

  /**
   * Returns the volumes among the leftovers that have to be kept: they have replicas of partitions,
   * or the brokers don't respond.
   */
  private static Set<HasMetadata> full(
      List<HasMetadata> leftovers, KubernetesAccess access, RequestExecutor requests) {
    Set<HasMetadata> full =
        leftovers.stream()
            .filter(PersistentVolumeClaim.class::isInstance)
            .collect(Collectors.toCollection(HashSet::new));
    if (!full.isEmpty()) {
      requests.run(() -> {
        try (ClusterAdmin admin = access.admin()) {
          // While a replica is being moved, the one from which it is copied may be the only
          // one.
          admin.place(List.of(), Duration.ZERO, left -> {});
          List<PartitionReplicas> partitions = admin.partitions();
          full.removeIf(claim ->
              UnusedVolumes.isEmpty(
                  claim, NodeLayout.of(access.plan().spec(), NodeRole.BROKER), partitions));
        } catch (KafkaRequestException brokersUnavailable) {
          // All volumes are kept.
        }
      });
    }
    return full;
  }
}
