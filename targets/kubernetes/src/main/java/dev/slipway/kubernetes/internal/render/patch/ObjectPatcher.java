package dev.slipway.kubernetes.internal.render.patch;

import com.fasterxml.jackson.databind.JsonNode;
import dev.slipway.core.model.PatchOperation;
import dev.slipway.kubernetes.internal.render.library.JsonTrees;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.Set;

/** Applies the operations of a JSON Patch to a copy of an object, and checks each result. */
public final class ObjectPatcher {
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
    JsonNode changed = new TreePatcher(named, tree).apply(operation);
    protectedFields.requireUnchanged(changed);
    result = reader.read(changed, operation.path());
    tree = changed;
  }

  /** Returns the object with all operations that were applied. */
  public HasMetadata result() {
    return result;
  }
}
