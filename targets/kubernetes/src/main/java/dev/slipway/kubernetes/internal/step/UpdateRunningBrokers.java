package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.problem.KafkaRequestException;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.internal.call.access.KubernetesAccess;
import dev.slipway.kubernetes.internal.step.replica.DrainMoves;
import dev.slipway.kubernetes.internal.step.replica.ReplicationThrottle;
import dev.slipway.kubernetes.internal.step.setting.EarlyChanges;

/**
 * Changes topics and dynamic settings early if a node isn't ready. The later steps wait for all
 * nodes, so nothing could be changed until they are repaired.
 */
final class UpdateRunningBrokers implements DeploymentStep {
  @Override
  public Step.Kind kind() {
    return Step.Kind.SETTINGS;
  }

  @Override
  public void run(Rollout rollout) {
    if (rollout.isDegraded()) {
      update(rollout);
    }
  }

  /**
   * Makes the changes if the cluster serves. A failure is only reported, since a later step repeats
   * them.
   */
  static void update(Rollout rollout) {
    DeployContext context = rollout.context();
    rollout
        .serving()
        .ifPresent(deployed -> context.requests().run(() -> update(deployed, rollout)));
  }

  private static void update(ClusterPlan deployed, Rollout rollout) {
    DeployContext context = rollout.context();
    ReplicationThrottle throttle = ReplicationThrottle.of(context.target());
    try (KubernetesAccess access = new KubernetesAccess(context.target(), deployed);
        ClusterAdmin admin = access.admin()) {
      rollout.difference().topicProtection().requests().apply(admin, throttle.annotations());
      new EarlyChanges(deployed, admin, throttle.annotations(), context.tracker())
          .apply(rollout.difference().settings().after(), rollout.plan());
      // The throttle of an interrupted deployment also slows down a broker that catches up.
      if (throttle.perSecond().isEmpty()
          && !new DrainMoves(throttle.annotations()).areRecorded()
          && admin.whyNotComplete(deployed.brokers().size()).isEmpty()) {
        throttle.lift(admin);
      }
    } catch (KafkaRequestException e) {
      context
          .tracker()
          .report(
              "settings",
              "topics and settings can't be changed yet, so a later step tries again: "
                  + e.getMessage());
    }
    context.tracker().reach(UpdateRunningBrokers.class);
  }
}
