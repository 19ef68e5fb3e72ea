package dev.slipway.bitnami;

import dev.slipway.core.problem.Omission.Impact;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.call.session.PagedList;
import dev.slipway.kubernetes.internal.render.LightKinds;
import dev.slipway.kubernetes.internal.render.label.InternalLabels;
import dev.slipway.kubernetes.manifest.Labels;
import dev.slipway.kubernetes.manifest.ServerVersion;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The objects of the charts beside their StatefulSets.
 *
 * @param changeable the Services, PodDisruptionBudgets and ServiceAccounts
 * @param others the Secrets, ConfigMaps and NetworkPolicies, with nothing but their names
 */
record ReleaseObjects(List<HasMetadata> changeable, List<HasMetadata> others) {
  /** Reads the objects that have the labels for name and instance of one of these StatefulSets. */
  static ReleaseObjects read(KubernetesClient client, List<StatefulSet> sets) {
    Map<String, HasMetadata> found = new TreeMap<>();
    List<Class<? extends HasMetadata>> kinds =
        new ArrayList<>(
            LightKinds.of(ServerVersion.of(client.getKubernetesVersion().getGitVersion())));
    kinds.add(NetworkPolicy.class);
    for (StatefulSet set : sets) {
      Map<String, String> labels = new HashMap<>(set.getMetadata().getLabels());
      labels.keySet().retainAll(Set.of(Labels.NAME, InternalLabels.INSTANCE));
      kinds.forEach(kind ->
          PagedList.of(
                  client
                      .resources(kind)
                      .inNamespace(set.getMetadata().getNamespace())
                      .withLabels(labels)
                      .withoutLabel(Labels.CLUSTER))
              .forEach(object -> found.put(Ownership.named(object), object)));
    }
    Map<Boolean, List<HasMetadata>> byUse =
        found.values().stream()
            .collect(
                Collectors.partitioningBy(object ->
                    object instanceof Secret
                        || object instanceof ConfigMap
                        || object instanceof NetworkPolicy));
    return new ReleaseObjects(
        byUse.getOrDefault(false, List.of()),
        byUse.getOrDefault(true, List.of()).stream().map(ReleaseObjects::nameOf).toList());
  }

  /** Returns an object with only the kind and the name of another, and so without any secret. */
  static HasMetadata nameOf(HasMetadata object) {
    return new GenericKubernetesResourceBuilder()
        .withApiVersion(object.getApiVersion())
        .withKind(object.getKind())
        .withNewMetadata()
        .withNamespace(object.getMetadata().getNamespace())
        .withName(object.getMetadata().getName())
        .endMetadata()
        .build();
  }

  List<Service> services() {
    return changeable.stream().filter(Service.class::isInstance).map(Service.class::cast).toList();
  }

  /** Checks whether one of the pods has its own NodePort or load balancer. */
  boolean exposes(ChartNodes nodes) {
    return services().stream()
        .filter(service -> service.getSpec().getSelector().containsKey(ExternalAccess.POD_NAME))
        .filter(nodes::isSelectedBy)
        .anyMatch(service -> !"ClusterIP".equals(service.getSpec().getType()));
  }

  /** Returns the name of the chart's Service for clients, if Slipway's would lack nothing of it. */
  Optional<String> clientService(
      ChartNodes nodes, String name, Predicate<ServicePort> isKept, ReleaseFindings findings) {
    for (Service service : services()) {
      if (!service.getMetadata().getName().equals(name) || !nodes.isSelectedBy(service)) {
        continue;
      }
      if ("ClusterIP".equals(service.getSpec().getType())
          && !"None".equals(service.getSpec().getClusterIP())
          && service.getSpec().getPorts().stream().allMatch(isKept)) {
        return Optional.of(name);
      }
      findings.omit(
          Impact.OTHER,
          "the Service "
              + name
              + " keeps working, but Slipway won't manage it; Slipway needs another type or other ports, and adds its own Service");
    }
    return Optional.empty();
  }
}
