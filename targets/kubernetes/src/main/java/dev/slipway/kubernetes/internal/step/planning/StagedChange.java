package dev.slipway.kubernetes.internal.step.planning;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.model.ClusterSpec;
import java.util.List;
import java.util.Optional;

/** A kind of change that takes several passes through the steps of a deployment. */
interface StagedChange {
  /**
   * Returns the stages that are still to be carried out, with the last one; empty if a single pass
   * is enough. A stage that is stored, but not known to be complete, is the first.
   *
   * @param goal the specification that the cluster is to have
   * @param completed the specification of the stage that this deployment has completed last
   */
  List<Stage> remainingStages(
      ClusterSpec goal, KubernetesFacts facts, Optional<ClusterSpec> completed);
}
