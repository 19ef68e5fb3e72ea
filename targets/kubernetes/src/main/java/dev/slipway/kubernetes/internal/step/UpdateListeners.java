package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.kubernetes.change.Step.Kind;
import dev.slipway.kubernetes.internal.change.ChangeStep;
import dev.slipway.kubernetes.internal.difference.Difference;
import dev.slipway.kubernetes.internal.listener.DynamicListeners;
import dev.slipway.kubernetes.internal.listener.ListenerMetadata;
import dev.slipway.kubernetes.internal.planning.RenderedPlan;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Updates the addresses that running brokers advertise. Some are only known after the start. */
final class UpdateListeners implements DeploymentStep {
  @Override
  public Kind kind() {
    return Kind.ADVERTISE;
  }

  @Override
  public List<ChangeStep> changes(Difference difference) {
    return DeploymentSteps.step(Kind.ADVERTISE, "brokers", difference.listeners().all());
  }

  @Override
  public boolean hasWork(ClusterInspection cluster) {
    DeployContext context = cluster.context();
    return !cluster.brokersMatch(
            admin ->
                new DynamicListeners(cluster.access(), admin, context.tracker()).areAsPlanned())
        || !new ListenerMetadata(cluster.access(), context.requests())
            .differences()
            .equals(Optional.of(Map.of()));
  }

  @Override
  public void run(Rollout rollout) {
    ClusterPlan plan = rollout.plan();
    if (plan.listenersChangeLive() && (plan.awaitsAddresses() || plan.followsPlacement())) {
      rollout.access().updatePlan(withAddresses(rollout));
    }
    rollout.setFormerListeners(rollout.context().listeners().ensure(rollout.access()));
  }

  /** Waits for the addresses of load balancers, then applies the files that contain them. */
  private static ClusterPlan withAddresses(Rollout rollout) {
    DeployContext context = rollout.context();
    context.listeners().awaitAddresses(rollout.plan());
    RenderedPlan known = context.planner().next().rendered();
    ApplyConfiguration.write(context.reader().read(known), context);
    return known.plan();
  }
}
