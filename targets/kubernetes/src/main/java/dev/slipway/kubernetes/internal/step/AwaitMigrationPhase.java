package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.internal.quorum.Migrations;
import dev.slipway.core.migration.MetadataInventory;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.internal.call.changeset.NotCompared;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;

/**
 * Waits until a phase of a migration to KRaft is complete: the metadata is as expected, and the
 * partitions are in sync.
 */
final class AwaitMigrationPhase implements DeploymentStep {

  @Override
  public Step.Kind kind() {
    return Step.Kind.MIGRATE;
  }

  @Override
  public Work inspect(ClusterInspection cluster) {
    if (cluster.running().flatMap(running -> running.spec().migration()).isPresent()) {
      cluster.skip(NotCompared.Kind.STORES, NotCompared.Obstacle.DURING_MIGRATION);
    }
    return Work.NONE;
  }

  @Override
  public void run(Rollout rollout) {
    ClusterPlan plan = rollout.plan();
    ProgressTracker tracker = rollout.context().tracker();
    Migrations.phaseOf(plan.spec())
        .ifPresent(phase -> {
          if (plan.usesKraft(NodeRole.BROKER)) {
            // A controller that has lost its volume joins the quorum again.
            ControllerRemoval.of(rollout.difference())
                .updateMembers(rollout.access(), rollout.context().requests(), tracker);
          }
          MetadataInventory metadata =
              rollout
                  .access()
                  .nodes()
                  .stores(
                      plan,
                      tracker.left(),
                      rollout.context().target().options().transition().discardsDifferences())
                  .awaitPhase();

          tracker.report(
              "migration", "KRaft migration phase " + phase + " is complete: " + metadata);
        });
  }
}
