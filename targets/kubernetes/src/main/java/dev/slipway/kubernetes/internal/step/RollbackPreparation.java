package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.internal.quorum.Migrations;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.MigrationSpec.Phase;
import dev.slipway.core.planning.Planner;
import dev.slipway.kubernetes.internal.call.access.KubernetesAccess;
import dev.slipway.kubernetes.internal.call.session.NodeRequests;
import dev.slipway.kubernetes.internal.call.session.StateStore;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.step.planning.DesiredState;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Compares ZooKeeper with the controllers before each phase of a rollback, and records what the
 * later steps have to know.
 *
 * @param stored the specification with the phase that was begun last
 */
record RollbackPreparation(DeployContext context, ClusterSpec stored, StateStore annotations) {
  /**
   * The time after which controllers that can't be read are given up, if the user has chosen so.
   */
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  void prepare(Phase next, DesiredState desired) {
    if (Migrations.controllersOf(stored).isEmpty()) {
      if (next == Phase.CONTROLLERS) {
        annotations.write(StateField.STORES_DIFFERED, false);
      }
      return;
    }
    if (next == Phase.BROKER_ROLLBACK && Migrations.controllersOf(desired.goal()).isEmpty()) {
      withStores(stores -> {
        stores.awaitRollback();
        return true;
      });
    } else if (next == Phase.CONTROLLER_REMOVAL) {
      Optional<String> differences = withStores(NodeRequests.Stores::copyToZooKeeper);
      if (differences.isPresent()) {
        annotations.write(StateField.STORES_DIFFERED, true);
        context
            .tracker()
            .report(
                "migration",
                "the metadata in ZooKeeper differed from the controllers' metadata, so the controllers' volumes are kept"
                    + differences.get());
      }
      annotations.write(StateField.WITHOUT_CONTROLLERS, context.planner().skipsBrokerRollback());
    }
  }

  private <T> T withStores(Function<NodeRequests.Stores, T> work) {
    boolean discards = context.target().options().transition().discardsDifferences();
    Duration left = context.tracker().left();
    try (KubernetesAccess both =
        new KubernetesAccess(
            context.target(), Planner.adopt(stored, context.planner().facts(stored)))) {
      return work.apply(
          both.nodes()
              .stores(
                  both.plan(),
                  discards ? Collections.min(List.of(TIMEOUT, left.dividedBy(2))) : left,
                  discards));
    }
  }
}
