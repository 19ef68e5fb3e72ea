package dev.slipway.kubernetes.internal.call.observe;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The StorageClasses of a Kubernetes cluster.
 *
 * @param all empty if the account may not list them. A virtual cluster lists none either.
 */
public record StorageClasses(List<StorageClass> all) {

  public static StorageClasses read(KubernetesClient client) {
    try {
      return new StorageClasses(client.storage().v1().storageClasses().list().getItems());
    } catch (KubernetesClientException e) {
      FactsReader.requireForbidden(e);
      return new StorageClasses(List.of());
    }
  }

  /** Returns the name of the default class; empty if there is none, or more than one. */
  public Optional<String> defaultName() {
    List<StorageClass> defaults = all.stream().filter(StorageClasses::isDefault).toList();
    return defaults.size() == 1
        ? Optional.of(defaults.get(0).getMetadata().getName())
        : Optional.empty();
  }

  public static boolean isDefault(StorageClass one) {
    return Stream.of("storageclass.kubernetes.io", "storageclass.beta.kubernetes.io")
        .map(prefix -> one.getMetadata().getAnnotations().get(prefix + "/is-default-class"))
        .anyMatch("true"::equals);
  }

  /** Returns the class that a new claim gets from a template. */
  public Optional<StorageClass> ofNew(PersistentVolumeClaim template) {
    return Optional.ofNullable(template.getSpec().getStorageClassName())
        .or(this::defaultName)
        .flatMap(this::named);
  }

  /** Checks whether the volume of an existing claim is known not to expand. */
  public boolean preventExpansion(PersistentVolumeClaim claim) {
    return !all.isEmpty()
        && Optional.ofNullable(claim.getSpec().getStorageClassName())
            .flatMap(this::named)
            .filter(one -> Boolean.TRUE.equals(one.getAllowVolumeExpansion()))
            .isEmpty();
  }

  private Optional<StorageClass> named(String name) {
    return all.stream().filter(one -> one.getMetadata().getName().equals(name)).findFirst();
  }
}
