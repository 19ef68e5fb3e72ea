package dev.slipway.kubernetes.internal.step;

import dev.slipway.kubernetes.change.Step.Kind;
import dev.slipway.kubernetes.internal.call.changeset.ChangeStep;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import java.util.List;

/** Creates the namespaces of the cluster. */
final class CreateNamespaces implements DeploymentStep {
  @Override
  public Kind kind() {
    return Kind.NAMESPACES;
  }

  @Override
  public List<ChangeStep> changes(Difference difference) {
    return DeploymentSteps.objects(Kind.NAMESPACES, difference);
  }

  @Override
  public void run(Rollout rollout) {
    run(rollout.context(), rollout.difference());
  }

  static void run(DeployContext context, Difference difference) {
    context.applier().apply(difference.of(Kind.NAMESPACES));
  }
}
