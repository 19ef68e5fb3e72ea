package dev.slipway.kubernetes.internal.change.json;

import com.fasterxml.jackson.databind.JsonNode;
import dev.slipway.kubernetes.internal.change.detail.ChangeValue;
import dev.slipway.kubernetes.internal.change.detail.FieldPath;
import dev.slipway.kubernetes.internal.change.detail.ValueChange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Flattens JSON for comparisons. An element of a list is identified by its name, if all have one.
 */
public final class JsonLeaves {
  private JsonLeaves() {}

  /**
   * Returns the values by their paths, such as {@code env[HOME].value}. A list of plain values
   * counts as one value.
   */
  public static Map<String, String> of(JsonNode tree) {
    Map<String, String> leaves = new TreeMap<>();
    add(
        FieldPath.ROOT,
        tree,
        (path, leaf) ->
            leaves.put(path.unquoted(), leaf.isArray() ? texts(leaf).toString() : leaf.asText()));
    return leaves;
  }

  /** Returns the same values as {@link #of}, by paths that keep their segments. */
  public static Map<FieldPath, ChangeValue> byPath(JsonNode tree) {
    Map<FieldPath, ChangeValue> leaves = new HashMap<>();
    add(
        FieldPath.ROOT,
        tree,
        (path, leaf) ->
            leaves.put(
                path,
                leaf.isArray() ? ChangeValue.of(texts(leaf)) : ChangeValue.of(leaf.asText())));
    return leaves;
  }

  private static List<String> texts(JsonNode list) {
    List<String> texts = new ArrayList<>();
    list.forEach(element -> texts.add(element.asText()));
    return texts;
  }

  private static void add(FieldPath path, JsonNode node, BiConsumer<FieldPath, JsonNode> leaves) {
    if (node.isObject()) {
      for (Map.Entry<String, JsonNode> field : node.properties()) {
        add(path.key(field.getKey()), field.getValue(), leaves);
      }
    } else if (node.isArray()) {
      addElements(path, node, leaves);
    } else if (!node.isNull() && !node.isMissingNode()) {
      leaves.accept(path, node);
    }
  }

  private static void addElements(
      FieldPath path, JsonNode list, BiConsumer<FieldPath, JsonNode> leaves) {
    List<JsonNode> elements = new ArrayList<>();
    list.forEach(elements::add);
    if (elements.stream().noneMatch(JsonNode::isContainerNode)) {
      if (!elements.isEmpty()) {
        leaves.accept(path, list);
      }
      return;
    }
    boolean areNamed =
        elements.stream()
                .map(element -> element.path("name"))
                .filter(JsonNode::isTextual)
                .distinct()
                .count()
            == elements.size();
    for (int i = 0; i < elements.size(); i++) {
      add(
          path.element(areNamed ? elements.get(i).path("name").asText() : Integer.toString(i)),
          elements.get(i),
          leaves);
    }
  }

  /** Returns the paths at which two documents have different values, or only one has a value. */
  public static List<String> differing(Map<String, String> before, Map<String, String> after) {
    return Stream.concat(before.keySet().stream(), after.keySet().stream())
        .filter(path -> !Objects.equals(before.get(path), after.get(path)))
        .distinct()
        .sorted()
        .toList();
  }

  /** Returns the values that differ between two documents, in the order of their paths. */
  public static List<ValueChange> changes(
      Map<FieldPath, ChangeValue> before, Map<FieldPath, ChangeValue> after) {
    return Stream.concat(before.keySet().stream(), after.keySet().stream())
        .filter(path -> !Objects.equals(before.get(path), after.get(path)))
        .distinct()
        .sorted(Comparator.comparing(FieldPath::unquoted).thenComparing(FieldPath::toString))
        .map(path ->
            new ValueChange(
                ValueChange.Kind.FIELD,
                path,
                Optional.ofNullable(before.get(path)),
                Optional.ofNullable(after.get(path))))
        .toList();
  }
}
