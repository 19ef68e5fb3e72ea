package dev.slipway.kubernetes.internal.planning;

import dev.slipway.core.migration.KraftMigration;
import dev.slipway.core.model.MigrationSpec;
import dev.slipway.core.model.MigrationSpec.Phase;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Changes.Change;
import dev.slipway.kubernetes.change.Step;
import java.util.List;
import java.util.stream.Stream;

/** Describes the phases of a migration to KRaft, or of its rollback. */
public final class MigrationChanges {
  private static final String REVERSIBLE = "; a rollback is possible";

  private MigrationChanges() {}

  /**
   * Adds a step for each phase to the changes of the first one. A cluster that stays in its phase
   * has none.
   */
  public static Changes inPhases(Changes first, DesiredState stage) {
    if (stage.isLast() && first.isEmpty()) {
      return first;
    }
    return new Changes(
        Stream.concat(
                first.steps().stream(),
                new KraftMigration(stage.plan().spec(), stage.goal(), false)
                    .stages().stream()
                        .flatMap(spec -> MigrationSpec.phaseOf(spec).stream())
                        .map(
                            phase ->
                                new Step(
                                    Step.Kind.MIGRATE, phase.name(), changes(phase, stage.plan()))))
            .toList());
  }

  private static List<Change> changes(Phase phase, ClusterPlan plan) {
    return switch (phase) {
      case CONTROLLERS ->
          List.of(
              new Change(
                  Action.CREATE,
                  "controllers",
                  "they wait for the brokers, and no node restarts" + REVERSIBLE));
      case DUAL_WRITE ->
          List.of(restartBrokers("the controllers then copy the metadata" + REVERSIBLE));
      case KRAFT_BROKERS -> List.of(restartBrokers("they run in KRaft mode" + REVERSIBLE));
      case FINALIZATION ->
          Stream.concat(
                  Stream.of(
                      new Change(
                          Action.RESTART,
                          "all controllers",
                          "they stop writing to ZooKeeper; no rollback is possible from here on")),
                  plan.workload(NodeRole.ZOOKEEPER).stream()
                      .map(
                          servers ->
                              new Change(
                                  Action.REMOVE,
                                  "ZooKeeper",
                                  "Kafka no longer uses it; its volumes are kept")))
              .toList();
      case BROKER_ROLLBACK -> List.of(restartBrokers("they use ZooKeeper again"));
      case CONTROLLER_REMOVAL ->
          List.of(
              new Change(
                  Action.REMOVE,
                  "controllers and their volumes",
                  "ZooKeeper has the metadata; the volumes stay if it has differed"),
              new Change(
                  Action.RESTART,
                  "brokers with settings of the migration",
                  "they get their former ones"));
    };
  }

  private static Change restartBrokers(String why) {
    return new Change(Action.RESTART, "all brokers", why);
  }
}
