package dev.slipway.kubernetes.internal.render.image;

import dev.slipway.kubernetes.internal.change.json.JsonLeaves;
import dev.slipway.kubernetes.internal.render.library.JsonTrees;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The annotation with the paths of the fields that patches have changed in an object. */
public final class PatchRecord {
  /** The key of the annotation. */
  public static final String ANNOTATION = "slipway.dev/patched";

  private PatchRecord() {}

  /** Returns the fields that were patched in an existing object, and aren't in its replacement. */
  public static List<String> undone(HasMetadata there, HasMetadata wanted) {
    List<String> paths = new ArrayList<>(of(there));
    paths.removeAll(of(wanted));
    return paths;
  }

  /** Checks whether a patch has changed a field, or one below it. */
  public static boolean has(HasMetadata object, String field) {
    return of(object).stream().anyMatch(path -> path.startsWith(field));
  }

  /** Returns the patched fields of an object, each with its value. */
  public static List<String> values(HasMetadata object, KubernetesSerialization serialization) {
    Map<String, String> fields = JsonLeaves.of(JsonTrees.of(object, serialization));
    return of(object).stream().map(path -> path + "=" + fields.get(path)).toList();
  }

  private static List<String> of(HasMetadata object) {
    return Optional.ofNullable(object.getMetadata().getAnnotations())
        .map(annotations -> annotations.get(ANNOTATION))
        .map(paths -> List.of(paths.split(" ", -1)))
        .orElse(List.of());
  }
}
