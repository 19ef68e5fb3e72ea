package dev.slipway.kubernetes.internal.step.apply;

import dev.slipway.kubernetes.internal.call.session.FieldManagers;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.call.write.KubernetesWriter;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * Replaces the claim templates of a StatefulSet, which Kubernetes doesn't change. The StatefulSet
 * is deleted and created again while its pods run.
 */
public record ClaimTemplates(KubernetesWriter writer, Applier applier, ProgressTracker tracker) {

  /** The annotation that names the Kubernetes node for which a claim gets its volume. */
  public static final String SELECTED_NODE = "volume.kubernetes.io/selected-node";

  /** Gives an existing StatefulSet other templates. */
  public void replace(StatefulSet there, List<PersistentVolumeClaim> templates) {
    writer.delete(there, DeletionPropagation.ORPHAN);
    writer
        .client()
        .resource(there)
        .waitUntilCondition(
            Objects::isNull, Math.max(1, tracker.left().toMillis()), TimeUnit.MILLISECONDS);
    applier.apply(
        List.of(
            new StatefulSetBuilder(with(templates, there))
                .editMetadata()
                .withUid(null)
                .withResourceVersion(null)
                .withGeneration(null)
                .withCreationTimestamp(null)
                .withManagedFields(List.of())
                .endMetadata()
                .withStatus(null)
                .build()));
    FieldManagers.restore(writer, there);
  }

  static StatefulSet with(List<PersistentVolumeClaim> templates, StatefulSet set) {
    return new StatefulSetBuilder(set)
        .editSpec()
        .withVolumeClaimTemplates(templates)
        .endSpec()
        .build();
  }

  /** Checks whether the templates of a StatefulSet name a Kubernetes node. */
  public static boolean nameNode(StatefulSet set) {
    return VolumeExpansion.templates(set.getSpec()).stream()
        .anyMatch(template -> template.getMetadata().getAnnotations().containsKey(SELECTED_NODE));
  }

  /** Returns a copy of a template whose claims get their volumes for a Kubernetes node. */
  public static PersistentVolumeClaim forNode(PersistentVolumeClaim template, String node) {
    return template
        .edit()
        .editMetadata()
        .addToAnnotations(SELECTED_NODE, node)
        .endMetadata()
        .build();
  }
}
