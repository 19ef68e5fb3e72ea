package dev.slipway.kubernetes.internal.step;

import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.internal.change.ChangeStep;
import dev.slipway.kubernetes.internal.difference.Difference;
import dev.slipway.kubernetes.internal.listener.LoadBalancerAwaiter;
import dev.slipway.kubernetes.internal.listener.Routes;
import java.util.List;

/** Waits until the routes are accepted, and the load balancers behind DNS names have addresses. */
final class AwaitExposures implements DeploymentStep {
  @Override
  public Step.Kind kind() {
    return Step.Kind.ROUTES;
  }

  @Override
  public List<ChangeStep> changes(Difference difference) {
    return List.of();
  }

  @Override
  public boolean hasWork(ClusterInspection cluster) {
    return isPending(cluster.context(), cluster.difference());
  }

  static boolean isPending(DeployContext context, Difference difference) {
    return !routes(context, difference).areAccepted()
        || !loadBalancers(context).pendingNamed(difference.rendered().plan()).isEmpty();
  }

  @Override
  public void run(Rollout rollout) {
    DeployContext context = rollout.context();
    context
        .requests()
        .run(
            () -> {
              routes(context, rollout.difference()).await(context.tracker());
              loadBalancers(context).awaitNamed(rollout.plan());
            });
  }

  private static Routes routes(DeployContext context, Difference difference) {
    return Routes.of(
        context.target(), difference.rendered().plan(), difference.rendered().manifests());
  }

  private static LoadBalancerAwaiter loadBalancers(DeployContext context) {
    return new LoadBalancerAwaiter(context.client(), context.tracker());
  }
}
