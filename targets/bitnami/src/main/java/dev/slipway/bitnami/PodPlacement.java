package dev.slipway.bitnami;

import dev.slipway.core.model.AntiAffinity;
import dev.slipway.core.model.NodeRequirement;
import dev.slipway.core.model.PlacementSpec;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.NodeAffinity;
import io.fabric8.kubernetes.api.model.NodeSelector;
import io.fabric8.kubernetes.api.model.NodeSelectorTerm;
import io.fabric8.kubernetes.api.model.PodAffinity;
import io.fabric8.kubernetes.api.model.PodAffinityTerm;
import io.fabric8.kubernetes.api.model.PodAntiAffinity;
import io.fabric8.kubernetes.api.model.WeightedPodAffinityTerm;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Translates the rules by which the pods of one kind of node are scheduled. */
record PodPlacement(ChartNodes nodes, Findings findings) {
  private static final String HOSTNAME = "kubernetes.io/hostname";
  private static final Map<String, NodeRequirement.Operator> OPERATORS =
      Map.of(
          "In",
          NodeRequirement.Operator.IN,
          "NotIn",
          NodeRequirement.Operator.NOT_IN,
          "Exists",
          NodeRequirement.Operator.EXISTS,
          "DoesNotExist",
          NodeRequirement.Operator.DOES_NOT_EXIST);

  PlacementSpec read() {
    PlacementSpec.Builder placement = PlacementSpec.builder();
    new TreeMap<>(nodes.template().getNodeSelector()).forEach(placement::nodeSelector);
    for (io.fabric8.kubernetes.api.model.Toleration toleration :
        nodes.template().getTolerations()) {
      if (toleration.getKey() == null) {
        refuse("toleration", "one without a key", "list the keys of the taints");
      } else {
        placement.toleration(
            new dev.slipway.core.model.Toleration(
                toleration.getKey(),
                "Exists".equals(toleration.getOperator())
                    ? Optional.empty()
                    : Optional.of(Objects.requireNonNullElse(toleration.getValue(), "")),
                Optional.ofNullable(toleration.getEffect())));
      }
    }
    Affinity affinity =
        Objects.requireNonNullElseGet(nodes.template().getAffinity(), Affinity::new);
    Optional.ofNullable(affinity.getNodeAffinity())
        .ifPresent(rules -> nodeAffinity(rules, placement));
    placement.antiAffinity(
        antiAffinity(
            Objects.requireNonNullElseGet(affinity.getPodAntiAffinity(), PodAntiAffinity::new)));
    if (affinity.getPodAffinity() != null && !affinity.getPodAffinity().equals(new PodAffinity())) {
      omit("the affinity to other pods");
    }
    if (!nodes.template().getTopologySpreadConstraints().isEmpty()) {
      omit("the topology spread, for which placement(...) has spread(...),");
    }
    return placement.build();
  }

  private void nodeAffinity(NodeAffinity affinity, PlacementSpec.Builder placement) {
    if (!affinity.getPreferredDuringSchedulingIgnoredDuringExecution().isEmpty()) {
      omit("the preferred node affinity");
    }
    List<NodeSelectorTerm> terms =
        Optional.ofNullable(affinity.getRequiredDuringSchedulingIgnoredDuringExecution())
            .map(NodeSelector::getNodeSelectorTerms)
            .orElse(List.of());
    if (terms.size() > 1
        || terms.stream()
            .anyMatch(
                term ->
                    !term.getMatchFields().isEmpty()
                        || term.getMatchExpressions().stream()
                            .anyMatch(
                                expression -> !OPERATORS.containsKey(expression.getOperator())))) {
      refuse(
          "node affinity",
          terms.size() + " terms",
          "use one term with " + new TreeSet<>(OPERATORS.keySet()));
      return;
    }
    terms.stream()
        .flatMap(term -> term.getMatchExpressions().stream())
        .forEach(
            expression ->
                placement.nodeAffinity(
                    new NodeRequirement(
                        expression.getKey(),
                        Objects.requireNonNull(OPERATORS.get(expression.getOperator())),
                        expression.getValues())));
  }

  private AntiAffinity antiAffinity(PodAntiAffinity affinity) {
    List<PodAffinityTerm> required = affinity.getRequiredDuringSchedulingIgnoredDuringExecution();
    List<PodAffinityTerm> preferred =
        affinity.getPreferredDuringSchedulingIgnoredDuringExecution().stream()
            .map(WeightedPodAffinityTerm::getPodAffinityTerm)
            .toList();
    Stream.concat(required.stream(), preferred.stream())
        .map(PodAffinityTerm::getTopologyKey)
        .filter(key -> !key.equals(HOSTNAME))
        .forEach(
            key ->
                omit(
                    "the anti-affinity by " + key + ", for which placement(...) has spread(...),"));
    if (!required.isEmpty()) {
      return AntiAffinity.REQUIRED;
    }
    return preferred.isEmpty() ? AntiAffinity.NONE : AntiAffinity.PREFERRED;
  }

  private void omit(String what) {
    findings.omit(nodes.name() + ": " + what + " is left out");
  }

  private void refuse(String what, String value, String fix) {
    findings.refuse(
        nodes.place() + ", " + what,
        value,
        "one that placement(...) can express",
        fix + ", and upgrade the release");
  }
}
