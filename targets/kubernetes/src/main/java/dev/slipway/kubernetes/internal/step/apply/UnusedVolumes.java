package dev.slipway.kubernetes.internal.step.apply;

import dev.slipway.core.internal.layout.NodeLayout;
import dev.slipway.core.internal.replica.PartitionReplicas;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.internal.call.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.call.session.ClusterClaims;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.util.List;

/** Finds volumes of removed brokers, whose partitions have moved to the other brokers. */
public final class UnusedVolumes {
  private UnusedVolumes() {}

  /** Returns the PersistentVolumeClaims of brokers that aren't in the plan. */
  public static List<PersistentVolumeClaim> of(ClusterPlan plan, ExistingObjects observed) {
    String brokers = plan.workload(NodeRole.BROKER).orElseThrow().name();
    return observed
        .all(PersistentVolumeClaim.class)
        .filter(claim -> claim.getMetadata().getDeletionTimestamp() == null)
        .filter(claim -> claim.getMetadata().getName().matches(".+-" + brokers + "-\\d+"))
        .filter(claim -> ClusterClaims.isOfNodes(plan.spec(), claim))
        .filter(claim -> ordinal(claim) >= plan.brokers().size())
        .toList();
  }

  private static int ordinal(HasMetadata claim) {
    String name = claim.getMetadata().getName();
    return Integer.parseInt(name.substring(name.lastIndexOf('-') + 1));
  }

  /** Checks whether no partition has a replica on the volume of this claim. */
  public static boolean isEmpty(
      HasMetadata claim, NodeLayout brokers, List<PartitionReplicas> partitions) {
    return partitions.stream()
        .noneMatch(partition -> partition.brokers().contains(brokers.id(ordinal(claim))));
  }
}
