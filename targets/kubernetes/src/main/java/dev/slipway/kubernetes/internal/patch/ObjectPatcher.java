package dev.slipway.kubernetes.internal.patch;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.flipkart.zjsonpatch.JsonPatch;
import com.flipkart.zjsonpatch.JsonPatchApplicationException;
import dev.slipway.core.model.PatchOperation;
import dev.slipway.core.model.PatchOperation.Op;
import dev.slipway.core.model.PrintableText;
import dev.slipway.kubernetes.internal.library.JsonTrees;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.Set;

/** Applies the operations of a JSON Patch to a copy of an object, and checks each result. */
public final class ObjectPatcher {
  private static final ObjectMapper TREES = new ObjectMapper();
  private static final String CORRECT_PATH = "correct the path; the manifests show the fields";

  private final String named;
  private final ProtectedFields protectedFields;
  private final StrictReader reader;
  private JsonNode tree;
  private HasMetadata result;

  /**
   * Creates a patcher of an object, which stays unchanged.
   *
   * @param variables the environment variables that the specification sets in the object's pods
   */
  public ObjectPatcher(
      HasMetadata object, Set<String> variables, KubernetesSerialization serialization) {
    this.named = object.getKind() + " " + object.getMetadata().getName();
    this.tree = JsonTrees.of(object, serialization);
    this.protectedFields = new ProtectedFields(named, tree, variables);
    this.reader = new StrictReader(named, object, serialization);
    this.result = object;
  }

  /** Applies an operation. If it fails, the result stays as it was. */
  public void apply(PatchOperation operation) throws PatchException {
    JsonNode changed = changed(operation);
    protectedFields.requireUnchanged(changed);
    result = reader.read(changed, operation.path());
    tree = changed;
  }

  /** Returns the object with all operations that were applied. */
  public HasMetadata result() {
    return result;
  }

  private JsonNode changed(PatchOperation operation) throws PatchException {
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
