package dev.slipway.kubernetes.internal.render;

import dev.slipway.kubernetes.internal.change.json.JsonLeaves;
import dev.slipway.kubernetes.internal.render.image.PatchRecord;
import dev.slipway.kubernetes.internal.render.library.JsonTrees;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Records in an annotation which fields of an object were patched. A later deployment finds in it
 * whether it would undo a patch.
 */
final class PatchedFields {
  private PatchedFields() {}

  /** Returns the patched objects, each with the annotation if a patch has changed it. */
  @SuppressWarnings("ReferenceEquality") // An object without a patch is the same object.
  static List<HasMetadata> annotate(
      List<HasMetadata> rendered,
      List<HasMetadata> patched,
      KubernetesSerialization serialization) {
    for (int i = 0; i < patched.size(); i++) {
      HasMetadata object = patched.get(i);
      List<String> paths =
          object == rendered.get(i)
              ? List.of()
              : JsonLeaves.differing(
                  JsonLeaves.of(JsonTrees.of(rendered.get(i), serialization)),
                  JsonLeaves.of(JsonTrees.of(object, serialization)));
      if (!paths.isEmpty()) {
        Map<String, String> annotations =
            new TreeMap<>(
                Objects.requireNonNullElse(
                    object.getMetadata().getAnnotations(), Map.<String, String>of()));
        annotations.put(PatchRecord.ANNOTATION, String.join(" ", paths));
        object.getMetadata().setAnnotations(annotations);
      }
    }
    return patched;
  }
}
