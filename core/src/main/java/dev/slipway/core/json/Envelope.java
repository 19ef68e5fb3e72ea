package dev.slipway.core.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.slipway.core.internal.advice.Operation;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks the outer object of a document: its version and its specification. */
final class Envelope {
  private static final String VERSION = "apiVersion";
  private static final String SPEC = "spec";

  /** The property by which editors find the JSON Schema. */
  private static final String SCHEMA = "$schema";

  /** The prefix of properties that are ignored, so that they can hold anchors. */
  private static final String EXTENSION = "x-";

  private Envelope() {}

  /** Throws an exception if a document is a resource of Strimzi, or a list with one. */
  static void refuseStrimzi(JsonNode root) {
    if (root.path(VERSION).asText().contains(".strimzi.io/")) {
      throw new MalformedSpecException(
          "$." + VERSION,
          JsonPath.text(root.path(VERSION)),
          '"' + SpecJson.API_VERSION + "\"; read Strimzi's resources with " + Operation.IMPORT);
    }
    if (root.path("kind").asText().endsWith("List")) {
      root.path("items").forEach(Envelope::refuseStrimzi);
    }
  }

  /**
   * Throws an exception if a document has another version or form, or contains {@code null}
   * anywhere.
   */
  static void check(JsonNode root) {
    if (!root.isObject()) {
      throw new MalformedSpecException(
          "$", JsonPath.text(root), "an object with " + VERSION + " and " + SPEC);
    }
    refuseStrimzi(root);
    JsonNode version = root.path(VERSION);
    if (!version.isTextual() || !version.textValue().equals(SpecJson.API_VERSION)) {
      // A later version of the format has properties that aren't mistakes.
      boolean isReadable =
          root.path(SPEC).has("kafka") && !version.asText().matches("slipway\\.dev/v[2-9].*");
      throw new MalformedSpecException(
              "$." + VERSION, JsonPath.text(version), '"' + SpecJson.API_VERSION + '"')
          .with(
              isReadable
                  ? new Remedy.Replacement(TextNode.valueOf(SpecJson.API_VERSION), true)
                  : new Remedy.Removal());
    }
    for (Iterator<String> names = root.fieldNames(); names.hasNext(); ) {
      String name = names.next();
      if (!name.equals(VERSION)
          && !name.equals(SPEC)
          && !name.equals(SCHEMA)
          && !name.startsWith(EXTENSION)) {
        throw new MalformedSpecException(
                JsonPath.root().field(name).toString(), "unknown property", VERSION + ", " + SPEC)
            .with(new Remedy.Renaming(Optional.empty(), List.of(SPEC)));
      }
    }
    JsonPath spec = JsonPath.root().field(SPEC);
    if (!root.path(SPEC).isObject()) {
      throw new MalformedSpecException(
          spec.toString(), JsonPath.text(root.path(SPEC)), "an object: the cluster");
    }
    // Paths are slow to build for thousands of topics.
    if (hasNull(root.path(SPEC))) {
      refuseNulls(spec, root.path(SPEC));
    }
  }

  private static boolean hasNull(JsonNode node) {
    for (JsonNode child : node) {
      if (hasNull(child)) {
        return true;
      }
    }
    return node.isNull();
  }

  private static void refuseNulls(JsonPath place, JsonNode node) {
    if (node.isNull()) {
      throw new MalformedSpecException(
          place.toString(), "null", "a value; leave the property out for its default");
    }
    if (node.isArray()) {
      for (int i = 0; i < node.size(); i++) {
        refuseNulls(place.index(i), node.path(i));
      }
    }
    for (Map.Entry<String, JsonNode> property : node.properties()) {
      refuseNulls(place.field(property.getKey()), property.getValue());
    }
  }
}
