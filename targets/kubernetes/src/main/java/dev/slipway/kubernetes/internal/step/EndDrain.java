package dev.slipway.kubernetes.internal.step;

import dev.slipway.kubernetes.change.Step.Kind;
import dev.slipway.kubernetes.internal.step.replica.DrainMoves;

/**
 * Ends the reassignments that {@link CancelDrain} has left, now that all brokers run. It comes
 * before the steps that remove the throttle.
 */
final class EndDrain implements DeploymentStep {

  @Override
  public Kind kind() {
    return Kind.SETTINGS;
  }

  @Override
  public void run(Rollout rollout) {
    DrainMoves drain = new DrainMoves(rollout.annotations());
    if (drain.areRecorded()) {
      rollout.withAllBrokers(admin -> drain.end(admin, rollout.context().tracker()));
    }
  }
}
