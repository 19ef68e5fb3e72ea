package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.internal.text.Quantities;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Step.Kind;
import dev.slipway.kubernetes.internal.call.changeset.ChangeItem;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.change.detail.ChangeReason;
import dev.slipway.kubernetes.internal.change.detail.ChangeSubject;
import dev.slipway.kubernetes.internal.step.replica.ReplicationThrottle;
import java.util.List;

/** Removes the replication throttle that an interrupted call has left. */
final class RemoveThrottle implements DeploymentStep {

  @Override
  public Kind kind() {
    return Kind.SETTINGS;
  }

  @Override
  public Work inspect(ClusterInspection cluster) {
    int topics = cluster.recorded(StateField.THROTTLED).size();
    return topics == 0
        ? Work.NONE
        : Work.of(
            Kind.SETTINGS,
            "the replication",
            List.of(
                ChangeItem.of(
                    Action.REMOVE,
                    ChangeSubject.Part.THROTTLE,
                    ChangeReason.LEFT_THROTTLE.of(Quantities.count(topics, "topic")))));
  }

  @Override
  public void run(Rollout rollout) {
    ReplicationThrottle throttle = rollout.throttle();
    if (throttle.isRecorded()) {
      rollout.withAllBrokers(admin -> throttle.lift(admin));
    }
  }
}
