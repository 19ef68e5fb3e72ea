package dev.slipway.strimzi.internal.reading;

import dev.slipway.kubernetes.internal.render.template.ResourceField;
import dev.slipway.strimzi.internal.resource.Json;
import java.nio.file.Path;

/** Creates the resource that stands for a file among the omissions. */
final class UnreadFile {
  static final String NOT_PLAIN =
      "its topics or users aren't read, since they aren't plain resources of kafka.strimzi.io in a YAML or JSON file; render or extract them first";

  private static final String API_VERSION = "unread.strimzi.io/v1";

  private UnreadFile() {}

  /** Returns the resource. Its name has no folder, since the specification stores it. */
  static ResourceField of(Path file, String place, String reason) {
    Json resource =
        Json.object("apiVersion", API_VERSION)
            .put("kind", "File")
            .put("metadata", Json.object("name", String.valueOf(file.getFileName())));
    ResourceField field = ResourceField.root(resource.node(), node -> place);
    field.omit(reason);
    return field;
  }

  static boolean is(ResourceField resource) {
    return resource.get("apiVersion").is(API_VERSION);
  }
}
