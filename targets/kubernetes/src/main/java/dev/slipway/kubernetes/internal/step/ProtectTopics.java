package dev.slipway.kubernetes.internal.step;

import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.internal.change.ChangeStep;
import dev.slipway.kubernetes.internal.difference.Difference;
import dev.slipway.kubernetes.internal.session.DeploymentAnnotations;
import dev.slipway.kubernetes.internal.setting.TopicProtection;
import java.util.List;

/** Gives topics their own values before any file or dynamic setting changes a default. */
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
  }
}
