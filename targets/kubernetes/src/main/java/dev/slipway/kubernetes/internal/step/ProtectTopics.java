package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.probe.ClusterAdmin;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.internal.change.ChangeStep;
import dev.slipway.kubernetes.internal.difference.Difference;
import dev.slipway.kubernetes.internal.session.DeploymentAnnotations;
import dev.slipway.kubernetes.internal.session.ProgressTracker;
import dev.slipway.kubernetes.internal.session.TargetContext;
import dev.slipway.kubernetes.internal.setting.DynamicBrokerConfigs;
import dev.slipway.kubernetes.internal.setting.KeptSettings;
import dev.slipway.kubernetes.internal.setting.PlannedSettings;
import dev.slipway.kubernetes.internal.setting.TopicProtection;
import java.util.List;
import java.util.Map;

/**
 * Gives topics their own values before any file or dynamic setting changes a default. It also keeps
 * the defaults that brokers have only from their former files, unless the caller changes them.
 */
final class ProtectTopics implements DeploymentStep {
  @Override
  public Step.Kind kind() {
    return Step.Kind.SETTINGS;
  }

  /** Returns no changes, since {@link ConfigureBrokers} describes them. */
  @Override
  public List<ChangeStep> changes(Difference difference) {
    return List.of();
  }

  @Override
  public void run(Rollout rollout) {
    TopicProtection protection = rollout.difference().topicProtection();
    DeployContext context = rollout.context();
    rollout
        .serving()
        .filter(deployed -> protection.isNeeded())
        .ifPresent(
            deployed ->
                context.withBrokers(
                    deployed,
                    "the topic configs that protect records from the new broker defaults can't be set",
                    admin ->
                        protection.apply(
                            admin, new DeploymentAnnotations(context.target(), deployed))));
    rollout
        .serving()
        .ifPresent(
            deployed ->
                context.withBrokers(
                    deployed,
                    "the retention of the running brokers can't be kept for their restart",
                    admin ->
                        keepDefaults(
                            deployed,
                            new PlannedSettings(rollout.difference().rendered()).all(),
                            admin,
                            context.target(),
                            context.tracker())));
  }

  static void keepDefaults(
      ClusterPlan running,
      Map<String, String> files,
      ClusterAdmin admin,
      TargetContext target,
      ProgressTracker tracker) {
    Map<String, String> values = new KeptSettings(admin, target.admission()).forRestart(files);
    if (!values.isEmpty()) {
      new DynamicBrokerConfigs(running, admin, tracker).set(values, tracker.left());
    }
  }
}
