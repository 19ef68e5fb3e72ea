package dev.slipway.kubernetes.render;

import dev.slipway.core.internal.layout.NodeSelection;
import dev.slipway.core.model.AntiAffinity;
import dev.slipway.core.model.NodeRequirement;
import dev.slipway.core.model.SpreadSpec;
import dev.slipway.kubernetes.internal.image.RackLookup;
import dev.slipway.kubernetes.internal.image.Workload;
import dev.slipway.kubernetes.spi.RenderContext;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.AffinityBuilder;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorBuilder;
import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.fabric8.kubernetes.api.model.PodAffinityTerm;
import io.fabric8.kubernetes.api.model.PodAffinityTermBuilder;
import io.fabric8.kubernetes.api.model.PodAntiAffinityBuilder;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.api.model.TolerationBuilder;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraint;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraintBuilder;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Determines the Kubernetes nodes on which the pods of one kind may run. */
final class Placement {
  static final String HOSTNAME_LABEL = "kubernetes.io/hostname";
  private static final int MOST_WEIGHT = 100;

  private final Workload workload;
  private final RenderContext context;

  Placement(Workload workload, RenderContext context) {
    this.workload = workload;
    this.context = context;
  }

  /** Returns the labels that a Kubernetes node must have: the user's and those of contributions. */
  Map<String, String> machineLabels() {
    Map<String, String> labels = new TreeMap<>(workload.placement().nodeSelector());
    labels.putAll(workload.added().machineLabels());
    return labels;
  }

  /**
   * Returns the affinity to nodes and the anti-affinity to other pods. A broker with a rack needs a
   * node with its label.
   */
  @Nullable Affinity affinity() {
    List<NodeSelectorRequirement> conditions =
        Stream.concat(
                workload.placement().nodeAffinity().stream(),
                RackLookup.label(workload).map(NodeRequirement::exists).stream())
            .distinct()
            .map(
                condition ->
                    new NodeSelectorRequirement(
                        condition.key(),
                        NodeSelection.word(condition.operator()),
                        condition.values()))
            .toList();
    Affinity apart = antiAffinity();
    return conditions.isEmpty()
        ? apart
        : (apart == null ? new AffinityBuilder() : apart.edit())
            .withNewNodeAffinity()
            .withNewRequiredDuringSchedulingIgnoredDuringExecution()
            .addNewNodeSelectorTerm()
            .withMatchExpressions(conditions)
            .endNodeSelectorTerm()
            .endRequiredDuringSchedulingIgnoredDuringExecution()
            .endNodeAffinity()
            .build();
  }

  /**
   * Returns the anti-affinity of the pods. A preference for different hosts is left out if these
   * are required anyway.
   */
  private @Nullable Affinity antiAffinity() {
    AntiAffinity specified = workload.placement().antiAffinity();
    Set<String> required = new LinkedHashSet<>();
    if (specified == AntiAffinity.REQUIRED) {
      required.add(HOSTNAME_LABEL);
    }
    required.addAll(workload.added().apart());
    boolean preferred = specified == AntiAffinity.PREFERRED && !required.contains(HOSTNAME_LABEL);
    if (required.isEmpty() && !preferred) {
      return null;
    }
    PodAntiAffinityBuilder apart =
        new PodAntiAffinityBuilder()
            .withRequiredDuringSchedulingIgnoredDuringExecution(
                required.stream().map(this::podsOnOne).toList());
    if (preferred) {
      apart
          .addNewPreferredDuringSchedulingIgnoredDuringExecution()
          .withWeight(MOST_WEIGHT)
          .withPodAffinityTerm(podsOnOne(HOSTNAME_LABEL))
          .endPreferredDuringSchedulingIgnoredDuringExecution();
    }
    return new AffinityBuilder().withPodAntiAffinity(apart.build()).build();
  }

  private PodAffinityTerm podsOnOne(String topologyKey) {
    return new PodAffinityTermBuilder()
        .withLabelSelector(pods())
        .withTopologyKey(topologyKey)
        .build();
  }

  List<TopologySpreadConstraint> spread() {
    return workload.placement().spread().stream().map(this::spread).toList();
  }

  /**
   * Returns one topology spread constraint. API servers before 1.27 don't support a minimum number
   * of domains. There, pods are spread evenly over the existing domains.
   */
  private TopologySpreadConstraint spread(SpreadSpec spread) {
    TopologySpreadConstraintBuilder constraint =
        new TopologySpreadConstraintBuilder()
            .withMaxSkew(1)
            .withTopologyKey(spread.topologyKey())
            .withWhenUnsatisfiable("DoNotSchedule")
            .withLabelSelector(pods());
    if (context.version().atLeast(1, 27) && spread.minDomains() > 1) {
      constraint.withMinDomains(spread.minDomains());
    }
    return constraint.build();
  }

  List<Toleration> tolerations() {
    return workload.placement().tolerations().stream()
        .map(
            toleration ->
                new TolerationBuilder()
                    .withKey(toleration.key())
                    .withOperator(toleration.value().isPresent() ? "Equal" : "Exists")
                    .withValue(toleration.value().orElse(null))
                    .withEffect(toleration.effect().orElse(null))
                    .build())
        .toList();
  }

  private LabelSelector pods() {
    return new LabelSelectorBuilder().withMatchLabels(context.selector(workload.role())).build();
  }
}
