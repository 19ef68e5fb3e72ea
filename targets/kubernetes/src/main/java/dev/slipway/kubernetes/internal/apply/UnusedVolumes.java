package dev.slipway.kubernetes.internal.apply;

import dev.slipway.core.internal.layout.NodeLayout;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.probe.ClusterAdmin;
import dev.slipway.core.replica.PartitionReplicas;
import dev.slipway.kubernetes.internal.access.KubernetesAccess;
import dev.slipway.kubernetes.internal.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.session.ClusterClaims;
import dev.slipway.kubernetes.internal.session.RequestExecutor;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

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

  /**
   * Returns the volumes among the leftovers that have to be kept: they have replicas of partitions,
   * or the brokers don't respond.
   */
  public static Set<HasMetadata> full(
      List<HasMetadata> leftovers, KubernetesAccess access, RequestExecutor requests) {
    Set<HasMetadata> full =
        leftovers.stream()
            .filter(PersistentVolumeClaim.class::isInstance)
            .collect(Collectors.toCollection(HashSet::new));
    if (!full.isEmpty()) {
      requests.run(
          () -> {
            try (ClusterAdmin admin = access.admin()) {
              // While a replica is being moved, the one from which it is copied may be the only
              // one.
              admin.replicas().place(List.of(), Duration.ZERO, left -> {});
              List<PartitionReplicas> partitions = admin.replicas().partitions();
              full.removeIf(
                  claim ->
                      isEmpty(
                          claim, NodeLayout.of(access.plan().spec(), NodeRole.BROKER), partitions));
            } catch (IllegalStateException brokersUnavailable) {
              // All volumes are kept.
            }
          });
    }
    return full;
  }

  /** Checks whether no partition has a replica on the volume of this claim. */
  static boolean isEmpty(
      HasMetadata claim, NodeLayout brokers, List<PartitionReplicas> partitions) {
    return partitions.stream()
        .noneMatch(partition -> partition.brokers().contains(brokers.id(ordinal(claim))));
  }
}
