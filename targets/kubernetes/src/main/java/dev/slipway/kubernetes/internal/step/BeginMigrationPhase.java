package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.internal.layout.NodeLayout;
import dev.slipway.core.internal.migration.KraftMigration;
import dev.slipway.core.internal.progress.MigrationProgress;
import dev.slipway.core.internal.quorum.Migrations;
import dev.slipway.core.internal.write.KafkaWrite;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.MigrationSpec.Phase;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.internal.call.observe.StateReader;
import dev.slipway.kubernetes.internal.call.session.ClusterClaims;
import dev.slipway.kubernetes.internal.call.session.ClusterRef;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.call.session.RbacPermission;
import dev.slipway.kubernetes.internal.call.session.StateStore;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.call.write.Acceptance;
import dev.slipway.kubernetes.internal.call.write.Effect;
import dev.slipway.kubernetes.internal.change.risk.RiskCode;
import dev.slipway.kubernetes.internal.render.OwnerObject;
import dev.slipway.kubernetes.internal.render.label.InternalLabels;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Stores the phase of a migration to KRaft before any node gets its files. Removes the controllers
 * in a rollback, and ZooKeeper after the finalization.
 */
final class BeginMigrationPhase implements DeploymentStep {

  @Override
  public Step.Kind kind() {
    return Step.Kind.MIGRATE;
  }

  @Override
  public Set<RbacPermission> permissions(Difference difference) {
    ClusterPlan plan = difference.rendered().plan();
    return Stream.of("get", "patch", "delete")
        .filter(verb -> plan.spec().migration().isPresent())
        .map(verb ->
            new RbacPermission(
                verb, "", "persistentvolumeclaims", PodNames.namespace(plan, NodeRole.BROKER)))
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  /** Admits the changes of znodes, and the deletion of the controllers' volumes in a rollback. */
  @Override
  public boolean admits(Effect effect, Consent consent) {
    ClusterSpec spec = consent.spec();
    if (effect instanceof Effect.Deletion deletion) {
      return ClusterClaims.isOfControllers(spec, deletion.object())
          && consent
              .approved()
              .map(changes -> changes.hasAny(RiskCode.DELETED_CONTROLLER_VOLUMES))
              .orElse(Migrations.phaseOf(spec).equals(Optional.of(Phase.CONTROLLER_REMOVAL)));
    }
    return Acceptance.of(KafkaWrite.Kind.ZNODES).covers(effect)
        && consent
            .approved()
            .map(changes -> changes.has(Step.Kind.MIGRATE))
            .orElse(spec.migration().isPresent());
  }

  @Override
  public void run(Rollout rollout) {
    DeployContext context = rollout.context();
    ClusterPlan plan = rollout.plan();
    Optional<Phase> phase = Migrations.phaseOf(plan.spec());
    if (phase.isEmpty()
        && rollout
            .difference()
            .observed()
            .spec(plan.name(), context.target().providers())
            .flatMap(ClusterSpec::migration)
            .isEmpty()) {
      return;
    }
    ClusterSpec stored =
        new StateReader(context.target())
            .spec(new ClusterRef(plan.name(), plan.spec().namespaces().kafka()))
            .filter(now ->
                KraftMigration.mayFollow(now, plan.spec())
                    || (context.planner().skipsBrokerRollback()
                        && KraftMigration.skipsBrokerRollback(now, plan.spec())))
            .orElseThrow(() ->
                new ApplyException(
                    FailureCode.CONCURRENT_CHANGE,
                    "Cluster '"
                        + plan.name()
                        + "': another deployment has changed the phase of the migration to KRaft\n  fix: deploy again"));
    QuorumRemoval removal = new QuorumRemoval(context, stored);
    if (phase.isPresent()) {
      StateStore annotations = context.target().state();
      new RollbackPreparation(context, stored, annotations).prepare(phase.get(), rollout.desired());

      context
          .applier()
          .apply(
              rollout.difference().of(Step.Kind.OBJECTS).stream()
                  .filter(object ->
                      object.getMetadata().getName().equals(OwnerObject.name(plan.name())))
                  .toList());
      context
          .tracker()
          .report(
              "migration",
              "KRaft migration phase "
                  + phase.get()
                  + " begins "
                  + MigrationProgress.of(phase.get()));
      if (phase.get() == Phase.CONTROLLER_REMOVAL) {
        removal.stopControllers();
        rollout.access().nodes().stores(plan, context.tracker().left(), false).returnToZooKeeper();
        if (!annotations.read(StateField.STORES_DIFFERED)) {
          removal.deleteVolumesOfControllers();
        }
      }
    } else if (plan.clusterId().isPresent()) {
      context.target().state().write(StateField.MIGRATED, true);
      annotateClaims(rollout, plan.clusterId().get());
      removal.removeZooKeeper();
    }
  }

  /**
   * Adds the cluster id to the claims of the brokers. It identifies their data if they outlive the
   * cluster.
   */
  private static void annotateClaims(Rollout rollout, String clusterId) {
    Map<String, ?> patch =
        Map.of("metadata", Map.of("annotations", Map.of(InternalLabels.CLUSTER_ID, clusterId)));
    rollout
        .difference()
        .observed()
        .all(PersistentVolumeClaim.class)
        .filter(claim ->
            NodeLayout.of(rollout.plan().spec(), NodeRole.BROKER)
                .isIn(claim.getMetadata().getLabels()))
        .forEach(claim -> rollout.context().writer().merge(claim, patch));
  }
}
