package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.kubernetes.change.Step.Kind;
import dev.slipway.kubernetes.internal.call.changeset.ChangeStep;
import dev.slipway.kubernetes.internal.call.pods.PodWatch;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.step.await.MonitoringAwaiter;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import java.util.List;

/** Applies the monitoring workloads, and waits until they serve. Kubernetes restarts their pods. */
final class ApplyMonitoring implements DeploymentStep {
  @Override
  public Kind kind() {
    return Kind.COMPANIONS;
  }

  @Override
  public List<ChangeStep> changes(Difference difference) {
    return DeploymentSteps.objects(Kind.COMPANIONS, difference);
  }

  @Override
  public void run(Rollout rollout) {
    rollout.apply(Kind.COMPANIONS);
    rollout.pods().monitoring().awaitReady();
  }

  @Override
  public void confirm(ClusterInspection cluster) {
    ClusterPlan plan = cluster.plan();
    if (plan.companions().isEmpty()) {
      return;
    }
    DeployContext context = cluster.context();
    try (PodWatch pods = PodWatch.open(context.client(), plan.name(), PodNames.namespaces(plan))) {
      new MonitoringAwaiter(
              plan.companions(),
              cluster.difference().rendered().manifests(),
              pods,
              context.tracker())
          .awaitReady();
    }
  }
}
