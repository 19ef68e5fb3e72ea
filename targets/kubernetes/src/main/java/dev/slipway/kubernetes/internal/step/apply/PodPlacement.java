package dev.slipway.kubernetes.internal.step.apply;

import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.AffinityBuilder;
import io.fabric8.kubernetes.api.model.NodeAffinity;
import io.fabric8.kubernetes.api.model.NodeSelector;
import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.fabric8.kubernetes.api.model.NodeSelectorTerm;
import io.fabric8.kubernetes.api.model.PodAffinityTerm;
import io.fabric8.kubernetes.api.model.PodAntiAffinity;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraint;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The rules that decide on which Kubernetes nodes a pod may run. They are compared as they are
 * written, so no Kubernetes node is read.
 */
public record PodPlacement(PodSpec pod) {

  /** The annotation of a pod template that also admits the placement before a move. */
  public static final String BOTH = "slipway.dev/admits-former-placement";

  /** The fields of a pod that have these rules. */
  static final List<String> FIELDS =
      List.of("nodeSelector", "affinity", "tolerations", "topologySpreadConstraints");

  /** The prefix of the taints for which Kubernetes itself adds tolerations. */
  private static final String OWN_TAINTS = "node.kubernetes.io/";

  /** Checks whether these rules admit a pod wherever other rules do. */
  public boolean admits(PodPlacement other) {
    return other.terms().stream().allMatch(this::admits)
        && pod.getTolerations().containsAll(other.tolerations().toList())
        && other.apart().containsAll(apart());
  }

  private boolean admits(NodeSelectorTerm other) {
    return terms().stream()
        .anyMatch(term ->
            other.getMatchExpressions().containsAll(term.getMatchExpressions())
                && other.getMatchFields().containsAll(term.getMatchFields()));
  }

  /** Checks whether other rules select and spread by a label of Kubernetes nodes as these do. */
  public boolean usesLabelAs(PodPlacement other, String label) {
    return requirements(label).equals(other.requirements(label))
        && spreadLabels().contains(label) == other.spreadLabels().contains(label);
  }

  /** Returns the requirements of each term for a label. */
  private Set<Set<NodeSelectorRequirement>> requirements(String label) {
    return terms().stream()
        .map(term ->
            term.getMatchExpressions().stream()
                .filter(requirement -> requirement.getKey().equals(label))
                .collect(Collectors.toSet()))
        .collect(Collectors.toSet());
  }

  /** Returns the labels of Kubernetes nodes over whose values the pods are spread. */
  public List<String> spreadLabels() {
    return pod.getTopologySpreadConstraints().stream()
        .map(TopologySpreadConstraint::getTopologyKey)
        .toList();
  }

  /** Returns a copy of the pod that may also run wherever other rules admit a pod. */
  public PodSpec or(List<PodPlacement> others) {
    List<PodPlacement> all = Stream.concat(Stream.of(this), others.stream()).toList();
    List<NodeSelectorTerm> terms =
        all.stream().flatMap(one -> one.terms().stream()).distinct().toList();
    // An empty term would match no Kubernetes node.
    boolean admitsAll = terms.contains(new NodeSelectorTerm());
    AffinityBuilder affinity =
        affinity()
            .edit()
            .editOrNewNodeAffinity()
            .withRequiredDuringSchedulingIgnoredDuringExecution(
                admitsAll ? null : new NodeSelector(terms))
            .endNodeAffinity()
            .editOrNewPodAntiAffinity()
            .withRequiredDuringSchedulingIgnoredDuringExecution(
                apart().stream()
                    .filter(term -> others.stream().allMatch(one -> one.apart().contains(term)))
                    .toList())
            .endPodAntiAffinity();
    return pod.edit()
        .withNodeSelector(Map.of())
        .withAffinity(affinity.build())
        .withTopologySpreadConstraints(
            pod.getTopologySpreadConstraints().stream()
                .filter(spread ->
                    others.stream()
                        .allMatch(one -> one.spreadLabels().contains(spread.getTopologyKey())))
                .toList())
        .withTolerations(
            Stream.concat(
                    pod.getTolerations().stream(),
                    others.stream().flatMap(PodPlacement::tolerations))
                .distinct()
                .toList())
        .build();
  }

  /** Returns the terms of which a Kubernetes node must match one, each with the node selector. */
  public List<NodeSelectorTerm> terms() {
    List<NodeSelectorRequirement> selector =
        new TreeMap<>(pod.getNodeSelector())
            .entrySet().stream()
                .map(label ->
                    new NodeSelectorRequirement(label.getKey(), "In", List.of(label.getValue())))
                .toList();
    return Optional.ofNullable(affinity().getNodeAffinity())
        .map(NodeAffinity::getRequiredDuringSchedulingIgnoredDuringExecution)
        .map(NodeSelector::getNodeSelectorTerms)
        .orElse(List.of(new NodeSelectorTerm()))
        .stream()
        .map(term -> term.edit().addAllToMatchExpressions(selector).build())
        .toList();
  }

  /** Returns the affinity, which may have no rules. */
  public Affinity affinity() {
    return Optional.ofNullable(pod.getAffinity()).orElseGet(Affinity::new);
  }

  private List<PodAffinityTerm> apart() {
    return Optional.ofNullable(affinity().getPodAntiAffinity())
        .map(PodAntiAffinity::getRequiredDuringSchedulingIgnoredDuringExecution)
        .orElse(List.of());
  }

  private Stream<Toleration> tolerations() {
    return pod.getTolerations().stream()
        .filter(toleration -> !String.valueOf(toleration.getKey()).startsWith(OWN_TAINTS));
  }
}
