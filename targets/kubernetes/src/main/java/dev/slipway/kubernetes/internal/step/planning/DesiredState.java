package dev.slipway.kubernetes.internal.step.planning;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.kubernetes.internal.call.changeset.ChangeStep;
import java.util.List;
import java.util.stream.Stream;

/**
 * The desired state of a cluster at the end of one stage of a deployment. Most deployments have a
 * single stage.
 *
 * @param rendered the plan of this stage and its objects
 * @param goal the specification of the last stage
 * @param stages this stage and those that follow
 */
public record DesiredState(RenderedPlan rendered, ClusterSpec goal, List<Stage> stages) {
  public ClusterPlan plan() {
    return rendered.plan();
  }

  /** Checks whether no other stage follows. */
  public boolean isLast() {
    return plan().spec().equals(goal);
  }

  /**
   * Checks whether this stage differs from the last one only in the number of ZooKeeper servers.
   */
  public boolean changesOnlyServers() {
    return ZooKeeperResizer.isOnlyOfServers(plan().spec(), goal);
  }

  /** Returns the stages that have work. A cluster that stays in its only stage has none. */
  public List<Stage> remaining(boolean hasChanges) {
    return isLast() && !hasChanges ? List.of() : stages;
  }

  /** Adds the description of the remaining stages to the changes of this one. */
  public List<ChangeStep> withStages(List<ChangeStep> own) {
    return Stream.concat(
            own.stream(),
            remaining(!own.isEmpty()).stream()
                .flatMap(stage -> stage.description().stream())
                .distinct())
        .toList();
  }
}
