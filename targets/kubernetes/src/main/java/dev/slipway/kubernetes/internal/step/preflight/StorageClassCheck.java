package dev.slipway.kubernetes.internal.step.preflight;

import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.kubernetes.internal.call.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.call.observe.StorageClasses;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.step.apply.VolumeExpansion;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Finds StatefulSets whose new claims would get no volume, because their class is missing. */
public final class StorageClassCheck {

  private static final int MAX_NAMES = 10;

  private StorageClassCheck() {}

  /** Returns the failure for StatefulSets, each with its reason. It is retryable. */
  public static NotReadyException failure(String cluster, Map<HasMetadata, String> reasons) {
    return new NotReadyException(
        FailureCode.NODES_NOT_READY,
        "Cluster '"
            + cluster
            + "': its pods would get no volumes; nothing was changed"
            + reasons.entrySet().stream()
                .map(set -> "\n  - " + Ownership.named(set.getKey()) + ": " + set.getValue())
                .collect(Collectors.joining())
            + "\n  fix: name an existing class, as in "
            + Option.STORAGE.with(Option.PERSISTENT.with("10Gi", "CLASS"))
            + ", or create the missing class or PersistentVolumes for it, and deploy again",
        List.of());
  }

  /** Checks whether a StatefulSet is new, is replaced, or gets more pods than it has. */
  static boolean addsNodes(StatefulSet set, ExistingObjects observed) {
    return observed
        .like(set)
        .map(StatefulSet.class::cast)
        .filter(there -> there.getSpec().getReplicas() >= set.getSpec().getReplicas())
        .isEmpty();
  }

  /** Returns the templates from which a StatefulSet would create claims, besides existing ones. */
  static List<PersistentVolumeClaim> neededTemplates(StatefulSet set, List<String> existing) {
    return VolumeExpansion.templates(set.getSpec()).stream()
        .filter(template ->
            IntStream.range(0, set.getSpec().getReplicas())
                .mapToObj(ordinal ->
                    template.getMetadata().getName()
                        + "-"
                        + set.getMetadata().getName()
                        + "-"
                        + ordinal)
                .anyMatch(claim -> !existing.contains(claim)))
        .toList();
  }

  /** Returns the reason why no class provides a volume for a claim; empty if one does. */
  public static Optional<String> whyNoClass(
      PersistentVolumeClaim claim, List<StorageClass> classes) {
    String name = claim.getSpec().getStorageClassName();
    List<String> names = classes.stream().map(one -> one.getMetadata().getName()).sorted().toList();
    // The empty name asks for existing volumes without a class.
    if (name == null
        ? classes.stream().anyMatch(StorageClasses::isDefault)
        : name.isEmpty() || names.contains(name)) {
      return Optional.empty();
    }
    return Optional.of(
        (name == null
                ? "it names no StorageClass, and the Kubernetes cluster has no default class"
                : "the StorageClass '" + PrintableText.escaped(name) + "' does not exist")
            + (names.isEmpty()
                ? "; there is no StorageClass at all"
                : "; existing classes: " + ShortList.of(names, MAX_NAMES)));
  }

  /** Returns the reason with both alternatives to a default class that new nodes have. */
  static Optional<String> whyNoClassForNewNodes(
      PersistentVolumeClaim claim, List<StorageClass> classes) {
    return whyNoClass(claim, classes)
        .map(reason ->
            claim.getSpec().getStorageClassName() == null
                ? reason
                    + ". Name a class with "
                    + Option.STORAGE.with(Option.PERSISTENT.with("10Gi", "CLASS"))
                    + ". Or, if the data may be lost with the pods, use "
                    + Option.STORAGE.with(Option.EPHEMERAL)
                    + " ["
                    + ProblemCode.NO_DEFAULT_STORAGE_CLASS.id()
                    + "]"
                : reason);
  }

  /** Checks whether a free volume has the class of a claim, which then needs no StorageClass. */
  static boolean fits(PersistentVolume volume, PersistentVolumeClaim claim) {
    return (volume.getSpec().getClaimRef() == null || UnknownVolumeCheck.isReserved(volume))
        && Objects.requireNonNullElse(volume.getSpec().getStorageClassName(), "")
            .equals(Objects.requireNonNullElse(claim.getSpec().getStorageClassName(), ""));
  }
}
