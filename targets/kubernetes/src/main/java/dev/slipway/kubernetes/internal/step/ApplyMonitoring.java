package dev.slipway.kubernetes.internal.step;

import dev.slipway.kubernetes.change.Step.Kind;
import dev.slipway.kubernetes.internal.await.MonitoringAwaiter;
import dev.slipway.kubernetes.internal.change.ChangeStep;
import dev.slipway.kubernetes.internal.difference.Difference;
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
  public boolean hasWork(ClusterInspection cluster) {
    return !cluster.plan().companions().isEmpty()
        && !new MonitoringAwaiter(
                cluster.plan().companions(),
                cluster.difference().rendered().manifests(),
                cluster.pods(),
                cluster.context().tracker())
            .isServing();
  }

  @Override
  public void run(Rollout rollout) {
    rollout.apply(Kind.COMPANIONS);
    rollout.pods().monitoring().awaitReady();
  }
}
