package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.internal.layout.NodeLayout;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.internal.difference.Difference;
import dev.slipway.kubernetes.internal.observe.DeployedSpec;
import dev.slipway.kubernetes.internal.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.pods.PodHealth;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;

/**
 * Sets the ACLs of a secured cluster early if only some of its brokers are ready. {@link
 * UpdateSecurity} waits for all of them, so no permission could be withdrawn until they are
 * repaired.
 */
final class UpdatePermissions implements DeploymentStep {
  /** Returns no changes, since {@link UpdateSecurity} describes them. */
  @Override
  public List<Step> changes(Difference difference) {
    return List.of();
  }

  @Override
  public void run(Rollout rollout) {
    DeployContext context = rollout.context();
    rollout
        .security()
        .filter(security -> isDegraded(rollout))
        .ifPresent(
            security -> context.requests().run(() -> security.updatePermissions(rollout.access())));
  }

  private static boolean isDegraded(Rollout rollout) {
    ExistingObjects observed = rollout.difference().observed();
    int deployed =
        DeployedSpec.of(rollout.plan().name(), observed, rollout.context().target().providers())
            .filter(
                spec ->
                    spec.security().filter(security -> security.migrationStage() == 0).isPresent())
            .map(spec -> spec.kafka().brokers())
            .orElse(0);
    long ready =
        observed
            .all(Pod.class)
            .filter(PodHealth::isReady)
            .filter(
                pod ->
                    NodeLayout.of(rollout.plan().spec(), NodeRole.BROKER)
                        .isIn(pod.getMetadata().getLabels()))
            .count();
    return ready > 0 && ready < deployed;
  }
}
