package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.render.image.NodeAgent;
import dev.slipway.kubernetes.internal.render.image.SecretData;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import dev.slipway.kubernetes.internal.step.planning.VolumeSpread;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Finds the brokers whose volumes have had data. Only these check their volumes before a start. */
final class ServedBrokers {
  private ServedBrokers() {}

  static Optional<WorkloadPlan> brokers(ClusterPlan plan) {
    return plan.workload(NodeRole.BROKER)
        .filter(nodes ->
            nodes.replicas() > 1 && nodes.spec().storage() instanceof StorageSpec.Persistent);
  }

  static boolean areRecorded(Difference difference) {
    ClusterPlan plan = difference.rendered().plan();
    return brokers(plan).isEmpty()
        || recorded(difference).containsAll(PodNames.nodes(plan, NodeRole.BROKER));
  }

  private static Set<String> recorded(Difference difference) {
    return difference
        .observed()
        .light()
        .map(SecretData::files)
        .flatMap(files -> files.getOrDefault(NodeAgent.BROKERS_WITH_DATA, "").lines())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /**
   * Returns the names of the pods that are recorded, and of those that the existing objects show.
   */
  static Set<String> of(Difference difference) {
    ClusterPlan plan = difference.rendered().plan();
    Set<String> names = recorded(difference);
    List<String> all = PodNames.nodes(plan, NodeRole.BROKER);
    List<String> withoutVolume =
        all.stream()
            .filter(node ->
                !VolumeSpread.hasVolume(
                    node, difference.observed().all(PersistentVolumeClaim.class)))
            .toList();
    // Volumes outlive the file if the cluster is deleted. The others must be able to serve.
    if (names.isEmpty()
        && brokers(plan)
            .filter(nodes -> all.size() - withoutVolume.size() >= nodes.minAvailable())
            .isPresent()) {
      names.addAll(Difference.serves(plan, difference::isReady) ? all : withoutVolume);
    }
    all.stream().filter(difference::isReady).forEach(names::add);
    return names;
  }
}
