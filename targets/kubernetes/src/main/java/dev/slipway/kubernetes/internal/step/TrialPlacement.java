package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodePlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.internal.render.template.PodTemplates;
import dev.slipway.kubernetes.internal.step.apply.PodPlacement;
import dev.slipway.kubernetes.internal.step.apply.VolumeMove;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.AffinityBuilder;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorBuilder;
import io.fabric8.kubernetes.api.model.LabelSelectorRequirement;
import io.fabric8.kubernetes.api.model.NodeSelector;
import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodAffinityTerm;
import io.fabric8.kubernetes.api.model.PodAffinityTermBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraint;
import io.fabric8.kubernetes.api.model.WeightedPodAffinityTerm;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The rules with which the scheduler places a trial pod as it would place the node's next pod. The
 * trial counts instead of the node's present pod.
 *
 * @param present the present pod of the node
 * @param nodes the names of all nodes of its StatefulSet
 * @param rackLabel the label of Kubernetes nodes that has the node's rack
 */
record TrialPlacement(
    PodPlacement planned, Pod present, List<String> nodes, Optional<String> rackLabel) {

  /** The label with the name of a pod, which a trial pod also needs for its spread. */
  static final String POD_NAME = "statefulset.kubernetes.io/pod-name";

  private static final String ZONE = "topology.kubernetes.io/zone";

  /** Less than the weight of the anti-affinity between nodes. */
  private static final int ZONE_WEIGHT = 50;

  static TrialPlacement of(ClusterPlan plan, VolumeMove move, Pod present) {
    return new TrialPlacement(
        move.placement(),
        present,
        move.workload().nodes().stream().map(NodePlan::name).toList(),
        plan.spec().kafka().rackLabel().filter(any -> move.workload().role() == NodeRole.BROKER));
  }

  /** Checks whether the planned rules ask no more of a Kubernetes node than the present ones. */
  boolean admitsPresentNode() {
    return planned.admits(former())
        && addedRequests().isEmpty()
        && planned.spreadLabels().stream().allMatch(this::isUnchanged);
  }

  /** Returns how much more of each resource the server of the next pod requests. */
  Map<String, Quantity> addedRequests() {
    Map<String, Quantity> before = requests(present.getSpec());
    Map<String, Quantity> added = new TreeMap<>();
    requests(planned.pod())
        .forEach((resource, amount) -> {
          BigDecimal more =
              amount
                  .getNumericalAmount()
                  .subtract(before.getOrDefault(resource, new Quantity("0")).getNumericalAmount());
          if (more.signum() > 0) {
            added.put(resource, new Quantity(more.toPlainString()));
          }
        });
    return added;
  }

  private static Map<String, Quantity> requests(PodSpec pod) {
    return pod.getContainers().stream()
        .findFirst()
        .map(Container::getResources)
        .map(ResourceRequirements::getRequests)
        .orElse(Map.of());
  }

  /** Returns the labels whose values the next Kubernetes node must share with the present one. */
  List<String> keptLabels() {
    return Stream.concat(rackLabel.stream(), planned.spreadLabels().stream())
        .filter(label -> !label.equals(PodTemplates.HOSTNAME) && isUnchanged(label))
        .distinct()
        .toList();
  }

  private boolean isUnchanged(String label) {
    return planned.usesLabelAs(former(), label);
  }

  private PodPlacement former() {
    return new PodPlacement(present.getSpec());
  }

  /** Returns a pod without containers that runs only on the present Kubernetes node. */
  PodSpec onPresentNode() {
    NodeSelectorRequirement name =
        new NodeSelectorRequirement(
            "metadata.name", "In", List.of(present.getSpec().getNodeName()));
    return pod(
        affinity()
            .editOrNewNodeAffinity()
            .withRequiredDuringSchedulingIgnoredDuringExecution(
                new NodeSelector(
                    planned.terms().stream()
                        .map(term -> term.edit().addToMatchFields(name).build())
                        .toList()))
            .endNodeAffinity()
            .build(),
        List.of());
  }

  /**
   * Returns a pod without containers that is scheduled only if the present Kubernetes node meets
   * the changed rules. A node affinity would hide all other Kubernetes nodes from the spread.
   */
  PodSpec besidePresentPod(String trial) {
    return pod(
        affinity()
            .editOrNewPodAffinity()
            .addToRequiredDuringSchedulingIgnoredDuringExecution(
                withPresentPod(PodTemplates.HOSTNAME))
            .endPodAffinity()
            .build(),
        spread(trial, label -> !isUnchanged(label)));
  }

  /** Returns a pod without containers whose Kubernetes node the scheduler chooses. */
  PodSpec onAnyNode(String trial) {
    List<String> kept = keptLabels();
    return pod(
            affinity()
                .editOrNewPodAffinity()
                .addAllToRequiredDuringSchedulingIgnoredDuringExecution(
                    kept.stream().map(this::withPresentPod).toList())
                .addToPreferredDuringSchedulingIgnoredDuringExecution(
                    new WeightedPodAffinityTerm(withPresentPod(ZONE), ZONE_WEIGHT))
                .endPodAffinity()
                .build(),
            spread(trial, label -> !kept.contains(label)))
        .edit()
        .withPriorityClassName(planned.pod().getPriorityClassName())
        .withRuntimeClassName(planned.pod().getRuntimeClassName())
        .build();
  }

  private PodSpec pod(Affinity affinity, List<TopologySpreadConstraint> spread) {
    return new PodSpecBuilder()
        .withSchedulerName(planned.pod().getSchedulerName())
        .withNodeSelector(planned.pod().getNodeSelector())
        .withTolerations(planned.pod().getTolerations())
        .withAffinity(affinity)
        .withTopologySpreadConstraints(spread)
        .build();
  }

  /** Returns the planned affinity, with an anti-affinity that ignores the present pod. */
  private AffinityBuilder affinity() {
    Affinity copy = planned.affinity().edit().build();
    Stream.ofNullable(copy.getPodAntiAffinity())
        .flatMap(rules ->
            Stream.concat(
                rules.getRequiredDuringSchedulingIgnoredDuringExecution().stream(),
                rules.getPreferredDuringSchedulingIgnoredDuringExecution().stream()
                    .map(WeightedPodAffinityTerm::getPodAffinityTerm)))
        .forEach(term ->
            term.setLabelSelector(
                new LabelSelectorBuilder(term.getLabelSelector())
                    .addToMatchExpressions(
                        new LabelSelectorRequirement(POD_NAME, "NotIn", List.of(name())))
                    .build()));
    return copy.edit();
  }

  /** Returns constraints that are required, since the trial decides where the volume is. */
  private List<TopologySpreadConstraint> spread(String trial, Predicate<String> labels) {
    return planned.pod().getTopologySpreadConstraints().stream()
        .filter(constraint -> labels.test(constraint.getTopologyKey()))
        .map(constraint ->
            constraint
                .edit()
                .withWhenUnsatisfiable("DoNotSchedule")
                .withLabelSelector(
                    named(nodes.stream().map(node -> node.equals(name()) ? trial : node).toList()))
                .build())
        .toList();
  }

  private PodAffinityTerm withPresentPod(String label) {
    return new PodAffinityTermBuilder()
        .withLabelSelector(named(List.of(name())))
        .withTopologyKey(label)
        .build();
  }

  private static LabelSelector named(List<String> pods) {
    return new LabelSelectorBuilder()
        .withMatchExpressions(new LabelSelectorRequirement(POD_NAME, "In", pods))
        .build();
  }

  private String name() {
    return present.getMetadata().getName();
  }
}
