package dev.slipway.core.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Shortens a document for people. It removes the defaults that no later version can change without
 * changing clusters. Versions, numbers of partitions and times stay.
 */
final class ShortForm {
  /** The properties with such a default, besides those that are {@code false} or 0. */
  private static final Set<String> FIXED_DEFAULTS =
      Set.of(
          "antiAffinity",
          "caGeneration",
          "chroot",
          "clientPort",
          "internalPort",
          "namespaces",
          "zookeeper");

  private static final List<String> FIRST = List.of("name", "key");

  /** A property with its value as JSON. */
  private record Candidate(String name, String value) {}

  private ShortForm() {}

  /**
   * Edits a document.
   *
   * @param isSame checks whether an edited document still has the same specification
   */
  static void apply(JsonNode document, Predicate<JsonNode> isSame) {
    // Equal properties are tried together, so thousands of users take one conversion.
    Map<Candidate, List<ObjectNode>> candidates = new LinkedHashMap<>();
    collect(document, candidates);
    candidates.forEach((candidate, owners) -> {
      List<ObjectNode> before =
          owners.stream().map(owner -> owner.objectNode().<ObjectNode>setAll(owner)).toList();
      owners.forEach(owner -> owner.remove(candidate.name));
      if (!isSame.test(document)) {
        for (int i = 0; i < owners.size(); i++) {
          owners.get(i).removeAll().setAll(before.get(i));
        }
      }
    });
    putNamesFirst(document);
  }

  private static void collect(JsonNode node, Map<Candidate, List<ObjectNode>> candidates) {
    for (Map.Entry<String, JsonNode> property : node.properties()) {
      JsonNode value = property.getValue();
      if (FIXED_DEFAULTS.contains(property.getKey())
          || ((value.isBoolean() || value.isInt()) && !value.asBoolean())) {
        candidates
            .computeIfAbsent(
                new Candidate(property.getKey(), value.toString()), any -> new ArrayList<>())
            .add((ObjectNode) node);
      }
    }
    node.forEach(child -> collect(child, candidates));
  }

  private static void putNamesFirst(JsonNode node) {
    for (JsonNode child : node) {
      if (node.isArray() && child instanceof ObjectNode element) {
        ObjectNode sorted = element.objectNode();
        FIRST.stream().filter(element::has).forEach(name -> sorted.set(name, element.get(name)));
        sorted.setAll(element);
        element.removeAll().setAll(sorted);
      }
      putNamesFirst(child);
    }
  }
}
