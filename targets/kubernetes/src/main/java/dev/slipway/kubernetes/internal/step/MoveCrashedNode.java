package dev.slipway.kubernetes.internal.step;

import dev.slipway.kubernetes.change.Step.Kind;
import dev.slipway.kubernetes.internal.call.pods.PodHealth;
import dev.slipway.kubernetes.internal.render.image.DataValidation;
import dev.slipway.kubernetes.internal.step.apply.VolumeMove;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import dev.slipway.kubernetes.internal.step.difference.FirstStarts;
import io.fabric8.kubernetes.api.model.Pod;

/**
 * Does the work of {@link MoveVolumes} early for a node that crashes, as with a full volume, and
 * for a broker that a killed call has stopped. The steps in between would wait for that node.
 */
final class MoveCrashedNode implements DeploymentStep {

  @Override
  public Kind kind() {
    return Kind.MOVE_VOLUMES;
  }

  @Override
  public void run(Rollout rollout) {
    Difference difference = rollout.difference();
    for (VolumeMove move : difference.volumeMoves().open()) {
      move.claims()
          .forEach((node, claim) -> {
            Pod pod = difference.pods().get(node.name());
            if (pod == null || difference.observed().like(move.set()).isEmpty()) {
              return;
            }
            if (difference.volumeMoves().haveGivenUp(claim) && NodeMove.isInterrupted(claim, pod)) {
              rollout.access().updatePlan(rollout.plan());
              new NodeMove(rollout, move).resume(node, pod);
            } else if (crashes(pod) && !claim.isMarkedForDeletion() && areFormed(difference)) {
              rollout.access().updatePlan(rollout.plan());
              new TrialCleanup(rollout)
                  .afterFailureOf(() -> new NodeMove(rollout, move).replaceCrashed(node, pod));
            }
          });
    }
  }

  private static boolean crashes(Pod pod) {
    return !PodHealth.isReady(pod) && !PodHealth.isStopping(pod) && PodHealth.restarts(pod) > 0;
  }

  /** Checks whether an empty node would neither vote nor lead. */
  private static boolean areFormed(Difference difference) {
    return ServedBrokers.areRecorded(difference)
        && DataValidation.of(difference.rendered().plan()).stream()
            .allMatch(nodes -> FirstStarts.areOver(nodes, difference.observed()));
  }
}
