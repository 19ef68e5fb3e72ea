package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.admin.IncompleteOperationException;
import dev.slipway.core.internal.plan.LiveListeners;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Step.Kind;
import dev.slipway.kubernetes.internal.call.changeset.ChangeItem;
import dev.slipway.kubernetes.internal.call.changeset.ChangeStep;
import dev.slipway.kubernetes.internal.call.changeset.NotCompared;
import dev.slipway.kubernetes.internal.change.detail.ChangeReason;
import dev.slipway.kubernetes.internal.change.detail.ChangeSubject;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import dev.slipway.kubernetes.internal.step.listener.DynamicListeners;
import dev.slipway.kubernetes.internal.step.listener.ListenerChanges;
import dev.slipway.kubernetes.internal.step.listener.ListenerMetadata;
import dev.slipway.kubernetes.internal.step.planning.RenderedPlan;
import java.util.List;
import java.util.Map;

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
  public Work inspect(ClusterInspection cluster) {
    List<ChangeStep> ofFiles = changes(cluster.difference());
    return !ofFiles.isEmpty() || !cluster.reachesEachBroker()
        ? Work.of(ofFiles)
        : Work.of(
            Kind.ADVERTISE,
            "brokers",
            cluster
                .read(NotCompared.Kind.ADDRESSES, admin -> read(cluster, admin))
                .orElse(List.of()));
  }

  /** Returns the changes of brokers whose files are up to date. */
  private static List<ChangeItem> read(ClusterInspection cluster, ClusterAdmin admin) {
    DeployContext context = cluster.context();
    Map<Integer, String> addresses =
        new ListenerMetadata(cluster.planned(), context.requests())
            .differences()
            .orElseThrow(() -> new IncompleteOperationException("a broker doesn't respond"));
    if (!addresses.isEmpty()) {
      return new ListenerChanges(cluster.plan(), cluster.difference().observed(), addresses).all();
    }
    return new DynamicListeners(cluster.planned(), admin, context.tracker()).areAsPlanned()
        ? List.of()
        : List.of(
            ChangeItem.of(
                Action.PATCH, ChangeSubject.Part.BROKERS, ChangeReason.OTHER_LISTENERS.of()));
  }

  @Override
  public void run(Rollout rollout) {
    ClusterPlan plan = rollout.plan();
    if (LiveListeners.canChange(plan) && (plan.awaitsAddresses() || plan.followsPlacement())) {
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
