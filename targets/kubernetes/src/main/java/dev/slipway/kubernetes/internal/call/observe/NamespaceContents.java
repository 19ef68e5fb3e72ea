package dev.slipway.kubernetes.internal.call.observe;

import dev.slipway.kubernetes.internal.call.session.ApiServerContact;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.call.session.PagedList;
import dev.slipway.kubernetes.manifest.Labels;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResourceList;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Listable;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the objects that keep a namespace from being deleted with a cluster: claims and workloads
 * of others, VolumeSnapshots, and the ConfigMaps of other clusters.
 *
 * @param isOwn whether an object belongs to the cluster that is deleted
 */
public record NamespaceContents(KubernetesClient client, Predicate<HasMetadata> isOwn) {
  private static final ResourceDefinitionContext SNAPSHOTS =
      new ResourceDefinitionContext.Builder()
          .withGroup("snapshot.storage.k8s.io")
          .withVersion("v1")
          .withKind("VolumeSnapshot")
          .withPlural("volumesnapshots")
          .withNamespaced(true)
          .build();

  /** Returns the kinds and names of these objects, except those that are being deleted. */
  public List<String> ofOthers(String namespace) {
    return Stream.of(
            names(client.persistentVolumeClaims().inNamespace(namespace)),
            snapshots(namespace),
            namesIfPermitted(client.apps().statefulSets().inNamespace(namespace)),
            namesIfPermitted(client.apps().deployments().inNamespace(namespace)),
            namesIfPermitted(client.apps().daemonSets().inNamespace(namespace)),
            namesIfPermitted(client.batch().v1().cronjobs().inNamespace(namespace)),
            namesIfPermitted(client.batch().v1().jobs().inNamespace(namespace)),
            names(client.pods().inNamespace(namespace)),
            namesIfPermitted(client.configMaps().inNamespace(namespace).withLabel(Labels.CLUSTER)))
        .flatMap(List::stream)
        .toList();
  }

  /** Returns the VolumeSnapshots. They have the labels of a claim if a tool has copied them. */
  private List<String> snapshots(String namespace) {
    try {
      return new NamespaceContents(client, object -> false)
          .names(client.genericKubernetesResources(SNAPSHOTS).inNamespace(namespace));
    } catch (KubernetesClientException e) {
      if (e.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
        return List.of();
      }
      FactsReader.requireForbidden(e);
      return client.getApiGroup(SNAPSHOTS.getGroup()) == null
          ? List.of()
          : List.of("any VolumeSnapshots, which this account may not list");
    }
  }

  /**
   * Checks whether a namespace has pods or claims with these labels. A deployment reports missing
   * permissions.
   */
  public static boolean hasData(
      KubernetesClient client, String namespace, Map<String, String> labels) {
    ApiServerContact.require(client);
    NamespaceContents all = new NamespaceContents(client, object -> false);
    return !all.namesIfPermitted(
                client.persistentVolumeClaims().inNamespace(namespace).withLabels(labels))
            .isEmpty()
        || !all.namesIfPermitted(client.pods().inNamespace(namespace).withLabels(labels)).isEmpty();
  }

  private <T extends HasMetadata> List<String> names(
      Listable<? extends KubernetesResourceList<T>> objects) {
    return PagedList.<T, String>of(
        objects,
        page ->
            page.stream()
                .filter(object -> !object.isMarkedForDeletion() && !isOwn.test(object))
                .map(Ownership::named)
                .toList());
  }

  /** Lists a kind that not every documented Role or version of Kubernetes has. */
  private <T extends HasMetadata> List<String> namesIfPermitted(
      Listable<? extends KubernetesResourceList<T>> objects) {
    try {
      return names(objects);
    } catch (KubernetesClientException e) {
      if (e.getCode() == HttpURLConnection.HTTP_FORBIDDEN
          || e.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
        return List.of();
      }
      throw e;
    }
  }
}
