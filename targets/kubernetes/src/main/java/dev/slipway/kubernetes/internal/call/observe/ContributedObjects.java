package dev.slipway.kubernetes.internal.call.observe;

import dev.slipway.core.facts.ServedKind;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.render.label.InternalLabels;
import dev.slipway.kubernetes.mesh.MeshInspection;
import dev.slipway.kubernetes.mesh.Visible;
import dev.slipway.kubernetes.spi.ProviderSource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Finds the objects of a cluster whose kinds belong to {@linkplain
 * dev.slipway.kubernetes.spi.Contributor#kinds() contributors}. They are found by the cluster's
 * label, whichever contributor created them. An obsolete object, such as an authorization policy,
 * could admit clients that should be refused, or refuse all of them.
 */
public final class ContributedObjects {
  private static final ServedKind MONITORING_WORKLOAD =
      new ServedKind(
          HasMetadata.getApiVersion(Deployment.class), HasMetadata.getKind(Deployment.class));

  /** Always read, since an interrupted deployment may have stored a specification without them. */
  private static final ServedKind NETWORK_POLICY =
      new ServedKind(
          HasMetadata.getApiVersion(NetworkPolicy.class), HasMetadata.getKind(NetworkPolicy.class));

  private ContributedObjects() {}

  /**
   * Reads the objects and leaves out kinds that the account may not list. This needs a discovery
   * request for each group and version, and {@code list} of each kind that is served.
   *
   * @param specs the new specification of the cluster and the previous ones
   */
  public static List<HasMetadata> read(
      ProviderSource providers,
      KubernetesClient client,
      String cluster,
      Collection<String> namespaces,
      Collection<ClusterSpec> specs) {
    // An object can be read in each version of its kind, so one version is enough.
    Map<String, ServedKind> kinds = new TreeMap<>();
    MeshInspection.servedKinds(kinds(providers, specs), client)
        .forEach(kind ->
            kinds.merge(
                kind.kind() + "." + kind.apiVersion().replaceAll("/.*", ""),
                kind,
                (one, other) ->
                    one.apiVersion().length() < other.apiVersion().length() ? one : other));
    List<HasMetadata> found = new ArrayList<>();
    for (String namespace : namespaces) {
      for (ServedKind kind : kinds.values()) {
        Visible.of(() ->
                client
                    .genericKubernetesResources(kind.apiVersion(), kind.kind())
                    .inNamespace(namespace)
                    .withLabels(Ownership.selector(cluster))
                    .list())
            .value()
            .ifPresent(list ->
                list.getItems().stream()
                    .filter(ContributedObjects::isRendered)
                    .forEach(found::add));
      }
    }
    return found;
  }

  /** Returns the kinds that the specifications can have produced. */
  private static Stream<ServedKind> kinds(ProviderSource providers, Collection<ClusterSpec> specs) {
    return Stream.of(
            providers.exposureKinds(),
            Stream.of(NETWORK_POLICY),
            specs.stream().anyMatch(spec -> spec.mesh().isPresent())
                ? providers.meshKinds()
                : Stream.<ServedKind>of(),
            specs.stream().anyMatch(spec -> spec.monitoring().isPresent())
                ? Stream.concat(providers.monitoringKinds(), Stream.of(MONITORING_WORKLOAD))
                : Stream.<ServedKind>of())
        .flatMap(kinds -> kinds);
  }

  /** Users write Ingresses and NetworkPolicies too, and may give them the label of the cluster. */
  private static boolean isRendered(HasMetadata object) {
    return !object.getApiVersion().startsWith("networking.k8s.io/")
        || InternalLabels.SLIPWAY.equals(
            object.getMetadata().getLabels().get(InternalLabels.MANAGED_BY));
  }
}
