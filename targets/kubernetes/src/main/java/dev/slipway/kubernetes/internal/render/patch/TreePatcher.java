package dev.slipway.kubernetes.internal.render.patch;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.flipkart.zjsonpatch.JsonPatch;
import com.flipkart.zjsonpatch.JsonPatchApplicationException;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.model.PatchOperation;
import dev.slipway.core.model.PatchOperation.Op;

/**
 * Applies an operation of a JSON Patch to the tree of an object.
 *
 * @param named the kind and the name of the object
 */
record TreePatcher(String named, JsonNode tree) {
  private static final ObjectMapper TREES = new ObjectMapper();
  private static final String CORRECT_PATH = "correct the path; the manifests show the fields";

  /** Returns a changed copy of the tree. */
  JsonNode apply(PatchOperation operation) throws PatchException {
    if (operation.from().isPresent()) {
      requireField(JsonPointer.compile(operation.from().get()), CORRECT_PATH);
    }
    JsonPointer path = JsonPointer.compile(operation.path());
    if (operation.op() == Op.ADD || operation.from().isPresent()) {
      requireField(
          path.head(),
          "correct the path, or add the missing field with its whole content; an empty list or map is missing too");
    } else {
      requireField(path, CORRECT_PATH);
    }
    ArrayNode patch = TREES.createArrayNode();
    ObjectNode one =
        patch.addObject().put("op", operation.op().toString()).put("path", operation.path());
    operation.from().ifPresent(from -> one.put("from", from));
    operation.value().ifPresent(value -> one.set("value", TREES.valueToTree(value)));
    try {
      return JsonPatch.apply(patch, tree);
    } catch (JsonPatchApplicationException | IllegalArgumentException | IllegalStateException e) {
      // The library's messages contain values, which may be secret.
      String field = PrintableText.of(operation.path());
      throw operation.op() == Op.TEST
          ? new PatchException(
              "The test fails, since " + field + " of " + named + " has another value.",
              "correct the test and the paths of the following operations")
          : new PatchException(
              named + " can't have a value at " + field + ".",
              "correct the path; an element of a list has an index from 0, and - is the end of the list");
    }
  }

  private void requireField(JsonPointer field, String fix) throws PatchException {
    if (tree.at(field).isMissingNode()) {
      JsonPointer missing = field;
      while (tree.at(missing.head()).isMissingNode()) {
        missing = missing.head();
      }
      throw new PatchException(
          named + " has no field " + PrintableText.of(missing.toString()) + ".", fix);
    }
  }
}
