package dev.slipway.strimzi;

import com.fasterxml.jackson.databind.JsonNode;
import dev.slipway.core.model.PrintableText;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A field of a resource, which may be absent. Fields that are read are remembered, so that all
 * others can be listed.
 */
final class Field {
  private final JsonNode node;
  private final String path;
  private final Document document;

  /**
   * The state that all fields of a resource share.
   *
   * @param places returns the file and line of a node, or the empty text
   */
  private record Document(
      JsonNode root, Function<JsonNode, String> places, Set<String> read, List<String> omissions) {}

  private Field(JsonNode node, String path, Document document) {
    this.node = node;
    this.path = path;
    this.document = document;
  }

  static Field root(JsonNode resource, Function<JsonNode, String> places) {
    return new Field(
        resource, "", new Document(resource, places, new HashSet<>(), new ArrayList<>()));
  }

  boolean exists() {
    return !node.isMissingNode() && !node.isNull();
  }

  /** Returns this field, or another if this one is absent. */
  Field or(Field other) {
    return exists() ? this : other;
  }

  /** Returns a nested field. */
  Field get(String... keys) {
    Field field = this;
    for (String key : keys) {
      field.require(field.node.isObject(), "an object with fields");
      field =
          new Field(
              field.node.path(key), field.path.isEmpty() ? key : field.path + "." + key, document);
    }
    return field;
  }

  List<Field> items() {
    require(node.isArray(), "a list");
    return IntStream.range(0, node.size())
        .mapToObj(i -> new Field(node.get(i), path + "[" + i + "]", document))
        .toList();
  }

  Map<String, Field> entries() {
    require(node.isObject(), "an object with fields");
    Map<String, Field> entries = new TreeMap<>();
    node.properties().forEach(property -> entries.put(property.getKey(), get(property.getKey())));
    entries.values().removeIf(field -> !field.exists());
    return entries;
  }

  /** Returns the value without counting it as read. */
  Optional<String> peek() {
    require(node.isValueNode(), "a single value");
    return exists() ? Optional.of(node.asText()) : Optional.empty();
  }

  Optional<String> text() {
    skip();
    return peek();
  }

  String required() {
    return text().orElseThrow(() -> invalid("a value"));
  }

  /** Checks whether the field has a value, and counts it as read only then. */
  boolean is(String value) {
    boolean matches = peek().equals(Optional.of(value));
    if (matches) {
      skip();
    }
    return matches;
  }

  /** Returns the converted value. A refusal by the function is reported with the place. */
  <T> Optional<T> as(Function<String, T> conversion) {
    return text().map(text -> guarded(() -> conversion.apply(text)));
  }

  Optional<Integer> number(int least) {
    return text()
        .map(
            text -> {
              require(
                  text.matches("\\d{1,10}")
                      && Long.parseLong(text) >= least
                      && Long.parseLong(text) <= Integer.MAX_VALUE,
                  "a whole number, at least " + least);
              return Integer.valueOf(text);
            });
  }

  /** Runs code that builds a part of the specification, and adds the place to its refusal. */
  <T> T guarded(Supplier<T> work) {
    try {
      return work.get();
    } catch (InvalidField e) {
      throw e;
    } catch (IllegalArgumentException | IllegalStateException e) {
      throw new InvalidField(place() + ": " + e.getMessage());
    }
  }

  /** Counts the field and all below it as read. */
  void skip() {
    if (exists()) {
      document.read.add(path);
    }
  }

  /** Lists the field as one that the specification doesn't express. */
  void omit(String reason) {
    if (exists()) {
      skip();
      document.omissions.add(place() + ": " + reason);
    }
  }

  /**
   * Returns the omissions of this resource, with the fields of its {@code spec} that weren't read.
   */
  List<String> omissions() {
    Set<String> parents = new HashSet<>();
    for (String read : document.read) {
      for (int end = 0; end < read.length(); end++) {
        if (read.charAt(end) == '.' || read.charAt(end) == '[') {
          parents.add(read.substring(0, end));
        }
      }
    }
    List<String> all = new ArrayList<>(document.omissions);
    get("spec")
        .unread(parents)
        .forEach(field -> all.add(field.place() + ": the specification can't express it"));
    return all;
  }

  /**
   * Returns the largest parts of which nothing was read. Empty ones have no effect, unless they
   * enable a feature.
   */
  private Stream<Field> unread(Set<String> parents) {
    if (!exists()
        || document.read.contains(path)
        || document.read.contains("")
        || (node.isContainerNode()
            && node.isEmpty()
            && !path.matches(".*(jmxOptions|cruiseControl)"))) {
      return Stream.of();
    }
    if (!parents.contains(path) || node.isValueNode()) {
      return Stream.of(this);
    }
    return (node.isArray() ? items() : entries().values())
        .stream().flatMap(field -> field.unread(parents));
  }

  private void require(boolean holds, String expectation) {
    if (exists() && !holds) {
      throw invalid(expectation);
    }
  }

  IllegalArgumentException invalid(String expectation) {
    String value =
        !exists()
            ? "missing"
            : node.isValueNode()
                ? "'" + PrintableText.of(node.asText()) + "'"
                : node.isArray() ? "a list" : "an object";
    return new InvalidField(place() + ": " + value + " (expected: " + expectation + ")");
  }

  /**
   * Returns the resource, the path and the line, such as {@code Kafka orders, spec.kafka
   * (kafka.yaml, line 6)}.
   */
  private String place() {
    String resource =
        (document.root.path("kind").asText("document")
                + " "
                + document.root.at("/metadata/name").asText(""))
            .strip();
    String line = document.places.apply(exists() ? node : document.root);
    return PrintableText.escaped(resource + (path.isEmpty() ? "" : ", " + path))
        + (line.isEmpty() ? "" : " (" + line + ")");
  }

  /** A refusal whose message has the place already. */
  private static final class InvalidField extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    InvalidField(String message) {
      super(message);
    }
  }
}
