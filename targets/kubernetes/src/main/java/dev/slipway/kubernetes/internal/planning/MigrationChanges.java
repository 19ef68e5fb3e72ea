package dev.slipway.kubernetes.internal.planning;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.MigrationSpec;
import dev.slipway.core.model.MigrationSpec.Phase;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Changes.Change;
import dev.slipway.kubernetes.change.Step;
import java.util.List;
import java.util.stream.Stream;

/** Describes the phases of a migration to KRaft, or of its rollback. */
final class MigrationChanges {
  private static final String REVERSIBLE = "; a rollback is possible";

  private MigrationChanges() {}

  /** Returns the step of the phase of a specification; empty if it has none. */
  static List<Step> of(ClusterSpec stage) {
    return MigrationSpec.phaseOf(stage).stream()
        .map(phase -> new Step(Step.Kind.MIGRATE, phase.name(), changes(phase, stage)))
        .toList();
  }

  private static List<Change> changes(Phase phase, ClusterSpec stage) {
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
                  ZooKeeperResizer.number(stage).stream()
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
