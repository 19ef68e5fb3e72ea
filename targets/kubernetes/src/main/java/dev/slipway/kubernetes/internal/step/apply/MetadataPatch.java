package dev.slipway.kubernetes.internal.step.apply;

import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.internal.call.changeset.ChangeItem;
import dev.slipway.kubernetes.internal.call.session.ApiServerError;
import dev.slipway.kubernetes.internal.call.session.RbacPermission;
import dev.slipway.kubernetes.internal.call.write.KubernetesWriter;
import dev.slipway.kubernetes.internal.change.detail.Cause;
import dev.slipway.kubernetes.internal.change.detail.ChangeSubject;
import dev.slipway.kubernetes.internal.change.detail.FieldPath;
import dev.slipway.kubernetes.internal.change.detail.ValueChange;
import dev.slipway.kubernetes.internal.step.planning.ClusterMetadata;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The change that gives a pod or a claim the labels and annotations of its cluster.
 *
 * @param labels the new values, with null for a label that is removed
 * @param annotations the same for annotations
 */
record MetadataPatch(
    HasMetadata object,
    Map<String, @Nullable String> labels,
    Map<String, @Nullable String> annotations) {
  private static final String LABELS = "labels";
  private static final String ANNOTATIONS = "annotations";

  /**
   * Compares a pod with its template.
   *
   * @param initial what a pod without {@link ClusterMetadata#KEYS} has from the cluster
   */
  static MetadataPatch ofPod(
      Pod pod, ObjectMeta template, ClusterMetadata cluster, ClusterMetadata initial) {
    String former =
        pod.getMetadata().getAnnotations().getOrDefault(ClusterMetadata.KEYS, initial.keys());
    MetadataPatch patch =
        new MetadataPatch(
            pod,
            differing(
                keys(former, cluster, LABELS), pod.getMetadata().getLabels(), template.getLabels()),
            differing(
                keys(former, cluster, ANNOTATIONS),
                pod.getMetadata().getAnnotations(),
                template.getAnnotations()));
    if (!former.equals(cluster.keys())) {
      patch.annotations.put(ClusterMetadata.KEYS, cluster.keys());
    }
    return patch;
  }

  /** Compares a claim with the cluster. The keys of its template are left as they are. */
  static MetadataPatch ofClaim(
      PersistentVolumeClaim claim, ObjectMeta template, ClusterMetadata cluster) {
    ObjectMeta present = claim.getMetadata();
    String former =
        present.getAnnotations().getOrDefault(ClusterMetadata.KEYS, ClusterMetadata.NO_KEYS);
    MetadataPatch patch =
        new MetadataPatch(
            claim,
            differing(keys(former, cluster, LABELS), present.getLabels(), cluster.labels()),
            differing(
                keys(former, cluster, ANNOTATIONS),
                present.getAnnotations(),
                cluster.annotations()));
    patch.labels.keySet().removeAll(template.getLabels().keySet());
    patch.annotations.keySet().removeAll(template.getAnnotations().keySet());
    if (!former.equals(cluster.keys())) {
      patch.annotations.put(
          ClusterMetadata.KEYS,
          cluster.keys().equals(ClusterMetadata.NO_KEYS) ? null : cluster.keys());
    }
    return patch;
  }

  private static List<String> keys(String former, ClusterMetadata cluster, String field) {
    return ClusterMetadata.parseKeys(former + " " + cluster.keys(), field);
  }

  private static Map<String, @Nullable String> differing(
      List<String> keys, Map<String, String> present, Map<String, String> wanted) {
    Map<String, @Nullable String> values = new TreeMap<>();
    keys.stream()
        .filter(key -> !Objects.equals(present.get(key), wanted.get(key)))
        .forEach(key -> values.put(key, wanted.get(key)));
    return values;
  }

  boolean isEmpty() {
    return labels.isEmpty() && annotations.isEmpty();
  }

  RbacPermission permission() {
    return new RbacPermission("patch", "", object.getPlural(), object.getMetadata().getNamespace());
  }

  /**
   * Returns the change with the old and new values. The record of the keys appears only if nothing
   * else changes.
   */
  ChangeItem change() {
    List<Cause> causes = new ArrayList<>();
    ObjectMeta present = object.getMetadata();
    labels.forEach((key, value) ->
        causes.add(
            ValueChange.of(
                ValueChange.Kind.LABEL, FieldPath.of(key), present.getLabels().get(key), value)));
    annotations.forEach((key, value) -> {
      if (!key.equals(ClusterMetadata.KEYS) || labels.size() + annotations.size() == 1) {
        causes.add(
            ValueChange.of(
                ValueChange.Kind.ANNOTATION,
                FieldPath.of(key),
                present.getAnnotations().get(key),
                value));
      }
    });
    return new ChangeItem(Action.PATCH, ChangeSubject.of(object), causes);
  }

  /**
   * Sends the patch, and returns whether the API server has accepted it. An object that was deleted
   * or replaced since it was read is skipped.
   */
  boolean send(KubernetesWriter writer) {
    String uid = object.getMetadata().getUid();
    try {
      writer.mergeUnrendered(
          object, Map.of("metadata", Map.of("uid", uid, LABELS, labels, ANNOTATIONS, annotations)));
      return true;
    } catch (KubernetesClientException e) {
      HasMetadata now = writer.client().resource(object).get();
      if (now == null || !uid.equals(now.getMetadata().getUid()) || ApiServerError.isOfDryRun(e)) {
        return false;
      }
      throw ApiServerError.of("patch", object, e);
    }
  }
}
