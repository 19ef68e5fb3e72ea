package dev.slipway.kubernetes.internal.step.planning;

import dev.slipway.core.internal.layout.NodeStorage;
import dev.slipway.core.internal.migration.KraftMigration;
import dev.slipway.core.internal.quorum.Migrations;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.MigrationSpec.Phase;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.internal.call.changeset.ChangeItem;
import dev.slipway.kubernetes.internal.call.changeset.ChangeRisk;
import dev.slipway.kubernetes.internal.call.changeset.ChangeStep;
import dev.slipway.kubernetes.internal.change.detail.Cause;
import dev.slipway.kubernetes.internal.change.detail.ChangeReason;
import dev.slipway.kubernetes.internal.change.detail.ChangeSubject.Part;
import dev.slipway.kubernetes.internal.change.risk.RiskCode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Describes the phases of a migration to KRaft, or of its rollback. */
final class MigrationChanges {

  private MigrationChanges() {}

  /** Returns the stage that deploys a specification with a phase, or the result of a migration. */
  static Stage stage(ClusterSpec spec) {
    Optional<Phase> phase = Migrations.phaseOf(spec);
    return new Stage(
        any -> spec,
        of(spec),
        Map.of(),
        true,
        phase.map(MigrationChanges::restarts).orElse(Set.of()),
        phase.map(begun -> risks(begun, changes(begun, spec))).orElse(List.of()));
  }

  /** Returns the only stage of a migration that was interrupted after its finalization. */
  static Stage afterFinalization(KraftMigration migration) {
    return new Stage(
        any -> migration.result(),
        Stream.of(
                Stream.concat(
                        recordClusterId(migration.deployed()),
                        removeZooKeeper(migration.deployed()))
                    .toList())
            .filter(changes -> !changes.isEmpty())
            .map(changes -> new ChangeStep(Step.Kind.MIGRATE, Phase.FINALIZATION.name(), changes))
            .toList(),
        Map.of(),
        true,
        Set.of(),
        List.of());
  }

  private static Set<NodeRole> restarts(Phase phase) {
    return switch (phase) {
      case CONTROLLERS -> Set.of();
      case FINALIZATION -> Set.of(NodeRole.CONTROLLER);
      case DUAL_WRITE, KRAFT_BROKERS, BROKER_ROLLBACK, CONTROLLER_REMOVAL ->
          Set.of(NodeRole.BROKER);
    };
  }

  private static List<ChangeRisk> risks(Phase phase, List<ChangeItem> changes) {
    return switch (phase) {
      case FINALIZATION -> List.of(ChangeRisk.ofChanges(RiskCode.FINALIZED_MIGRATION, changes));
      case CONTROLLER_REMOVAL ->
          List.of(ChangeRisk.ofChanges(RiskCode.DELETED_CONTROLLER_VOLUMES, changes));
      case CONTROLLERS, DUAL_WRITE, KRAFT_BROKERS, BROKER_ROLLBACK -> List.of();
    };
  }

  /** Returns the step of the phase of a specification; empty if it has none. */
  static List<ChangeStep> of(ClusterSpec stage) {
    return Migrations.phaseOf(stage).stream()
        .map(phase -> new ChangeStep(Step.Kind.MIGRATE, phase.name(), changes(phase, stage)))
        .toList();
  }

  private static List<ChangeItem> changes(Phase phase, ClusterSpec stage) {
    return switch (phase) {
      case CONTROLLERS ->
          List.of(
              ChangeItem.of(
                  Action.CREATE,
                  Part.NEW_CONTROLLERS,
                  ChangeReason.CONTROLLERS_WAIT.of(),
                  ChangeReason.REVERSIBLE.of()));
      case DUAL_WRITE ->
          restartBrokers(ChangeReason.METADATA_COPIED.of(), ChangeReason.REVERSIBLE.of());
      case KRAFT_BROKERS ->
          restartBrokers(ChangeReason.KRAFT_MODE.of(), ChangeReason.REVERSIBLE.of());
      case FINALIZATION ->
          Stream.of(
                  Stream.of(
                      ChangeItem.of(
                          Action.RESTART, Part.CONTROLLERS, ChangeReason.MIGRATION_FINALIZED.of())),
                  recordClusterId(stage),
                  removeZooKeeper(stage))
              .flatMap(changes -> changes)
              .toList();
      case BROKER_ROLLBACK -> restartBrokers(ChangeReason.ZOOKEEPER_MODE.of());
      case CONTROLLER_REMOVAL ->
          List.of(
              ChangeItem.of(
                  Action.REMOVE,
                  Part.CONTROLLERS_AND_VOLUMES,
                  ChangeReason.CONTROLLERS_UNUSED.of()),
              ChangeItem.of(
                  Action.RESTART, Part.MIGRATING_BROKERS, ChangeReason.FORMER_SETTINGS.of()));
    };
  }

  /** Returns the change of the claims of brokers; empty if they have no volumes. */
  private static Stream<ChangeItem> recordClusterId(ClusterSpec spec) {
    return NodeStorage.of(spec.kafka()) instanceof StorageSpec.Persistent
        ? Stream.of(
            ChangeItem.of(Action.PATCH, Part.BROKER_CLAIMS, ChangeReason.CLUSTER_ID_RECORDED.of()))
        : Stream.empty();
  }

  /** Returns the removal of ZooKeeper; empty if Slipway doesn't run it. */
  private static Stream<ChangeItem> removeZooKeeper(ClusterSpec spec) {
    return ZooKeeperResizer.number(spec).stream()
        .map(servers ->
            ChangeItem.of(Action.REMOVE, Part.ZOOKEEPER, ChangeReason.ZOOKEEPER_UNUSED.of()));
  }

  private static List<ChangeItem> restartBrokers(Cause... causes) {
    return List.of(ChangeItem.of(Action.RESTART, Part.BROKERS, causes));
  }
}
