package dev.slipway.it.simulation;

import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.NodeAffinity;
import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PodSpec;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The model of the scheduler. It knows node selectors, node affinity and local volumes. */
final class SchedulerModel {
  static final String ZONE = "topology.kubernetes.io/zone";

  /** True if a pod needs its placement, and the Kubernetes node of its volume. */
  boolean hasLocalVolumes;

  /** The Kubernetes nodes of the volumes, by the uids of their claims. */
  private final Map<String, String> volumes = new HashMap<>();

  /**
   * Returns the Kubernetes node of a new pod; empty if none fits.
   *
   * @param first the index of the Kubernetes node that is tried first
   */
  Optional<String> place(PodSpec pod, int first, List<PersistentVolumeClaim> claims) {
    Optional<String> chosen =
        IntStream.range(first, first + KubernetesModel.NODES)
            .mapToObj(index -> "node" + (index % KubernetesModel.NODES + 1))
            .filter(node ->
                !hasLocalVolumes
                    || (admits(pod, node) && claims.stream().allMatch(claim -> isOn(claim, node))))
            .findFirst();
    chosen.ifPresent(
        node -> claims.forEach(claim -> volumes.put(claim.getMetadata().getUid(), node)));
    return chosen;
  }

  private boolean isOn(PersistentVolumeClaim claim, String node) {
    String selected =
        claim
            .getMetadata()
            .getAnnotations()
            .getOrDefault("volume.kubernetes.io/selected-node", node);
    return volumes.getOrDefault(claim.getMetadata().getUid(), selected).equals(node);
  }

  private static boolean admits(PodSpec pod, String node) {
    Map<String, String> labels = Map.of(ZONE, node.replace("node", "zone-"), "metadata.name", node);
    return labels.entrySet().containsAll(pod.getNodeSelector().entrySet())
        && Optional.ofNullable(pod.getAffinity())
            .map(Affinity::getNodeAffinity)
            .map(NodeAffinity::getRequiredDuringSchedulingIgnoredDuringExecution)
            .map(selector ->
                selector.getNodeSelectorTerms().stream()
                    .anyMatch(term ->
                        Stream.concat(
                                term.getMatchExpressions().stream(), term.getMatchFields().stream())
                            .allMatch(requirement -> meets(requirement, labels))))
            .orElse(true);
  }

  private static boolean meets(NodeSelectorRequirement requirement, Map<String, String> labels) {
    String value = labels.get(requirement.getKey());
    return switch (requirement.getOperator()) {
      case "In" -> requirement.getValues().contains(value);
      case "Exists" -> value != null;
      default -> throw new AssertionError("the model lacks " + requirement);
    };
  }
}
