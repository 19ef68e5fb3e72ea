package dev.slipway.kubernetes.internal.step.apply;

import com.fasterxml.jackson.databind.JsonNode;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;

/**
 * Compares planned objects with existing ones. Only planned fields are compared, since the API
 * server adds fields of its own.
 */
public final class FieldComparison {

  private FieldComparison() {}

  /**
   * Returns the path of the first planned field that is missing or has another value; empty if
   * there is none.
   */
  static Optional<String> firstDifference(JsonNode wanted, JsonNode there) {
    return difference("", wanted, new Existing(there, wanted, List.of()));
  }

  /**
   * Returns the path of the first such field that no admission policy explains.
   *
   * @param admitted the result of a dry run of the planned object. It keeps the elements that
   *     others have added to lists, so these are found by their field managers.
   */
  static Optional<String> firstDifference(JsonNode wanted, JsonNode there, JsonNode admitted) {
    List<JsonNode> ofOthers = new ArrayList<>();
    for (JsonNode entry : there.path("metadata").path("managedFields")) {
      if (!entry.path("manager").asText().equals(Ownership.FIELD_MANAGER)) {
        ofOthers.add(entry.path("fieldsV1"));
      }
    }
    return difference("", wanted, new Existing(there, admitted, ofOthers));
  }

  /**
   * A value of an existing object.
   *
   * @param admitted the value after a dry run, or else the planned one
   * @param ofOthers the sets of fields that other field managers have in this value
   */
  private record Existing(JsonNode value, JsonNode admitted, List<JsonNode> ofOthers) {

    Existing field(String name) {
      return new Existing(
          value.path(name), admitted.path(name), managed((key, any) -> key.equals("f:" + name)));
    }

    Existing element(int index) {
      return new Existing(
          value.path(index),
          admitted.path(index),
          managed((key, any) -> ChangedFields.identifies(key, value.path(index))));
    }

    private List<JsonNode> managed(BiPredicate<String, JsonNode> which) {
      return ofOthers.stream()
          .flatMap(fields -> fields.properties().stream())
          .filter(field -> which.test(field.getKey(), field.getValue()))
          .map(Map.Entry::getValue)
          .toList();
    }

    /** Checks whether a deployment keeps this value, and nobody has added an element to it. */
    boolean isOfPolicy() {
      return admitted.equals(value)
          && managed((key, fields) -> key.startsWith("k:") && fields.has(".")).isEmpty();
    }
  }

  private static Optional<String> difference(String path, JsonNode wanted, Existing there) {
    JsonNode value = there.value();
    if (wanted.isNull()
        || (wanted.isContainerNode() && wanted.isEmpty() && value.isMissingNode())) {
      return Optional.empty();
    }
    if (wanted.isObject()) {
      return ofObject(path, wanted, there);
    }
    if (wanted.isArray()) {
      return ofArray(path, wanted, there);
    }
    return wanted.asText().equals(value.asText())
            || sameQuantity(wanted, value)
            || there.isOfPolicy()
        ? Optional.empty()
        : Optional.of(path.isEmpty() ? "." : path);
  }

  private static Optional<String> ofObject(String path, JsonNode wanted, Existing there) {
    for (Map.Entry<String, JsonNode> field : wanted.properties()) {
      Optional<String> difference =
          difference(path + "." + field.getKey(), field.getValue(), there.field(field.getKey()));
      if (difference.isPresent()) {
        return difference;
      }
    }
    return Optional.empty();
  }

  private static Optional<String> ofArray(String path, JsonNode wanted, Existing there) {
    if (wanted.size() != there.value().size()) {
      return there.isOfPolicy() ? Optional.empty() : Optional.of(path);
    }
    // If somebody has replaced an element, a deployment keeps the new one and adds the planned one.
    Existing list =
        there.admitted().size() == wanted.size()
            ? there
            : new Existing(there.value(), wanted, List.of());
    for (int i = 0; i < wanted.size(); i++) {
      Optional<String> difference =
          difference(path + "[" + i + "]", wanted.get(i), list.element(i));
      if (difference.isPresent()) {
        return difference;
      }
    }
    return Optional.empty();
  }

  /**
   * Checks whether both are the same quantity in different notations, such as {@code 1} and {@code
   * 1000m}.
   */
  static boolean sameQuantity(JsonNode wanted, JsonNode there) {
    if (!wanted.isTextual() || there.isMissingNode() || there.isContainerNode()) {
      return false;
    }
    try {
      return Quantity.parse(wanted.asText())
              .getNumericalAmount()
              .compareTo(Quantity.parse(there.asText()).getNumericalAmount())
          == 0;
    } catch (IllegalArgumentException notAQuantity) {
      return false;
    }
  }
}
