package dev.slipway.core.target;

import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.probe.VerificationReport;
import java.util.List;
import java.util.Optional;

/**
 * The status of a cluster that its target provides for the {@link ClusterPage}.
 *
 * @param plan the plan that was deployed last
 * @param nodes the nodes
 * @param completedSteps the completed steps of a running deployment
 * @param remainingSteps its current step, and those that follow
 * @param verification the last verification by this process
 */
public record ClusterStatus(
    ClusterPlan plan,
    List<NodeStatus> nodes,
    List<String> completedSteps,
    List<String> remainingSteps,
    Optional<VerificationReport> verification) {

  /** Copies the lists. */
  public ClusterStatus {
    nodes = List.copyOf(nodes);
    completedSteps = List.copyOf(completedSteps);
    remainingSteps = List.copyOf(remainingSteps);
  }

  /** Returns the status that the methods of any deployment provide. */
  static ClusterStatus of(Deployment deployment) {
    return new ClusterStatus(
        deployment.plan(),
        deployment.nodes().stream()
            .map(node -> new NodeStatus(node, node.state(), "", true, true))
            .toList(),
        List.of(),
        List.of(),
        Optional.empty());
  }

  /**
   * The status of one node.
   *
   * @param node the node
   * @param state its state
   * @param problem the reason why it doesn't serve; empty if none is known
   * @param canBeKilled whether it supports {@link ClusterNode#kill()}
   * @param canBePaused whether it supports {@link ClusterNode#pause()}
   */
  public record NodeStatus(
      ClusterNode node,
      ClusterNode.State state,
      String problem,
      boolean canBeKilled,
      boolean canBePaused) {}
}
