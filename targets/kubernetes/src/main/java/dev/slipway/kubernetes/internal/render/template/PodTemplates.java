package dev.slipway.kubernetes.internal.render.template;

import dev.slipway.core.internal.layout.NodeSelection;
import dev.slipway.core.model.AntiAffinity;
import dev.slipway.core.model.MountSpec;
import dev.slipway.core.model.NodeRequirement;
import dev.slipway.core.model.PlacementSpec;
import dev.slipway.core.model.VariableSpec;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.AffinityBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.EnvVarSourceBuilder;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorBuilder;
import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.fabric8.kubernetes.api.model.PodAffinityTerm;
import io.fabric8.kubernetes.api.model.PodAffinityTermBuilder;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.api.model.TolerationBuilder;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraint;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraintBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Writes the options of pods as the fields of a pod template, which StatefulSets and Strimzi's
 * resources have in common.
 *
 * @param selector the labels that select the pods
 */
public record PodTemplates(PlacementSpec placement, Map<String, String> selector) {
  public static final String HOSTNAME = "kubernetes.io/hostname";

  private static final int MAX_WEIGHT = 100;

  /**
   * Returns the affinity to nodes and the anti-affinity between the pods.
   *
   * @param conditions all conditions for Kubernetes nodes
   * @param apart further labels of nodes whose values must differ between the pods
   */
  public Optional<Affinity> affinity(List<NodeRequirement> conditions, Collection<String> apart) {
    Set<String> required = new LinkedHashSet<>();
    if (placement.antiAffinity() == AntiAffinity.REQUIRED) {
      required.add(HOSTNAME);
    }
    required.addAll(apart);
    AffinityBuilder affinity = new AffinityBuilder();
    if (!required.isEmpty()) {
      affinity
          .editOrNewPodAntiAffinity()
          .withRequiredDuringSchedulingIgnoredDuringExecution(
              required.stream().map(this::podsOnOne).toList())
          .endPodAntiAffinity();
    }
    if (placement.antiAffinity() == AntiAffinity.PREFERRED && !required.contains(HOSTNAME)) {
      affinity
          .editOrNewPodAntiAffinity()
          .addNewPreferredDuringSchedulingIgnoredDuringExecution()
          .withWeight(MAX_WEIGHT)
          .withPodAffinityTerm(podsOnOne(HOSTNAME))
          .endPreferredDuringSchedulingIgnoredDuringExecution()
          .endPodAntiAffinity();
    }
    if (!conditions.isEmpty()) {
      affinity
          .withNewNodeAffinity()
          .withNewRequiredDuringSchedulingIgnoredDuringExecution()
          .addNewNodeSelectorTerm()
          .withMatchExpressions(
              conditions.stream()
                  .map(condition ->
                      new NodeSelectorRequirement(
                          condition.key(),
                          NodeSelection.word(condition.operator()),
                          condition.values()))
                  .toList())
          .endNodeSelectorTerm()
          .endRequiredDuringSchedulingIgnoredDuringExecution()
          .endNodeAffinity();
    }
    return Optional.of(affinity.build()).filter(rules -> !rules.equals(new Affinity()));
  }

  private PodAffinityTerm podsOnOne(String topologyKey) {
    return new PodAffinityTermBuilder()
        .withLabelSelector(pods())
        .withTopologyKey(topologyKey)
        .build();
  }

  /**
   * Returns the topology spread constraints.
   *
   * @param hasMinDomains whether the API server supports a minimum number of domains
   */
  public List<TopologySpreadConstraint> spread(boolean hasMinDomains) {
    return placement.spread().stream()
        .map(spread ->
            new TopologySpreadConstraintBuilder()
                .withMaxSkew(1)
                .withTopologyKey(spread.topologyKey())
                .withWhenUnsatisfiable("DoNotSchedule")
                .withLabelSelector(pods())
                .withMinDomains(
                    hasMinDomains && spread.minDomains() > 1 ? spread.minDomains() : null)
                .build())
        .toList();
  }

  public List<Toleration> tolerations() {
    return placement.tolerations().stream()
        .map(toleration ->
            new TolerationBuilder()
                .withKey(toleration.key())
                .withOperator(toleration.value().isPresent() ? "Equal" : "Exists")
                .withValue(toleration.value().orElse(null))
                .withEffect(toleration.effect().orElse(null))
                .build())
        .toList();
  }

  private LabelSelector pods() {
    return new LabelSelectorBuilder().withMatchLabels(selector).build();
  }

  /** Returns a variable whose value is in a Secret or a ConfigMap. */
  public static EnvVar variable(VariableSpec variable) {
    EnvVarSourceBuilder source = new EnvVarSourceBuilder();
    if (variable.kind() == VariableSpec.Kind.SECRET) {
      source.withNewSecretKeyRef(variable.key(), variable.source(), null);
    } else {
      source.withNewConfigMapKeyRef(variable.key(), variable.source(), null);
    }
    return new EnvVarBuilder().withName(variable.name()).withValueFrom(source.build()).build();
  }

  /** Returns the volume of a mount. */
  public static Volume volume(String name, MountSpec mount) {
    VolumeBuilder volume = new VolumeBuilder().withName(name);
    return (switch (mount.kind()) {
          case SECRET -> volume.withNewSecret().withSecretName(mount.source()).endSecret();
          case CONFIG_MAP -> volume.withNewConfigMap().withName(mount.source()).endConfigMap();
          case CLAIM -> volume.withNewPersistentVolumeClaim(mount.source(), true);
          case IMAGE -> volume.withNewImage().withReference(mount.source()).endImage();
        })
        .build();
  }
}
