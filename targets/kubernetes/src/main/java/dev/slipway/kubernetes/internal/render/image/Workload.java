package dev.slipway.kubernetes.internal.render.image;

import dev.slipway.core.model.PlacementSpec;
import dev.slipway.core.model.PodSpec;
import dev.slipway.core.model.ResourcesSpec;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodePlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.kubernetes.spi.WorkloadContribution;
import java.util.List;
import java.util.function.Function;

/**
 * The nodes of one kind, as input for rendering.
 *
 * @param cluster the plan of the whole cluster
 * @param plan the plan of these nodes
 * @param added the additions of exposures, monitoring and the mesh to their pods
 */
public record Workload(ClusterPlan cluster, WorkloadPlan plan, WorkloadContribution added) {
  /** Returns the workloads of a plan, without contributions. */
  public static List<Workload> of(ClusterPlan plan) {
    return of(plan, role -> WorkloadContribution.none());
  }

  /** Returns the workloads of a plan, with contributions. */
  public static List<Workload> of(
      ClusterPlan plan, Function<NodeRole, WorkloadContribution> contributions) {
    return plan.workloads().stream()
        .map(workload -> new Workload(plan, workload, contributions.apply(workload.role())))
        .toList();
  }

  /** Returns the nodes, by ordinal. */
  public List<NodePlan> nodes() {
    return plan.nodes();
  }

  /** Returns the CPU, memory and heap of each node. */
  public ResourcesSpec resources() {
    return plan.spec().resources();
  }

  /** Returns the storage for the data of each node. */
  public StorageSpec storage() {
    return plan.spec().storage();
  }

  /** Returns the constraints for the Kubernetes nodes that run the pods. */
  public PlacementSpec placement() {
    return plan.spec().placement();
  }

  /** Returns the user's labels, annotations, variables and other settings of the pods. */
  public PodSpec pod() {
    return plan.spec().pod();
  }

  public NodeRole role() {
    return plan.role();
  }

  public String name() {
    return plan.name();
  }

  /** Returns the folder of a node's data, which is the same in each pod. */
  public String folder() {
    return nodes().get(0).folder();
  }

  /**
   * Returns the folder where the data volume is mounted, which is the parent of {@link #folder()}.
   */
  public String mount() {
    return folder().substring(0, folder().lastIndexOf('/'));
  }
}
