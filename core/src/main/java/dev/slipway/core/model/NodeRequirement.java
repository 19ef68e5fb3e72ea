package dev.slipway.core.model;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.slipway.core.internal.text.InvalidValueException;
import java.util.List;

/**
 * A condition for a label of the Kubernetes nodes on which pods may be scheduled.
 *
 * @param key the key of the label
 * @param operator the comparison
 * @param values the values for {@code IN} and {@code NOT_IN}; none for the other operators
 * @see <a
 *     href="https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/#node-affinity">Kubernetes:
 *     node affinity</a>
 */
public record NodeRequirement(
    @Format(TextFormat.LABEL_KEY) String key,
    Operator operator,
    @Format(TextFormat.LABEL_VALUE) @JsonSetter(nulls = Nulls.AS_EMPTY) List<String> values) {
  /** Rejects values that don't fit the operator. */
  public NodeRequirement {
    key = TextFormat.LABEL_KEY.normalize(Require.text("node affinity key", key));
    values = values.stream().map(TextFormat.LABEL_VALUE::normalize).toList();
    boolean compares = operator == Operator.IN || operator == Operator.NOT_IN;
    if (compares == values.isEmpty()) {
      throw new InvalidValueException(
          "node affinity " + key + " " + operator,
          compares ? "no values" : values,
          compares ? "at least one value" : "no value");
    }
  }

  /** Returns the condition that a label has one of these values. */
  public static NodeRequirement in(String key, String... values) {
    return new NodeRequirement(key, Operator.IN, List.of(values));
  }

  /** Returns the condition that a label is missing, or has none of these values. */
  public static NodeRequirement notIn(String key, String... values) {
    return new NodeRequirement(key, Operator.NOT_IN, List.of(values));
  }

  /** Returns the condition that a node has a label. */
  public static NodeRequirement exists(String key) {
    return new NodeRequirement(key, Operator.EXISTS, List.of());
  }

  /** Returns the condition that a node lacks a label. */
  public static NodeRequirement doesNotExist(String key) {
    return new NodeRequirement(key, Operator.DOES_NOT_EXIST, List.of());
  }

  /** The comparisons of a label. */
  public enum Operator {
    /** The label has one of the values. */
    IN,
    /** The label is missing, or has none of the values. */
    NOT_IN,
    /** The node has the label. */
    EXISTS,
    /** The node lacks the label. */
    DOES_NOT_EXIST
  }
}
