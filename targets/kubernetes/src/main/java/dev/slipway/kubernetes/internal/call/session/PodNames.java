package dev.slipway.kubernetes.internal.call.session;

import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodePlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.WorkloadPlan;
import java.util.List;

/** Lists the names of a plan's pods and namespaces. A node and its pod have the same name. */
public final class PodNames {
  /** The text before the name of a node in the name of its claim. */
  public static final String DATA_CLAIM = "data-";

  private PodNames() {}

  /** Returns the names of all nodes, in the order of the plan. */
  public static List<String> nodes(ClusterPlan plan) {
    return plan.nodes().stream().map(NodePlan::name).toList();
  }

  /** Returns the names of the nodes with one role, in the order of their ids. */
  public static List<String> nodes(ClusterPlan plan, NodeRole role) {
    return plan.workload(role).stream()
        .flatMap(workload -> workload.nodes().stream())
        .map(NodePlan::name)
        .toList();
  }

  /** Returns the namespaces of all workloads, each one once. */
  public static List<String> namespaces(ClusterPlan plan) {
    return plan.workloads().stream()
        .map(WorkloadPlan::identity)
        .map(identity -> identity.namespace())
        .distinct()
        .toList();
  }

  /** Returns the namespace of the nodes with one role. */
  public static String namespace(ClusterPlan plan, NodeRole role) {
    return plan.workload(role).orElseThrow().identity().namespace();
  }

  /** Checks whether a claim is that of a node's data. */
  public static boolean isClaimOf(String claim, String node) {
    return claim.equals(DATA_CLAIM + node);
  }
}
