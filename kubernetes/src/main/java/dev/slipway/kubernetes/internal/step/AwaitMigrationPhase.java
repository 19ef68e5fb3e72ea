package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.migration.MetadataInventory;
import dev.slipway.core.migration.MetadataStores;
import dev.slipway.core.model.MigrationSpec;
import dev.slipway.core.plan.BrokerPlan;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.probe.ClusterAdmin;
import dev.slipway.core.probe.TimeLimit;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.internal.difference.Difference;
import dev.slipway.kubernetes.internal.session.ProgressTracker;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Waits until a phase of a migration to KRaft is complete: the metadata is as expected, and the
 * partitions are in sync.
 */
public final class AwaitMigrationPhase implements DeploymentStep {

  /** Returns no changes, since this step only reads. */
  @Override
  public List<Step> changes(Difference difference) {
    return List.of();
  }

  @Override
  public void run(Rollout rollout) {
    ClusterPlan plan = rollout.plan();
    ProgressTracker tracker = rollout.context().tracker();
    MigrationSpec.phaseOf(plan.spec())
        .ifPresent(
            phase -> {
              MetadataInventory metadata =
                  new MetadataStores(plan, rollout.access(), TimeLimit.in(tracker.left()))
                      .awaitPhase();
              if (phase == MigrationSpec.Phase.KRAFT_BROKERS) {
                rollout.context().requests().run(() -> awaitReplicas(rollout, tracker));
              }
              tracker.report("migration", "phase " + phase + " is complete: " + metadata);
            });
  }

  private static void awaitReplicas(Rollout rollout, ProgressTracker tracker) {
    try (ClusterAdmin admin = rollout.access().admin()) {
      for (BrokerPlan broker : rollout.plan().brokers()) {
        for (Optional<String> reason = admin.whyNotRestart(broker.id());
            reason.isPresent();
            reason = admin.whyNotRestart(broker.id())) {
          if (!tracker.sleep(Duration.ofMillis(500))) {
            throw new NotReadyException(
                "Cluster '"
                    + rollout.plan().name()
                    + "': the migration isn't finalized, since without "
                    + broker.name()
                    + " "
                    + reason.get()
                    + "\n  fix: deploy again to continue, or deploy the specification with ZooKeeper to roll back",
                List.of());
          }
        }
      }
    }
  }
}
