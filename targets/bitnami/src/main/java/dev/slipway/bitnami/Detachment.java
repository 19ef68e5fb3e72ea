package dev.slipway.bitnami;

import dev.slipway.core.model.NamespacesSpec;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.call.write.KubernetesWriter;
import dev.slipway.kubernetes.internal.engine.takeover.ObjectEdits;
import dev.slipway.kubernetes.internal.engine.takeover.TakeoverState;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRule;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRuleBuilder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps Helm, Argo CD and Flux from changing or deleting a cluster that was taken over. Each step
 * can be repeated.
 *
 * @param releases the releases that have installed the former StatefulSets
 */
record Detachment(KubernetesWriter writer, TakeoverState state, List<HelmRelease> releases) {

  /** Returns the changes that remain for the user. */
  List<String> run() {
    List<StatefulSet> sets = state.foreign().all(StatefulSet.class);
    Stream.concat(state.foreign().objects().stream(), state.foreign().others().stream())
        .flatMap(object -> Stream.ofNullable(writer.client().resource(object).get()))
        .forEach(live -> {
          if (isObsolete(live, sets)) {
            writer.delete(live);
          } else {
            keep(live);
          }
        });
    List<String> remaining = new ArrayList<>();
    for (HelmRelease release : releases) {
      Set<String> charts = new HashSet<>();
      for (StatefulSet set : sets) {
        ObjectMeta metadata = set.getMetadata();
        if (release.name().equals(metadata.getAnnotations().get("meta.helm.sh/release-name"))) {
          charts.add(HelmRelease.chartOf(set));
        }
      }
      release.detach(writer, charts).ifPresent(remaining::add);
    }
    GitOps.of(sets).forEach(tool -> remaining.add(tool.removal()));
    return remaining;
  }

  /**
   * Checks for the files of the former pods, and for budgets without pods, whose names a later
   * migration needs.
   */
  private boolean isObsolete(HasMetadata live, List<StatefulSet> sets) {
    // Users give their own ConfigMaps the labels of a release, but not that of its chart.
    if (Ownership.isOf(state.cluster(), live)
        || !live.getMetadata().getLabels().containsKey("helm.sh/chart")) {
      return false;
    }
    String name = live.getMetadata().getName();
    if (live instanceof ConfigMap) {
      return sets.stream()
          .filter(set -> set.getMetadata().getNamespace().equals(live.getMetadata().getNamespace()))
          .flatMap(set -> new ChartNodes(set, Map.of(), Map.of(), Map.of()).configMaps())
          .anyMatch(name::equals);
    }
    return live.getKind().equals("PodDisruptionBudget") && name.matches(".*-(broker|controller)");
  }

  private void keep(HasMetadata live) {
    boolean isOwn = Ownership.isOf(state.cluster(), live);
    Map<String, @Nullable String> annotations =
        ObjectEdits.without(
            live.getMetadata().getAnnotations(),
            key -> GitOps.isKey(key) || (isOwn && key.startsWith("meta.helm.sh/")));
    annotations.put("helm.sh/resource-policy", "keep");
    if (!GitOps.of(state.foreign().all(StatefulSet.class)).isEmpty()) {
      annotations.putAll(GitOps.KEEP);
    }
    Map<String, Object> metadata =
        new HashMap<>(
            Map.of(
                "annotations",
                annotations,
                "labels",
                ObjectEdits.without(
                    live.getMetadata().getLabels(),
                    key -> GitOps.isKey(key) || (isOwn && key.equals("helm.sh/chart")))));
    if (isOwn) {
      // A field that Helm manages too couldn't be changed by later deployments.
      metadata.put(
          "managedFields",
          live.getMetadata().getManagedFields().stream()
              .filter(entry ->
                  entry.getManager().equals(Ownership.FIELD_MANAGER)
                      || entry.getSubresource() != null)
              .toList());
    }
    Map<String, Object> patch = new HashMap<>(Map.of("metadata", metadata));
    if (live instanceof NetworkPolicy policy) {
      patch.put("spec", Map.of("ingress", withOwnPods(policy)));
    }
    ObjectEdits.merge(writer, live, patch);
  }

  /**
   * Returns the rules of a policy that admits only the chart's ports, with one for the cluster's
   * own pods, which later use further ones.
   */
  private List<NetworkPolicyIngressRule> withOwnPods(NetworkPolicy policy) {
    NetworkPolicyIngressRuleBuilder own = new NetworkPolicyIngressRuleBuilder();
    NamespacesSpec namespaces = state.foreign().spec().namespaces();
    Stream.of(namespaces.kafka(), namespaces.zookeeper())
        .distinct()
        .forEach(namespace ->
            own.addNewFrom()
                .withNewNamespaceSelector()
                .addToMatchLabels("kubernetes.io/metadata.name", namespace)
                .endNamespaceSelector()
                .withNewPodSelector()
                .withMatchLabels(Ownership.selector(state.cluster()))
                .endPodSelector()
                .endFrom());
    return Stream.concat(policy.getSpec().getIngress().stream(), Stream.of(own.build()))
        .distinct()
        .toList();
  }
}
