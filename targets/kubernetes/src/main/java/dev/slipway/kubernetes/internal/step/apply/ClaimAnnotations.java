package dev.slipway.kubernetes.internal.step.apply;

import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.internal.call.changeset.ChangeItem;
import dev.slipway.kubernetes.internal.call.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.call.session.RbacPermission;
import dev.slipway.kubernetes.internal.call.write.KubernetesWriter;
import dev.slipway.kubernetes.internal.change.detail.ChangeReason;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The changes of the user's annotations on existing claims. Kubernetes copies them from the
 * template only when it creates a claim.
 *
 * @param patches the new values by claim, with null for an annotation that is removed
 */
public record ClaimAnnotations(Map<PersistentVolumeClaim, Map<String, @Nullable String>> patches) {
  /** Compares the claims with their templates. */
  public static ClaimAnnotations of(Stream<StatefulSet> wanted, ExistingObjects observed) {
    Map<PersistentVolumeClaim, Map<String, @Nullable String>> patches = new LinkedHashMap<>();
    wanted.forEach(set -> {
      for (PersistentVolumeClaim template : VolumeExpansion.templates(set.getSpec())) {
        Map<String, @Nullable String> values = new TreeMap<>();
        observed.like(set).stream()
            .flatMap(there -> VolumeExpansion.templates(((StatefulSet) there).getSpec()).stream())
            .filter(
                former -> former.getMetadata().getName().equals(template.getMetadata().getName()))
            .forEach(former -> ofUser(former).keySet().forEach(key -> values.put(key, null)));
        // An interrupted move may have left it in the template. On a claim, it belongs to
        // Kubernetes.
        values.remove(ClaimTemplates.SELECTED_NODE);
        values.putAll(ofUser(template));
        observed
            .all(PersistentVolumeClaim.class)
            .filter(claim -> VolumeExpansion.ordinal(set, template, claim).isPresent())
            .forEach(claim -> {
              Map<String, String> present = ofUser(claim);
              Map<String, @Nullable String> patch = new TreeMap<>(values);
              patch
                  .entrySet()
                  .removeIf(entry -> Objects.equals(present.get(entry.getKey()), entry.getValue()));
              if (!patch.isEmpty()) {
                patches.put(claim, patch);
              }
            });
      }
    });
    return new ClaimAnnotations(patches);
  }

  static Map<String, String> ofUser(PersistentVolumeClaim claim) {
    Map<String, String> annotations =
        new TreeMap<>(
            Objects.requireNonNullElse(
                claim.getMetadata().getAnnotations(), Map.<String, String>of()));
    annotations.keySet().removeIf(key -> key.startsWith("slipway.dev/"));
    return annotations;
  }

  /** Returns one change for each claim. */
  public List<ChangeItem> changes() {
    return patches.entrySet().stream()
        .map(patch ->
            ChangeItem.of(
                Action.PATCH,
                patch.getKey(),
                ChangeReason.OTHER_ANNOTATIONS.of(String.join(", ", patch.getValue().keySet()))))
        .toList();
  }

  /** Returns the permissions that the changes need. */
  public List<RbacPermission> permissions() {
    return patches.keySet().stream()
        .flatMap(claim ->
            Stream.of("get", "patch")
                .map(verb ->
                    new RbacPermission(
                        verb, "", "persistentvolumeclaims", claim.getMetadata().getNamespace())))
        .toList();
  }

  /** Patches the claims. */
  public void run(KubernetesWriter writer) {
    patches.forEach(
        (claim, patch) -> writer.merge(claim, Map.of("metadata", Map.of("annotations", patch))));
  }
}
