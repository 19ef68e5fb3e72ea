package dev.slipway.core.internal.layout;

import dev.slipway.core.model.NodeRequirement;
import dev.slipway.core.model.PlacementSpec;
import java.util.Map;

/** Evaluates the node selector and the node affinity of a placement. */
public final class NodeSelection {
  private NodeSelection() {}

  /** Checks whether pods may be scheduled on a Kubernetes node with these labels. */
  public static boolean matches(PlacementSpec placement, Map<String, String> labels) {
    return labels.entrySet().containsAll(placement.nodeSelector().entrySet())
        && placement.nodeAffinity().stream().allMatch(requirement -> matches(requirement, labels));
  }

  private static boolean matches(NodeRequirement requirement, Map<String, String> labels) {
    String value = labels.get(requirement.key());
    return switch (requirement.operator()) {
      case IN -> value != null && requirement.values().contains(value);
      case NOT_IN -> value == null || !requirement.values().contains(value);
      case EXISTS -> value != null;
      case DOES_NOT_EXIST -> value == null;
    };
  }

  /** Returns the name of an operator in the API of Kubernetes. */
  public static String word(NodeRequirement.Operator operator) {
    return switch (operator) {
      case IN -> "In";
      case NOT_IN -> "NotIn";
      case EXISTS -> "Exists";
      case DOES_NOT_EXIST -> "DoesNotExist";
    };
  }
}
