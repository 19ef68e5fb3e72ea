package dev.slipway.kubernetes.internal.step;

import dev.slipway.kubernetes.change.Step.Kind;
import dev.slipway.kubernetes.internal.change.ChangeStep;
import dev.slipway.kubernetes.internal.difference.Difference;
import java.util.List;

/** Applies Services in the namespaces of clients, which give the brokers DNS names there. */
final class ApplyClientServices implements DeploymentStep {
  @Override
  public Kind kind() {
    return Kind.ALIASES;
  }

  @Override
  public List<ChangeStep> changes(Difference difference) {
    return DeploymentSteps.objects(Kind.ALIASES, difference);
  }

  @Override
  public void run(Rollout rollout) {
    rollout.apply(Kind.ALIASES);
  }
}
