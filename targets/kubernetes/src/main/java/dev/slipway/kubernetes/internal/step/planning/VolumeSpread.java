package dev.slipway.kubernetes.internal.step.planning;

import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.kubernetes.internal.call.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.call.observe.FactsReader;
import dev.slipway.kubernetes.internal.call.session.PagedList;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.render.image.PatchRecord;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraint;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The topology spread constraints of nodes with volumes. They are required while volumes are
 * created, and only preferred afterwards. A volume can't leave its zone, so a required constraint
 * would keep its pod pending while another zone is down or has fewer pods.
 *
 * <p>The digests of pods are those of the required form, so a change between both restarts none.
 */
public final class VolumeSpread {
  private static final String REQUIRED = "DoNotSchedule";
  private static final String PREFERRED = "ScheduleAnyway";

  private VolumeSpread() {}

  /** Returns the objects with preferred constraints for each workload that has all its volumes. */
  static RenderedPlan withVolumes(RenderedPlan rendered, TargetContext target) {
    return rendered.replacing(
        rendered.plan().workloads().stream()
            .flatMap(nodes ->
                preferring(rendered, nodes.role())
                    .filter(set -> haveVolumes(nodes, target.client()))
                    .stream())
            .toList(),
        target.providers());
  }

  private static boolean haveVolumes(WorkloadPlan nodes, KubernetesClient client) {
    try {
      List<PersistentVolumeClaim> claims =
          PagedList.of(client.persistentVolumeClaims().inNamespace(nodes.identity().namespace()));
      return nodes.nodes().stream().allMatch(node -> hasVolume(node.name(), claims.stream()));
    } catch (KubernetesClientException e) {
      // The check of permissions reports all that are missing.
      FactsReader.requireForbidden(e);
      return false;
    }
  }

  /** Checks whether the claim of a node is among these, and is bound. */
  public static boolean hasVolume(String node, Stream<PersistentVolumeClaim> claims) {
    return claims.anyMatch(claim ->
        PodNames.isClaimOf(claim.getMetadata().getName(), node)
            && !claim.isMarkedForDeletion()
            && claim.getStatus() != null
            && "Bound".equals(claim.getStatus().getPhase()));
  }

  /**
   * Returns the StatefulSet of a role with preferred constraints. It is empty without volumes or
   * constraints, and if a patch has changed the constraints.
   */
  public static Optional<StatefulSet> preferring(RenderedPlan rendered, NodeRole role) {
    return rendered
        .set(role)
        .filter(set ->
            !set.getSpec().getVolumeClaimTemplates().isEmpty()
                && !constraints(set).isEmpty()
                && !PatchRecord.has(set, "spec.template.spec.topologySpreadConstraints"))
        .map(set -> {
          StatefulSet copy = set.edit().build();
          for (TopologySpreadConstraint constraint : constraints(copy)) {
            constraint.setWhenUnsatisfiable(PREFERRED);
            constraint.setMinDomains(null);
          }
          return copy;
        });
  }

  public static List<TopologySpreadConstraint> constraints(StatefulSet set) {
    return set.getSpec().getTemplate().getSpec().getTopologySpreadConstraints();
  }

  /** Checks whether a pod that has its volume may wait because of a required constraint. */
  public static boolean keepsPending(Pod pod, ExistingObjects observed) {
    return pod.getSpec() != null
        && pod.getSpec().getNodeName() == null
        && pod.getSpec().getTopologySpreadConstraints().stream()
            .anyMatch(constraint -> REQUIRED.equals(constraint.getWhenUnsatisfiable()))
        && hasVolume(pod.getMetadata().getName(), observed.all(PersistentVolumeClaim.class));
  }
}
