package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.change.Step.Kind;
import dev.slipway.kubernetes.internal.call.changeset.ChangeStep;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import dev.slipway.kubernetes.internal.step.listener.RetainedServicePorts;
import java.util.List;

/**
 * Applies the Services. They come before the brokers, which advertise the NodePorts that the API
 * server assigns.
 */
final class ApplyServices implements DeploymentStep {
  @Override
  public Kind kind() {
    return Kind.SERVICES;
  }

  @Override
  public List<ChangeStep> changes(Difference difference) {
    return DeploymentSteps.objects(Kind.SERVICES, difference);
  }

  @Override
  public void run(Rollout rollout) {
    apply(rollout);
    ClusterPlan plan = rollout.plan();
    if (!plan.complete() || plan.awaitsAddresses()) {
      // The plan is made again with the assigned ports and addresses. Services then request them
      // explicitly, so that the next deployment finds no difference.
      rollout.planAgain();
      apply(rollout);
      requireComplete(rollout.plan());
    }
  }

  private static void apply(Rollout rollout) {
    Difference difference = rollout.difference();
    rollout
        .context()
        .applier()
        .apply(RetainedServicePorts.keptOpen(difference.of(Kind.SERVICES), difference.observed()));
  }

  /** Throws if an address is still missing, as when a Service was deleted during the deployment. */
  private static void requireComplete(ClusterPlan plan) {
    if (!plan.complete()) {
      throw new ApplyException(
          FailureCode.ADDRESS_UNAVAILABLE,
          "Cluster '"
              + plan.name()
              + "': a broker has no external port after the Services were applied. A Service may have been deleted meanwhile; no broker was changed\n  fix: deploy again");
    }
  }
}
