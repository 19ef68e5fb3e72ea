package dev.slipway.kubernetes.internal.step.await;

import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodePlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.QuorumPlan;
import dev.slipway.core.plan.VoterPlan;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.kubernetes.advice.Diagnosis.Loss;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.render.image.DataValidation;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes the effect of lost volumes and the way to recover, as in {@code docs/recovery.md}. */
final class LostVolumes {
  static final String FROM_BACKUP =
      "restore a backup into a cluster of another name. Records that are newer than the backup are not restored, so keep the damaged cluster until you no longer need its data";

  private static final String REPLACE_VOLUMES =
      "keep the other nodes running, and restore no snapshots, whose older metadata could win the election. If the same volumes can't be attached again, replace them by empty volumes, which may lose the latest metadata changes: ";

  private final ClusterPlan plan;
  private final Collection<PersistentVolumeClaim> claims;

  private LostVolumes(ClusterPlan plan, Collection<PersistentVolumeClaim> claims) {
    this.plan = plan;
    this.claims = claims;
  }

  /**
   * Returns the losses, at most one for each workload.
   *
   * @param claims the PersistentVolumeClaims of the cluster
   */
  static List<Loss> of(ClusterPlan plan, Collection<PersistentVolumeClaim> claims) {
    LostVolumes lost = new LostVolumes(plan, claims);
    return plan.workloads().stream()
        .filter(workload -> workload.spec().storage() instanceof StorageSpec.Persistent)
        .filter(workload -> !lost.nodes(workload).isEmpty())
        .map(lost::loss)
        .toList();
  }

  private List<String> nodes(WorkloadPlan workload) {
    return nodesWithData(workload).map(NodePlan::name).filter(this::isGone).toList();
  }

  /** Returns the nodes that had data. Controllers that haven't joined the quorum yet had none. */
  private Stream<? extends NodePlan> nodesWithData(WorkloadPlan workload) {
    if (!workload.roles().contains(NodeRole.CONTROLLER)
        || !(plan.quorum() instanceof QuorumPlan.Kraft kraft)
        || !kraft.canChange()) {
      return workload.nodes().stream();
    }
    Set<Integer> members = kraft.members().stream().map(VoterPlan::id).collect(Collectors.toSet());
    return workload.nodes().stream().filter(node -> members.contains(node.id()));
  }

  private boolean isGone(String node) {
    return claims.stream()
        .filter(claim -> PodNames.isClaimOf(claim.getMetadata().getName(), node))
        .allMatch(LostVolumes::isLost);
  }

  static boolean isLost(PersistentVolumeClaim claim) {
    return claim.getStatus() != null && "Lost".equals(claim.getStatus().getPhase());
  }

  private Loss loss(WorkloadPlan workload) {
    List<String> gone = nodes(workload);
    long all = nodesWithData(workload).count();
    long left = all - gone.size();
    boolean votes = !DataValidation.of(plan).contains(workload);
    if (workload.roles().contains(NodeRole.CONTROLLER) && left * 2 <= all && votes) {
      return new Loss(
          gone,
          "after a restart, these controllers would be a majority without metadata, and the other controllers would discard their metadata too",
          "don't deploy this cluster again. Stop all controllers, which are the brokers too if the nodes are combined: kubectl scale -n %s statefulset/%s --replicas=0; then %s"
              .formatted(workload.identity().namespace(), workload.name(), FROM_BACKUP));
    }
    if (workload.role() == NodeRole.ZOOKEEPER && left == 0) {
      return new Loss(gone, "brokers refuse the data of another ZooKeeper", FROM_BACKUP);
    }
    if (workload.role() == NodeRole.ZOOKEEPER && left < workload.minAvailable()) {
      return new Loss(
          gone,
          "no topics are created and no leaders elected until these ZooKeeper servers are back; records are still"
              + " written and read",
          REPLACE_VOLUMES
              + recreationCommands(workload, gone)
              + "; once the new pods run, run "
              + EmptyServers.exempt(workload, gone, (int) left));
    }
    if (workload.roles().contains(NodeRole.CONTROLLER) && left == 0) {
      return new Loss(
          gone, "no controller has the metadata, so the quorum has no leader", FROM_BACKUP);
    }
    if (workload.roles().contains(NodeRole.CONTROLLER) && left * 2 <= all) {
      return new Loss(
          gone,
          "no controller leads, so no topics are created and no leaders elected",
          REPLACE_VOLUMES
              + recreationCommands(workload, gone)
              + "; once the new pods run, deploy again. That deployment fails with the commands that add these controllers to the quorum again");
    }
    if (left == 0) {
      return new Loss(gone, "all records are lost", FROM_BACKUP);
    }
    if (workload.role() == NodeRole.BROKER) {
      return new Loss(
          gone,
          "these nodes start empty and replicate the records of the other brokers, but wait while they are the last replica in sync of a partition",
          "deploy again, which names such partitions and how to recover them. If a claim still refers to a lost volume whose data you give up, first run "
              + recreationCommands(workload, gone));
    }
    return new Loss(
        gone,
        "these nodes start empty and replicate the metadata from the rest of the quorum",
        "do nothing if the pods start. Otherwise give up the data of the lost volumes, and run "
            + recreationCommands(workload, gone));
  }

  private static String recreationCommands(WorkloadPlan workload, List<String> gone) {
    return gone.stream()
        .map(node ->
            "kubectl delete -n %s --wait=false --ignore-not-found pvc/data-%s pod/%s"
                .formatted(workload.identity().namespace(), node, node))
        .collect(Collectors.joining("; "));
  }
}
