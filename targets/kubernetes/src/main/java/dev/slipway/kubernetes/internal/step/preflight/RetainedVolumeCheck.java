package dev.slipway.kubernetes.internal.step.preflight;

import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.layout.NodeLayout;
import dev.slipway.core.internal.text.Quantities;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.internal.call.observe.ClusterIds;
import dev.slipway.kubernetes.internal.call.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.call.pods.PodHealth;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.render.image.DataLayout;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import dev.slipway.kubernetes.internal.step.difference.OutdatedPods;
import dev.slipway.kubernetes.internal.step.planning.RenderedPlan;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

  private static final String NO_COPY =
      ". An older copy of them loses later topics, and can lose acknowledged records of the others";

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
        && OutdatedPods.losesMetadata(
            rendered, difference.pods(), difference.observed(), difference.request())) {
      String node = OutdatedPods.quorumNode(rendered);
      throw new ApplyException(
          FailureCode.DATA_AT_RISK,
          "Cluster '"
              + rendered.plan().name()
              + "': the only "
              + node
              + " has to restart and has no volume."
              + " The restart would lose the cluster's metadata, and the brokers could no longer use their data; nothing was changed"
              + "\n  fix: leave the change out, or back up the topics and restore them into a second cluster whose "
              + node
              + " has "
              + Option.STORAGE.with(Option.PERSISTENT));
    }
  }

  /** Refuses volumes of another layout. Nodes would start empty beside their data. */
  private static void checkLayout(RenderedPlan rendered, ExistingObjects observed) {
    ClusterSpec spec = rendered.plan().spec();
    List<PersistentVolumeClaim> claims =
        observed
            .all(PersistentVolumeClaim.class)
            .filter(claim -> claim.getMetadata().getName().startsWith(PodNames.DATA_CLAIM))
            .toList();
    for (PersistentVolumeClaim claim : claims) {
      ObjectMeta metadata = claim.getMetadata();
      Optional<String> stored =
          Optional.ofNullable(metadata.getAnnotations()).map(all -> all.get(DataLayout.ANNOTATION));
      for (WorkloadPlan nodes : rendered.plan().workloads()) {
        boolean isOwn =
            isOf(rendered, nodes.role(), metadata.getLabels())
                || metadata.getName().matches(PodNames.DATA_CLAIM + nodes.name() + "-\\d+")
                || (stored.isEmpty()
                    && NodeLayout.byDefault(spec.name(), nodes.role()).isIn(metadata.getLabels()));
        Optional<String> planned = DataLayout.of(spec, nodes.role());
        if (isOwn
            && metadata.getDeletionTimestamp() == null
            && !Ownership.isOfMonitoring(claim)
            && !stored.equals(planned)) {
          throw new ApplyException(
              FailureCode.DATA_AT_RISK,
              "Cluster '%s': %s has data in the layout '%s', but the specification has '%s' in %s.layout; nothing was changed\n  fix: set the values of the volumes with %s. Only if all their data may be lost, delete the volumes instead"
                  .formatted(
                      spec.name(),
                      Ownership.named(claim),
                      stored.orElse("default"),
                      planned.orElse("default"),
                      nodes.role().program(),
                      Option.LAYOUT));
        }
      }
    }
  }

  public static void check(RenderedPlan rendered, ExistingObjects observed) {
    checkLayout(rendered, observed);
    WorkloadPlan quorum = rendered.plan().workloads().get(0);
    if (runs(rendered, observed, quorum.role())
        || runs(rendered, observed, NodeRole.BROKER)
        || kept(rendered, observed, NodeRole.BROKER) == 0) {
      return;
    }
    long foreign =
        claims(rendered, observed)
            // A migration to KRaft leaves the volumes of ZooKeeper.
            .filter(claim -> !isOf(rendered, NodeRole.ZOOKEEPER, claim.getMetadata().getLabels()))
            .filter(claim -> !ClusterIds.of(claim).equals(rendered.plan().clusterId()))
            .count();
    if (foreign > 0) {
      throw lost(
          rendered,
          observed,
          Quantities.count(foreign, "volume has", "volumes have")
              + " the data of another cluster or quorum",
          "deploy the former specification");
    }
    long kept = kept(rendered, observed, quorum.role());
    if (quorum.role() == NodeRole.ZOOKEEPER && kept > 0 && kept < quorum.minAvailable()) {
      throw lost(
          rendered,
          observed,
          tooFew(
              kept,
              quorum,
              "ZooKeeper servers",
              "or the empty servers could outvote the servers that have the metadata"),
          "deploy as many ZooKeeper servers as before, or attach ZooKeeper's volumes again"
              + NO_COPY);
    }
    if (quorum.role() == NodeRole.ZOOKEEPER && kept == 0) {
      throw lost(
          rendered,
          observed,
          "no volume of ZooKeeper. Brokers can't use their data with an empty ZooKeeper",
          "attach ZooKeeper's volumes again" + NO_COPY);
    }
    if (quorum.roles().contains(NodeRole.CONTROLLER) && kept < quorum.minAvailable()) {
      throw lost(
          rendered,
          observed,
          tooFew(
              kept,
              quorum,
              "controllers",
              "or the metadata can't be recovered, and the brokers treat their partitions as stray"),
          "attach the controllers' volumes again" + NO_COPY);
    }
  }

  private static String tooFew(long kept, WorkloadPlan quorum, String nodes, String why) {
    return "only volumes of %d of %d %s. At least %d must have a volume, %s"
        .formatted(kept, quorum.replicas(), nodes, quorum.minAvailable(), why);
  }

  /**
   * Returns the volumes of brokers that aren't in the plan. They may have the only replica of a
   * partition.
   */
  public static List<String> unused(RenderedPlan rendered, ExistingObjects observed) {
    List<String> nodes = PodNames.nodes(rendered.plan(), NodeRole.BROKER);
    return runs(rendered, observed, NodeRole.BROKER)
        ? List.of()
        : claims(rendered, observed)
            .filter(claim -> isOf(rendered, NodeRole.BROKER, claim.getMetadata().getLabels()))
            .map(claim -> claim.getMetadata().getName())
            .filter(claim -> nodes.stream().noneMatch(node -> PodNames.isClaimOf(claim, node)))
            .sorted()
            .toList();
  }

  private static ApplyException lost(
      RenderedPlan rendered, ExistingObjects observed, String others, String fix) {
    return new ApplyException(
        FailureCode.DATA_AT_RISK,
        "Cluster '"
            + rendered.plan().name()
            + "': volumes of "
            + Quantities.count(kept(rendered, observed, NodeRole.BROKER), "broker")
            + " were kept, but "
            + others
            + "; nothing was changed\n  fix: "
            + fix
            + ". Only if all topics and records may be lost, delete the volumes of this cluster's brokers in namespace "
            + PodNames.namespace(rendered.plan(), NodeRole.BROKER)
            + " instead");
  }

  /**
   * Checks whether nodes of a role exist. While one of them is stopped, their StatefulSet is
   * missing, but the other pods run.
   */
  private static boolean runs(RenderedPlan rendered, ExistingObjects observed, NodeRole role) {
    return Stream.concat(observed.all(StatefulSet.class), observed.all(Pod.class))
        .map(HasMetadata::getMetadata)
        .filter(there -> there.getDeletionTimestamp() == null)
        .anyMatch(there -> isOf(rendered, role, there.getLabels()));
  }

  private static long kept(RenderedPlan rendered, ExistingObjects observed, NodeRole role) {
    return claims(rendered, observed)
        .filter(claim -> isOf(rendered, role, claim.getMetadata().getLabels()))
        .count();
  }

  private static Stream<PersistentVolumeClaim> claims(
      RenderedPlan rendered, ExistingObjects observed) {
    return observed
        .all(PersistentVolumeClaim.class)
        .filter(claim -> claim.getMetadata().getDeletionTimestamp() == null)
        .filter(claim ->
            Stream.of(NodeRole.values())
                .anyMatch(role -> isOf(rendered, role, claim.getMetadata().getLabels())));
  }

  private static boolean isOf(RenderedPlan rendered, NodeRole role, Map<String, String> labels) {
    return NodeLayout.of(rendered.plan().spec(), role).isIn(labels);
  }
}
