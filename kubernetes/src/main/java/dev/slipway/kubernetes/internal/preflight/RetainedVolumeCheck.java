package dev.slipway.kubernetes.internal.preflight;

import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.kubernetes.internal.difference.Difference;
import dev.slipway.kubernetes.internal.difference.OutdatedPods;
import dev.slipway.kubernetes.internal.observe.ClusterIds;
import dev.slipway.kubernetes.internal.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.planning.RenderedPlan;
import dev.slipway.kubernetes.internal.pods.PodHealth;
import dev.slipway.kubernetes.internal.session.PodNames;
import dev.slipway.kubernetes.manifest.Labels;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Refuses to start brokers on kept volumes if the metadata is lost.
 *
 * <p>With a new ZooKeeper, each broker would end at once, since its volume contains the cluster id
 * of the former one. New KRaft controllers would accept the brokers, which would then set aside all
 * partitions that are missing in the new metadata. The same would happen with a majority of new
 * controllers.
 */
public final class RetainedVolumeCheck {
  private RetainedVolumeCheck() {}

  /**
   * Refuses a restart of the only ZooKeeper server or controller without a volume if brokers have
   * volumes. It would lose the id of the cluster, and brokers refuse the data of another cluster.
   * If no broker serves, the deployment may correct a specification with which the cluster never
   * started.
   */
  public static void checkRestart(Difference difference) {
    RenderedPlan rendered = difference.rendered();
    boolean brokersHaveVolumes =
        rendered
            .set(NodeRole.BROKER)
            .filter(brokers -> !brokers.getSpec().getVolumeClaimTemplates().isEmpty())
            .isPresent();
    List<String> brokers = PodNames.nodes(rendered.plan(), NodeRole.BROKER);
    boolean hasServed =
        difference.pods().values().stream()
            .filter(PodHealth::isReady)
            .anyMatch(pod -> brokers.contains(pod.getMetadata().getName()));
    if (brokersHaveVolumes
        && hasServed
        && OutdatedPods.losesMetadata(rendered, difference.pods(), difference.observed())) {
      String node = OutdatedPods.quorumNode(rendered);
      throw new ApplyException(
          "Cluster '"
              + rendered.plan().name()
              + "': the only "
              + node
              + " has to restart and has no volume (expected: it has one, as the brokers do; without"
              + " its metadata they refuse their data); nothing was changed\n  fix: leave the change"
              + " out, or back up the topics and restore them into a new cluster whose "
              + node
              + " has storage(persistent(...))");
    }
  }

  public static void check(RenderedPlan rendered, ExistingObjects observed) {
    WorkloadPlan keepers = rendered.plan().workloads().get(0);
    if (runs(observed, keepers.role())
        || runs(observed, NodeRole.BROKER)
        || kept(observed, NodeRole.BROKER) == 0) {
      return;
    }
    long strange =
        claims(observed)
            // A migration to KRaft leaves the volumes of ZooKeeper.
            .filter(claim -> !isOf(NodeRole.ZOOKEEPER, claim.getMetadata().getLabels()))
            .filter(claim -> !ClusterIds.of(claim).equals(rendered.plan().clusterId()))
            .count();
    if (strange > 0) {
      throw lost(
          rendered,
          observed,
          strange
              + " volumes have the data of another cluster or quorum (expected: the data of this"
              + " cluster)",
          "deploy the former specification");
    }
    long kept = kept(observed, keepers.role());
    if (keepers.role() == NodeRole.ZOOKEEPER && kept > 0 && kept < keepers.fewest()) {
      throw lost(
          rendered,
          observed,
          tooFew(
              kept,
              keepers,
              "ZooKeeper servers",
              "or the empty ones could outvote those that have the metadata"),
          "deploy as many servers as before, restore ZooKeeper's volumes");
    }
    if (keepers.role() == NodeRole.ZOOKEEPER && kept == 0) {
      throw lost(
          rendered,
          observed,
          "none of ZooKeeper (expected: both or none, since brokers refuse the data of another"
              + " ZooKeeper)",
          "restore ZooKeeper's volumes");
    }
    if (keepers.roles().contains(NodeRole.CONTROLLER) && kept < keepers.fewest()) {
      throw lost(
          rendered,
          observed,
          tooFew(
              kept,
              keepers,
              "controllers",
              "since fewer can't recover the metadata, without which brokers treat their"
                  + " partitions as stray"),
          "restore the controllers' volumes");
    }
  }

  private static String tooFew(long kept, WorkloadPlan keepers, String nodes, String why) {
    return "%d of %d %s (expected: at least %d, %s)"
        .formatted(kept, keepers.replicas(), nodes, keepers.fewest(), why);
  }

  /**
   * Returns the volumes of brokers that aren't in the plan. They may have the only replica of a
   * partition.
   */
  public static List<String> unused(RenderedPlan rendered, ExistingObjects observed) {
    List<String> nodes = PodNames.nodes(rendered.plan(), NodeRole.BROKER);
    return runs(observed, NodeRole.BROKER)
        ? List.of()
        : claims(observed)
            .filter(claim -> isOf(NodeRole.BROKER, claim.getMetadata().getLabels()))
            .map(claim -> claim.getMetadata().getName())
            .filter(claim -> nodes.stream().noneMatch(node -> claim.endsWith("-" + node)))
            .sorted()
            .toList();
  }

  private static ApplyException lost(
      RenderedPlan rendered, ExistingObjects observed, String others, String fix) {
    return new ApplyException(
        "Cluster '"
            + rendered.plan().name()
            + "': volumes of "
            + kept(observed, NodeRole.BROKER)
            + " brokers were kept, but "
            + others
            + "; nothing was changed\n  fix: "
            + fix
            + ", or delete those of the brokers in namespace "
            + PodNames.namespace(rendered.plan(), NodeRole.BROKER)
            + " with their data");
  }

  /**
   * Checks whether nodes of a role exist. While one of them is stopped, their StatefulSet is
   * missing, but the other pods run.
   */
  private static boolean runs(ExistingObjects observed, NodeRole role) {
    return Stream.concat(observed.all(StatefulSet.class), observed.all(Pod.class))
        .map(HasMetadata::getMetadata)
        .filter(there -> there.getDeletionTimestamp() == null)
        .anyMatch(there -> isOf(role, there.getLabels()));
  }

  private static long kept(ExistingObjects observed, NodeRole role) {
    return claims(observed).filter(claim -> isOf(role, claim.getMetadata().getLabels())).count();
  }

  private static Stream<PersistentVolumeClaim> claims(ExistingObjects observed) {
    return observed
        .all(PersistentVolumeClaim.class)
        .filter(claim -> claim.getMetadata().getDeletionTimestamp() == null)
        .filter(
            claim ->
                Stream.of(NodeRole.values())
                    .anyMatch(role -> isOf(role, claim.getMetadata().getLabels())));
  }

  private static boolean isOf(NodeRole role, Map<String, String> labels) {
    return role.word().equals(labels.get(Labels.COMPONENT));
  }
}
