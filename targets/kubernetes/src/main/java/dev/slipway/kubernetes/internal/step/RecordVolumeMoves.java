package dev.slipway.kubernetes.internal.step;

import dev.slipway.kubernetes.change.Step.Kind;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.step.apply.VolumeMove;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Records the work of {@link MoveVolumes} in the state, before the stored specification and the
 * claim templates stop showing it.
 */
final class RecordVolumeMoves implements DeploymentStep {

  @Override
  public Kind kind() {
    return Kind.MOVE_VOLUMES;
  }

  @Override
  public void run(Rollout rollout) {
    List<VolumeMove> moves = rollout.difference().volumeMoves().all();
    if (!moves.isEmpty()) {
      rollout
          .annotations()
          .write(
              StateField.MOVING_VOLUMES,
              moves.stream().map(VolumeMove::goal).collect(Collectors.toSet()));
    }
  }
}
