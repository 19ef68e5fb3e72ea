package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import dev.slipway.kubernetes.internal.step.setting.KeptVolumes;
import dev.slipway.kubernetes.internal.step.setting.TopicProtection;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.util.Optional;

/** Gives topics their own values before any file or dynamic setting changes a default. */
final class ProtectTopics implements DeploymentStep {
  @Override
  public Step.Kind kind() {
    return Step.Kind.SETTINGS;
  }

  /** Refuses defaults from which topics can't be protected, since the cluster doesn't serve. */
  @Override
  public void require(ClusterInspection cluster) {
    Difference difference = cluster.difference();
    TopicProtection protection = difference.topicProtection();
    if (cluster.context().target().options().transition().takesOver() || !protection.isNeeded()) {
      return;
    }
    Optional<ClusterPlan> deployed = cluster.deployed();
    ClusterPlan running = deployed.orElse(cluster.plan());
    if (Difference.serves(running, difference::isReady)
        && !LostQuorum.awaits(cluster.plan(), running, cluster.context().target())) {
      return;
    }
    if (deployed.isPresent()
        && difference.observed().all(PersistentVolumeClaim.class).findAny().isPresent()) {
      protection.requireSafeStart(
          deployed.get().spec(), cluster.recorded(StateField.TOPIC_SETTINGS));
    } else {
      KeptVolumes.read(difference.observed()).ifPresent(protection::requireSafeStart);
    }
  }

  @Override
  public void run(Rollout rollout) {
    TopicProtection protection = rollout.difference().topicProtection();
    DeployContext context = rollout.context();
    if (protection.isNeeded() && rollout.hasLostQuorum()) {
      // The quorum can have had a leader when the preconditions were checked.
      protection.requireSafeStart(
          rollout.deployedSpec().orElseThrow(),
          rollout.annotations().read(StateField.TOPIC_SETTINGS));
    }
    rollout
        .serving()
        .filter(deployed -> protection.isNeeded())
        .ifPresent(deployed ->
            context.withBrokers(
                deployed,
                "the topic configs that protect records from the new broker defaults can't be set",
                admin -> protection.requests().apply(admin, context.target().state())));
  }
}
