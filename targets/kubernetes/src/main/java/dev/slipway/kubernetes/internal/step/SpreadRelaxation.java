package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.kubernetes.internal.call.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.step.apply.Applier;
import dev.slipway.kubernetes.internal.step.planning.VolumeSpread;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraint;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Changes {@linkplain VolumeSpread spread constraints} of StatefulSets from required to preferred.
 * A pod keeps the constraints with which it was created, so this needn't wait until it is
 * scheduled.
 */
final class SpreadRelaxation {
  private SpreadRelaxation() {}

  /**
   * Changes each StatefulSet as soon as its pods without volumes exist with their final template.
   */
  static void run(Rollout rollout) {
    for (WorkloadPlan nodes : rollout.plan().workloads()) {
      Optional<StatefulSet> preferring =
          VolumeSpread.preferring(rollout.difference().rendered(), nodes.role());
      if (preferring.isPresent()) {
        PodOperations pods = rollout.pods();
        pods.readiness()
            .awaitExisting(
                PodNames.nodes(rollout.plan(), nodes.role()),
                pods.outdated(),
                deleteWithoutVolumes(nodes, rollout));
        apply(preferring.get(), rollout);
      }
    }
  }

  /** Deletes the outdated pods that wait for a volume, and returns their uids. */
  private static Set<String> deleteWithoutVolumes(WorkloadPlan nodes, Rollout rollout) {
    Set<String> deleted = new HashSet<>();
    for (String name : rollout.pods().outdated(nodes.role())) {
      Pod pod = rollout.pods().watch().pods().get(name);
      if (pod != null
          && pod.getSpec().getNodeName() == null
          && !VolumeSpread.hasVolume(
              name, rollout.difference().observed().all(PersistentVolumeClaim.class))) {

        rollout.context().tracker().report("restart", name + " is stopping");
        rollout.context().writer().delete(pod);
        deleted.add(pod.getMetadata().getUid());
      }
    }
    return deleted;
  }

  private static void apply(StatefulSet set, Rollout rollout) {
    DeployContext context = rollout.context();
    List<TopologySpreadConstraint> wanted = VolumeSpread.constraints(set);
    StatefulSet there = context.client().resource(set).get();
    if (there == null || VolumeSpread.constraints(there).equals(wanted)) {
      return;
    }
    Applier applier = context.applier();
    applier.apply(
        ZooKeeperServerRemoval.of(rollout.difference())
            .kept(
                List.copyOf(
                    applier.changes(List.of(set), ExistingObjects.of(List.of(there))).keySet())));
    // The required constraint stays if another field manager has applied it, too.
    context
        .writer()
        .merge(
            set,
            Map.of(
                "spec",
                Map.of("template", Map.of("spec", Map.of("topologySpreadConstraints", wanted)))));
  }
}
