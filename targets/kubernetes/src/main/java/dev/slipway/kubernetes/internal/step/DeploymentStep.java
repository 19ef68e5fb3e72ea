package dev.slipway.kubernetes.internal.step;

import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.internal.change.ChangeStep;
import dev.slipway.kubernetes.internal.difference.Difference;
import java.util.List;

/**
 * A step of a deployment. It describes its changes for {@code diff}, and carries them out for
 * {@code deploy}. {@link DeploymentSteps#ALL} has the steps in order.
 */
interface DeploymentStep {
  /** Returns the kind that the events of this step have. */
  Step.Kind kind();

  /** Returns the changes that this step makes; empty if there are none. */
  List<ChangeStep> changes(Difference difference);

  /**
   * Checks whether this step has work that {@link #changes} doesn't show, such as that of an
   * interrupted deployment. It has if the state can't be read. It is asked only if no step has
   * changes, and none before it has work.
   */
  default boolean hasWork(ClusterInspection cluster) {
    return false;
  }

  /**
   * Carries out the changes, and returns when the next step may begin. Changes that are already
   * made are skipped, so that a later deployment can continue an interrupted one.
   */
  void run(Rollout rollout);
}
