package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.problem.KafkaRequestException;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Step.Kind;
import dev.slipway.kubernetes.internal.call.access.KubernetesAccess;
import dev.slipway.kubernetes.internal.call.changeset.ChangeItem;
import dev.slipway.kubernetes.internal.call.session.NameList;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.call.session.StateStore;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.change.detail.ChangeReason;
import dev.slipway.kubernetes.internal.change.detail.ChangeSubject;
import dev.slipway.kubernetes.internal.step.difference.Scaling;
import dev.slipway.kubernetes.internal.step.replica.DrainMoves;
import java.util.List;
import java.util.Set;

/**
 * Cancels the reassignments of a removal of brokers that is taken back. {@link EndDrain} ends those
 * that can't be canceled yet.
 */
final class CancelDrain implements DeploymentStep {

  @Override
  public Kind kind() {
    return Kind.SETTINGS;
  }

  private static boolean isTakenBack(StateStore notes, Scaling scaling) {
    return new DrainMoves(notes).areRecorded()
        && !notes.read(StateField.LEAVING).stream().allMatch(scaling::isRemoved);
  }

  @Override
  public Work inspect(ClusterInspection cluster) {
    return isTakenBack(cluster.annotations(), cluster.difference().scaling())
        ? Work.of(
            Kind.SETTINGS,
            "the replication",
            List.of(
                ChangeItem.of(
                    Action.REMOVE,
                    new ChangeSubject.Named("reassignments", "Reassignments"),
                    ChangeReason.DRAIN_TAKEN_BACK.of())))
        : Work.NONE;
  }

  @Override
  public void run(Rollout rollout) {
    DeployContext context = rollout.context();
    if (isTakenBack(rollout.annotations(), rollout.difference().scaling())) {
      rollout
          .serving()
          .ifPresent(deployed -> context.requests().run(() -> cancel(deployed, rollout)));
    }
  }

  /** A failure is only reported, since this deployment may be what repairs the brokers. */
  private static void cancel(ClusterPlan deployed, Rollout rollout) {
    ProgressTracker tracker = rollout.context().tracker();
    try (KubernetesAccess access = new KubernetesAccess(rollout.context().target(), deployed);
        ClusterAdmin admin = access.admin()) {
      Set<String> going = new DrainMoves(rollout.annotations()).cancel(admin);
      tracker.report(
          "drain",
          going.isEmpty()
              ? "the reassignments for the removal of brokers are canceled"
              : "reassignments of "
                  + NameList.of("topic", going)
                  + " go on, since former replicas are down or not in sync");
    } catch (KafkaRequestException e) {
      tracker.report(
          "drain",
          "reassignments can't be canceled yet, so a later step tries again: " + e.getMessage());
    }
  }
}
