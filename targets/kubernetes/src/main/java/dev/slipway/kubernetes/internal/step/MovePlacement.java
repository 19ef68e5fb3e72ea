package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.plan.NodePlan;
import dev.slipway.kubernetes.internal.call.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.call.session.PagedList;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.step.apply.ClaimTemplates;
import dev.slipway.kubernetes.internal.step.apply.PodPlacement;
import dev.slipway.kubernetes.internal.step.apply.VolumeMove;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import dev.slipway.kubernetes.internal.step.planning.VolumeSpread;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The pod template of a StatefulSet whose nodes move to other volumes and to another placement. A
 * former volume may be usable only with the former placement. So the template admits both, and a
 * pod that is evicted before its move starts again. Only pods that get a new volume are created
 * with the planned placement alone.
 */
record MovePlacement(Rollout rollout, VolumeMove move) {

  /** Returns the placements of the nodes that move, unless the planned one admits them. */
  static List<PodPlacement> former(VolumeMove move, Difference difference) {
    if (move.claims().isEmpty()) {
      return List.of();
    }
    Map<String, Pod> pods = difference.pods();
    return Stream.concat(
            difference.observed().like(move.set()).stream()
                .map(there -> ((StatefulSet) there).getSpec().getTemplate().getSpec()),
            move.claims().keySet().stream()
                .flatMap(node -> Stream.ofNullable(pods.get(node.name())))
                .map(Pod::getSpec))
        .map(PodPlacement::new)
        .filter(placement -> !move.placement().admits(placement))
        .toList();
  }

  /** Returns the nodes whose pods were created with both placements. */
  static List<String> withBoth(VolumeMove move, Map<String, Pod> pods) {
    return move.workload().nodes().stream()
        .map(NodePlan::name)
        .filter(name ->
            Stream.ofNullable(pods.get(name))
                .anyMatch(pod -> pod.getMetadata().getAnnotations().containsKey(PodPlacement.BOTH)))
        .toList();
  }

  private List<PodPlacement> former() {
    return former(move, rollout.difference());
  }

  /** Admits both placements, after the pods without volumes exist with the planned one. */
  void begin() {
    if (former().isEmpty()) {
      return;
    }
    PodOperations pods = rollout.pods();
    List<PersistentVolumeClaim> claims = claims();
    List<String> withoutVolume =
        PodNames.nodes(rollout.plan(), move.workload().role()).stream()
            .filter(node -> !VolumeSpread.hasVolume(node, claims.stream()))
            .toList();
    pods.restart().replaceIdle(pods.outdated().stream().filter(withoutVolume::contains).toList());
    pods.readiness().awaitExisting(withoutVolume, pods.outdated(), Set.of());
    update();
  }

  /** Gives the next pod the planned placement alone. */
  void usePlanned() {
    if (!former().isEmpty()) {
      apply(UnaryOperator.identity());
    }
  }

  /** Admits both placements if a node still has its former volume, and else the planned one. */
  void update() {
    if (former().isEmpty()) {
      return;
    }
    Set<String> present =
        claims().stream()
            .filter(claim -> !claim.isMarkedForDeletion())
            .map(claim -> claim.getMetadata().getUid())
            .collect(Collectors.toSet());
    List<String> remaining =
        move.claims().entrySet().stream()
            .filter(node -> present.contains(node.getValue().getMetadata().getUid()))
            .map(node -> node.getKey().name())
            .toList();
    if (remaining.isEmpty()) {
      usePlanned();
      return;
    }
    apply(planned ->
        planned
            .edit()
            .editMetadata()
            .addToAnnotations(PodPlacement.BOTH, "true")
            .endMetadata()
            .withSpec(new PodPlacement(planned.getSpec()).or(former()))
            .build());
    replacePending(remaining);
  }

  /**
   * Replaces the pods that were created with the planned placement, and can't reach their volumes.
   */
  private void replacePending(List<String> nodes) {
    PodOperations pods = rollout.pods();
    Map<String, Pod> now = pods.watch().pods();
    List<String> admitted = withBoth(move, now);
    List<Pod> pending =
        nodes.stream()
            .filter(node -> !admitted.contains(node))
            .flatMap(node -> Stream.ofNullable(now.get(node)))
            .filter(pod -> pod.getSpec().getNodeName() == null)
            .toList();
    pending.forEach(rollout.context().writer()::delete);
    pods.readiness()
        .awaitExisting(
            pending.stream().map(pod -> pod.getMetadata().getName()).toList(),
            List.of(),
            pending.stream().map(pod -> pod.getMetadata().getUid()).collect(Collectors.toSet()));
  }

  /** Restarts the pods that were created with both placements, since they may be on any of them. */
  void end() {
    List<String> nodes = withBoth(move, rollout.pods().watch().pods());
    if (!nodes.isEmpty()) {
      rollout.pods().restart().run(move.workload(), nodes);
      rollout.noteRestart();
    }
  }

  private List<PersistentVolumeClaim> claims() {
    return PagedList.of(
        rollout
            .context()
            .client()
            .persistentVolumeClaims()
            .inNamespace(move.workload().identity().namespace()));
  }

  private void apply(UnaryOperator<PodTemplateSpec> change) {
    DeployContext context = rollout.context();
    StatefulSet there = NodeMove.existingSet(rollout, move);
    StatefulSet set = move.set().edit().build();
    // Other steps change these fields.
    set.getSpec().setReplicas(there.getSpec().getReplicas());
    set.getSpec()
        .getTemplate()
        .getSpec()
        .setTopologySpreadConstraints(
            VolumeSpread.constraints(
                VolumeSpread.preferring(rollout.difference().rendered(), move.workload().role())
                    .orElse(move.set())));
    set.getSpec().setTemplate(change.apply(set.getSpec().getTemplate()));
    if (ClaimTemplates.nameNode(there)) {
      set.getSpec().setVolumeClaimTemplates(there.getSpec().getVolumeClaimTemplates());
    }
    context
        .applier()
        .apply(
            context.applier().changes(List.of(set), ExistingObjects.of(List.of(there))).keySet());
  }
}
