package dev.slipway.kubernetes.internal.step.planning;

import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.call.state.ClusterState;
import dev.slipway.kubernetes.internal.call.state.StateCodec;
import dev.slipway.kubernetes.internal.render.ManifestRenderer;
import dev.slipway.kubernetes.manifest.Manifests;
import dev.slipway.kubernetes.manifest.Patches;
import dev.slipway.kubernetes.manifest.ServerVersion;
import dev.slipway.kubernetes.spi.ProviderSource;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A plan and the Kubernetes objects that were rendered from it.
 *
 * @param objects the objects of the manifests, which all readers share and none may change
 */
public record RenderedPlan(ClusterPlan plan, Manifests manifests, List<HasMetadata> objects) {
  public static RenderedPlan of(
      ClusterPlan plan, ServerVersion version, ProviderSource providers, Patches patches) {
    Manifests manifests = ManifestRenderer.render(plan, version, providers, patches);
    return new RenderedPlan(plan, manifests, manifests.objects());
  }

  /** Renders a plan that may lack objects and fields for the patches of its specification. */
  public static RenderedPlan ofStage(
      ClusterPlan plan, ServerVersion version, ProviderSource providers, Patches patches) {
    Manifests manifests = ManifestRenderer.renderStage(plan, version, providers, patches);
    return new RenderedPlan(plan, manifests, manifests.objects());
  }

  /** Returns the objects of one class. */
  public <T extends HasMetadata> Stream<T> objects(Class<T> type) {
    return objects.stream().filter(type::isInstance).map(type::cast);
  }

  /** Returns all ConfigMaps and Secrets, which include the configuration files of the nodes. */
  public Stream<HasMetadata> filesOfNodes() {
    return Stream.concat(objects(ConfigMap.class), objects(Secret.class));
  }

  /** Checks whether a role has a single node without a volume, whose restart loses its data. */
  public boolean isAloneWithoutVolume(NodeRole role) {
    return set(role)
        .map(StatefulSet::getSpec)
        .filter(set -> set.getReplicas() == 1 && set.getVolumeClaimTemplates().isEmpty())
        .isPresent();
  }

  /** Returns the StatefulSet of a role; empty if the cluster has no nodes of that role. */
  public Optional<StatefulSet> set(NodeRole role) {
    return plan.workload(role)
        .map(workload ->
            objects(StatefulSet.class)
                .filter(set -> set.getMetadata().getName().equals(workload.name()))
                .findFirst()
                .orElseThrow());
  }

  /** Returns the state that a deployment of this plan stores. */
  public ClusterState state() {
    return StateCodec.find(plan.name(), objects(ConfigMap.class)).orElseThrow();
  }

  /** Returns a copy in which these objects replace those of the same kind and name. */
  RenderedPlan replacing(List<? extends HasMetadata> replacements, ProviderSource providers) {
    if (replacements.isEmpty()) {
      return this;
    }
    Map<String, HasMetadata> byName = new HashMap<>();
    replacements.forEach(object -> byName.put(Ownership.named(object), object));
    List<HasMetadata> all =
        objects.stream()
            .map(object -> byName.getOrDefault(Ownership.named(object), object))
            .toList();
    return new RenderedPlan(
        plan,
        Manifests.of(manifests.cluster(), all, manifests.header(), providers.serialization())
            .explained(manifests.explain().lines().toList()),
        all);
  }
}
