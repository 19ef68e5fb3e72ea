package dev.slipway.core.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.slipway.core.internal.text.Secrets;
import dev.slipway.core.model.PatchOperation;
import dev.slipway.core.model.PatchSpec;
import java.util.List;
import java.util.function.Predicate;

/** Replaces the secrets in the tree of a specification by the mask that every plan refuses. */
final class HiddenSecrets {
  private HiddenSecrets() {}

  static void hide(JsonNode spec, List<PatchSpec> patches) {
    for (int patch = 0; patch < patches.size(); patch++) {
      List<PatchOperation> operations = patches.get(patch).operations();
      for (int i = 0; i < operations.size(); i++) {
        if (mayHaveSecret(operations.get(i))) {
          ((ObjectNode) spec.path("patches").path(patch).path("operations").path(i))
              .put("value", Secrets.MASK);
        }
      }
    }
    JsonNode kafka = spec.path("kafka");
    for (JsonNode nodes : List.of(spec.path("quorum"), spec.at("/migration/controllers"), kafka)) {
      mask(nodes.path("settings"), Secrets::isSecret);
      mask(nodes.at("/pod/environment"), variable -> true);
    }
    mask(kafka.at("/sasl/passwords"), user -> true);
    kafka.path("topics").forEach(topic -> mask(topic.path("settings"), Secrets::isSecret));
    // These have no effect on a cluster, so no plan would refuse a mask.
    if (spec.at("/origin/settings") instanceof ObjectNode original) {
      original.properties().removeIf(setting -> Secrets.isSecret(setting.getKey()));
    }
  }

  private static void mask(JsonNode map, Predicate<String> isSecret) {
    map.properties().stream()
        .filter(entry -> isSecret.test(entry.getKey()))
        .forEach(entry -> entry.setValue(TextNode.valueOf(Secrets.MASK)));
  }

  private static boolean mayHaveSecret(PatchOperation operation) {
    return operation
        .value()
        .filter(value -> Secrets.mayBeInPatch(operation.path(), value))
        .isPresent();
  }
}
