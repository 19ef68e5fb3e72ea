package dev.slipway.it.released;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Lists the places at which a JSON Schema can refuse a document that an earlier schema accepts.
 * Definitions are compared by their names. A keyword without a rule here has to stay equal.
 */
final class SchemaRestrictions {
  private static final Set<String> ANNOTATIONS = Set.of("description", "examples", "title");

  private final List<String> places = new ArrayList<>();

  private SchemaRestrictions() {}

  static List<String> between(JsonNode released, JsonNode present) {
    SchemaRestrictions restrictions = new SchemaRestrictions();
    restrictions.compare("#", released, present);
    return restrictions.places;
  }

  private void compare(String path, JsonNode released, JsonNode present) {
    if (!released.isObject() || !present.isObject()) {
      require(path, released.equals(present));
      return;
    }
    Set<String> keywords = new TreeSet<>();
    released.fieldNames().forEachRemaining(keywords::add);
    present.fieldNames().forEachRemaining(keywords::add);
    keywords.removeAll(ANNOTATIONS);
    if (!released.has("if") && requiresNothingNew(released, present.path("then"))) {
      keywords.removeAll(Set.of("if", "then"));
    }
    for (String keyword : keywords) {
      compare(
          path + "/" + keyword,
          keyword,
          released.path(keyword),
          present.path(keyword),
          !released.path("additionalProperties").asBoolean(true));
    }
  }

  private void compare(
      String path, String keyword, JsonNode before, JsonNode now, boolean isClosed) {
    switch (keyword) {
      case "definitions", "properties" ->
          before
              .properties()
              .forEach(one ->
                  compare(path + "/" + one.getKey(), one.getValue(), now.path(one.getKey())));
      case "items", "additionalProperties" -> compare(path, before, now);
      case "patternProperties" ->
          require(path, before.equals(now) || (before.isMissingNode() && isClosed));
      case "allOf" -> before.forEach(condition -> compareCondition(path, condition, now));
      case "required" -> require(path, elements(before).containsAll(elements(now)));
      case "enum", "type" ->
          requireWider(path, before, now, elements(now).containsAll(elements(before)));
      case "minimum", "exclusiveMinimum" ->
          requireWider(path, before, now, now.asDouble() <= before.asDouble());
      case "maximum" -> requireWider(path, before, now, now.asDouble() >= before.asDouble());
      case "pattern" ->
          requireWider(path, before, now, (now.asText() + "|").startsWith(before.asText() + "|"));
      default -> require(path, before.equals(now));
    }
  }

  /** Returns whether a consequence only requires properties that the release always requires. */
  private static boolean requiresNothingNew(JsonNode released, JsonNode consequence) {
    return consequence.size() == 1
        && consequence.has("required")
        && elements(released.path("required")).containsAll(elements(consequence.path("required")));
  }

  /** Compares the schema of one kind. Conditions for further kinds restrict no released one. */
  private void compareCondition(String path, JsonNode released, JsonNode conditions) {
    String place = path + "/" + released.findPath("const").asText();
    elements(conditions).stream()
        .filter(condition -> condition.path("if").equals(released.path("if")))
        .findAny()
        .ifPresentOrElse(
            condition -> compare(place, released.path("then"), condition.path("then")),
            () -> places.add(place));
  }

  private void requireWider(String path, JsonNode before, JsonNode now, boolean isWider) {
    require(path, now.isMissingNode() || (!before.isMissingNode() && isWider));
  }

  private void require(String path, boolean isCompatible) {
    if (!isCompatible) {
      places.add(path);
    }
  }

  private static Set<JsonNode> elements(JsonNode node) {
    Set<JsonNode> elements = new HashSet<>();
    node.forEach(elements::add);
    return node.isValueNode() ? Set.of(node) : elements;
  }
}
