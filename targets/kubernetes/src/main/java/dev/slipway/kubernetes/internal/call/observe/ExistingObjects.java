package dev.slipway.kubernetes.internal.call.observe;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.call.session.PagedList;
import dev.slipway.kubernetes.internal.call.session.RequestExecutor;
import dev.slipway.kubernetes.internal.call.state.ClusterState;
import dev.slipway.kubernetes.internal.call.state.StateCodec;
import dev.slipway.kubernetes.internal.render.AliasTrace;
import dev.slipway.kubernetes.internal.render.LightKinds;
import dev.slipway.kubernetes.manifest.ServerVersion;
import dev.slipway.kubernetes.spi.ProviderSource;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The objects of a cluster that exist, found by its label. They are read with one request for each
 * kind and namespace. The Services that give the cluster a name in namespaces of clients belong to
 * them too, and are found by {@link AliasTrace} objects.
 */
public final class ExistingObjects {
  private final Map<String, HasMetadata> objects = new LinkedHashMap<>();

  private final Map<String, Optional<ClusterState>> states = new ConcurrentHashMap<>();

  private final List<HasMetadata> replaced;

  private ExistingObjects(Collection<? extends HasMetadata> found, List<HasMetadata> replaced) {
    this.replaced = replaced;
    found.forEach(object -> objects.put(Ownership.named(object), object));
    replaced.forEach(object -> objects.remove(Ownership.named(object)));
  }

  /** Creates a collection of objects that have been read already. */
  public static ExistingObjects of(Collection<? extends HasMetadata> found) {
    return new ExistingObjects(found, List.of());
  }

  /**
   * Reads the objects from the API server.
   *
   * @param namespaces the namespaces of the cluster's nodes
   */
  public static ExistingObjects read(
      KubernetesClient client,
      RequestExecutor requests,
      ServerVersion version,
      String cluster,
      Collection<String> namespaces) {
    List<Supplier<List<? extends HasMetadata>>> calls = new ArrayList<>();
    for (String namespace : new LinkedHashSet<>(namespaces)) {
      for (Class<? extends HasMetadata> kind : kinds(version)) {
        calls.add(() ->
            PagedList.of(
                client
                    .resources(kind)
                    .inNamespace(namespace)
                    .withLabels(Ownership.selector(cluster))));
      }
    }
    List<HasMetadata> found = new ArrayList<>();
    requests.atOnce(calls).forEach(found::addAll);
    // Aliases come before their traces, because objects are removed in this order.
    found.addAll(0, aliases(client, requests, cluster, found));
    return new ExistingObjects(found, List.of());
  }

  private static List<Service> aliases(
      KubernetesClient client, RequestExecutor requests, String cluster, List<HasMetadata> found) {
    List<Supplier<List<Service>>> calls = new ArrayList<>();
    for (HasMetadata object : found) {
      AliasTrace.namespace(cluster, object)
          .ifPresent(namespace ->
              calls.add(() ->
                  client
                      .services()
                      .inNamespace(namespace)
                      .withLabels(Ownership.aliases(cluster, object.getMetadata().getNamespace()))
                      .list()
                      .getItems()));
    }
    return requests.atOnce(calls).stream().flatMap(List::stream).toList();
  }

  private static List<Class<? extends HasMetadata>> kinds(ServerVersion version) {
    List<Class<? extends HasMetadata>> kinds = new ArrayList<>(LightKinds.of(version));
    kinds.addAll(List.of(StatefulSet.class, PersistentVolumeClaim.class, Pod.class));
    return kinds;
  }

  /** Returns the stored state of a cluster. */
  public Optional<ClusterState> state(String cluster) {
    return states.computeIfAbsent(cluster, first -> StateCodec.find(cluster, all(ConfigMap.class)));
  }

  /** Returns the stored specification with masked secrets; empty if it is missing or malformed. */
  public Optional<ClusterSpec> spec(String cluster, ProviderSource providers) {
    return state(cluster).flatMap(state -> state.maskedSpec(providers.json()));
  }

  /** Returns a copy without some objects, which a deployment deletes before it creates any. */
  public ExistingObjects replacing(List<HasMetadata> others) {
    return others.isEmpty() ? this : new ExistingObjects(objects.values(), others);
  }

  /** Returns the objects that {@link #replacing} has left out. */
  public List<HasMetadata> replaced() {
    return replaced;
  }

  /** Checks whether the object of this kind and name is among the {@link #replaced()} ones. */
  public boolean replaces(HasMetadata wanted) {
    return replaced.stream().map(Ownership::named).anyMatch(Ownership.named(wanted)::equals);
  }

  /** Returns the existing object with the same kind, namespace and name. */
  public Optional<HasMetadata> like(HasMetadata wanted) {
    return Optional.ofNullable(objects.get(Ownership.named(wanted)));
  }

  public <T extends HasMetadata> Stream<T> all(Class<T> kind) {
    return objects.values().stream().filter(kind::isInstance).map(kind::cast);
  }

  /**
   * Returns the objects that can be recreated at any time: all except volume claims, pods and
   * StatefulSets.
   */
  public Stream<HasMetadata> light() {
    return objects.values().stream()
        .filter(object ->
            !(object instanceof PersistentVolumeClaim)
                && !(object instanceof Pod)
                && !(object instanceof StatefulSet));
  }
}
