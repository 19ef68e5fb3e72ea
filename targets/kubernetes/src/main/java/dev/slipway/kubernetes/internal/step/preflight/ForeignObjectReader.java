package dev.slipway.kubernetes.internal.step.preflight;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.kubernetes.internal.call.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.call.observe.FactsReader;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.call.session.PagedList;
import dev.slipway.kubernetes.internal.render.image.DataGuard;
import dev.slipway.kubernetes.internal.render.label.InternalLabels;
import dev.slipway.kubernetes.internal.step.apply.VolumeExpansion;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import dev.slipway.kubernetes.internal.step.planning.RenderedPlan;
import dev.slipway.kubernetes.manifest.Labels;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Reads the objects that lack the labels of a cluster, and passes them to their checks. */
public record ForeignObjectReader(KubernetesClient client) {
  /** Refuses a change while a takeover of the cluster is unfinished. */
  public void requireNoTakeover(ClusterSpec spec, Optional<ClusterSpec> deployed) {
    if (Stream.concat(Stream.of(spec), deployed.stream())
        .anyMatch(one -> one.kafka().layout().adopted())) {
      UnsupportedChanges.requireNoTakeover(
          spec.name(),
          Optional.ofNullable(
              client
                  .configMaps()
                  .inNamespace(spec.namespaces().kafka())
                  .withName(DataGuard.configMap(spec.name()))
                  .get()));
    }
  }

  /** Refuses new StatefulSets that collide with a Helm release. */
  public void requireNoRelease(Difference difference) {
    ForeignWorkloads check = new ForeignWorkloads(difference);
    check.requireNoRelease(
        check.newSets().keySet().stream()
            .flatMap(namespace ->
                Stream.of(StatefulSet.class, Service.class, PersistentVolumeClaim.class)
                    .flatMap(kind -> foreign(kind, namespace).stream()))
            .toList());
  }

  /** Returns the objects with the labels of the charts that belong to no cluster of Slipway. */
  private <T extends HasMetadata> List<HasMetadata> foreign(Class<T> kind, String namespace) {
    return List.copyOf(
        PagedList.of(
            client
                .resources(kind)
                .inNamespace(namespace)
                .withLabelIn(Labels.NAME, "kafka", "zookeeper")
                .withLabel(InternalLabels.INSTANCE)
                .withoutLabel(Labels.CLUSTER)
                .withoutLabel(InternalLabels.ALIAS_OF)));
  }

  /** Refuses a new cluster on volumes that may have the data of an earlier one. */
  public void requireKnownVolumes(RenderedPlan rendered, ExistingObjects observed) {
    if (UnknownVolumeCheck.isNeeded(rendered, observed)) {
      String namespace = rendered.plan().spec().namespaces().kafka();
      UnknownVolumeCheck.check(
          rendered,
          ifPermitted(() -> PagedList.of(client.persistentVolumeClaims().inNamespace(namespace))),
          ifPermitted(() ->
              PagedList.of(
                  client.persistentVolumes(),
                  page -> page.stream().filter(UnknownVolumeCheck::isReserved).toList())));
    }
  }

  /**
   * Returns the changed StatefulSets whose new claims would get no volume, each with the reason. It
   * is empty if the account may not list StorageClasses or PersistentVolumes.
   *
   * @param warnings gets the reason if no class is listed at all. A virtual cluster lists none, and
   *     its host binds the claims.
   */
  public Map<HasMetadata, String> withoutStorageClass(
      Difference difference, Consumer<String> warnings) {
    Map<HasMetadata, String> found = new LinkedHashMap<>();
    List<String> own =
        difference
            .observed()
            .all(PersistentVolumeClaim.class)
            .map(claim -> claim.getMetadata().getName())
            .toList();
    try {
      for (HasMetadata object : difference.objects().keySet()) {
        if (object instanceof StatefulSet set
            && StorageClassCheck.addsNodes(set, difference.observed())
            && !StorageClassCheck.neededTemplates(set, own).isEmpty()) {
          List<StorageClass> classes = client.storage().v1().storageClasses().list().getItems();
          Optional<String> reason = whyNoVolume(set, classes, difference.observed());
          if (reason.isPresent() && classes.isEmpty()) {
            warnings.accept(Ownership.named(set) + " may get no volumes: " + reason.get());
          } else {
            reason.ifPresent(why -> found.put(set, why));
          }
        }
      }
    } catch (KubernetesClientException e) {
      FactsReader.requireForbidden(e);
    }
    return found;
  }

  private Optional<String> whyNoVolume(
      StatefulSet set, List<StorageClass> classes, ExistingObjects observed) {
    if (VolumeExpansion.templates(set.getSpec()).stream()
        .allMatch(template -> StorageClassCheck.whyNoClass(template, classes).isEmpty())) {
      return Optional.empty();
    }
    // Users may have created claims in advance, without the labels of the cluster.
    List<String> existing =
        PagedList.of(client.persistentVolumeClaims().inNamespace(set.getMetadata().getNamespace()))
            .stream()
            .filter(claim -> !observed.replaces(claim))
            .map(claim -> claim.getMetadata().getName())
            .toList();
    return StorageClassCheck.neededTemplates(set, existing).stream()
        .filter(template ->
            PagedList.of(
                    client.persistentVolumes(),
                    page ->
                        page.stream()
                            .filter(volume -> StorageClassCheck.fits(volume, template))
                            .toList())
                .isEmpty())
        .flatMap(template ->
            (observed.like(set).isEmpty()
                    ? StorageClassCheck.whyNoClassForNewNodes(template, classes)
                    : StorageClassCheck.whyNoClass(template, classes))
                .stream())
        .findFirst();
  }

  private static <T> List<T> ifPermitted(Supplier<List<T>> list) {
    try {
      return list.get();
    } catch (KubernetesClientException e) {
      FactsReader.requireForbidden(e);
      return List.of();
    }
  }
}
