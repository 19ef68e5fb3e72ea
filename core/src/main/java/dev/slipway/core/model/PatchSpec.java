package dev.slipway.core.model;

import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import dev.slipway.core.internal.text.InvalidValueException;
import dev.slipway.core.internal.text.PrintableText;
import java.util.List;

/**
 * A JSON Patch of a Kubernetes object, for fields that the specification has no option for. It is
 * stored in plain text. It can't change a Secret, replicas, selectors or claim templates.
 *
 * @param kind the kind of the object, such as {@code StatefulSet}
 * @param name the name of the object
 * @param operations the operations, which are applied in their order
 * @see <a href="https://www.rfc-editor.org/rfc/rfc6902">RFC 6902: JSON Patch</a>
 */
@JsonPropertyOrder({"kind", "name", "operations"})
public record PatchSpec(
    @Format(TextFormat.FREE_TEXT) String kind,
    @Format(TextFormat.FREE_TEXT) String name,
    List<PatchOperation> operations) {
  /** Rejects a blank kind or name, and a patch without operations. */
  public PatchSpec {
    Require.text("patch.kind", kind);
    Require.text("patch.name", name);
    operations = List.copyOf(operations);
    if (operations.isEmpty()) {
      throw new InvalidValueException("patch.operations", "[]", "at least one operation");
    }
  }

  /** Returns the kind and the name. */
  String object() {
    return kind + " " + name;
  }

  @Override
  public String toString() {
    return PrintableText.escaped(object()) + ": " + operations;
  }
}
