package dev.slipway.kubernetes.internal.step;

import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import dev.slipway.kubernetes.internal.step.listener.LoadBalancerAwaiter;
import dev.slipway.kubernetes.internal.step.listener.Routes;

/** Waits until the routes are accepted, and the load balancers behind DNS names have addresses. */
final class AwaitExposures implements DeploymentStep {
  @Override
  public Step.Kind kind() {
    return Step.Kind.ROUTES;
  }

  static boolean isPending(DeployContext context, Difference difference) {
    return !routes(context, difference).areAccepted()
        || !loadBalancers(context).pendingNamed(difference.rendered().plan()).isEmpty();
  }

  @Override
  public void run(Rollout rollout) {
    await(rollout.context(), rollout.difference());
  }

  @Override
  public void confirm(ClusterInspection cluster) {
    if (isPending(cluster.context(), cluster.difference())) {
      await(cluster.context(), cluster.difference());
    }
  }

  private static void await(DeployContext context, Difference difference) {
    context
        .requests()
        .run(() -> {
          routes(context, difference).await(context.tracker());
          loadBalancers(context).awaitNamed(difference.rendered().plan());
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
