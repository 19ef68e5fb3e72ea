package dev.slipway.kubernetes.internal.image;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.List;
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

  private static List<String> of(HasMetadata object) {
    return Optional.ofNullable(object.getMetadata().getAnnotations())
        .map(annotations -> annotations.get(ANNOTATION))
        .map(paths -> List.of(paths.split(" ", -1)))
        .orElse(List.of());
  }
}
