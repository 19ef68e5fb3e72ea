package dev.slipway.kubernetes.internal.step;

import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.change.Step.Kind;
import dev.slipway.kubernetes.internal.difference.Difference;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;

/**
 * Applies the routes of exposures. A running cluster is changed further only when they are
 * accepted, so that no broker advertises an address that leads nowhere. A new cluster starts
 * meanwhile.
 */
final class ApplyRoutes implements DeploymentStep {
  @Override
  public List<Step> changes(Difference difference) {
    return DeploymentSteps.objects(Kind.ROUTES, difference);
  }

  @Override
  public void run(Rollout rollout) {
    rollout.apply(Kind.ROUTES);
    if (rollout.difference().observed().all(Pod.class).findAny().isPresent()) {
      new AwaitExposures().run(rollout);
    }
  }
}
