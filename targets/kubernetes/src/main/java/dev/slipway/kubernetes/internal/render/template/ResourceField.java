package dev.slipway.kubernetes.internal.render.template;

import com.fasterxml.jackson.databind.JsonNode;
import dev.slipway.core.internal.text.PrintableText;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A field of a resource, which may be absent. Fields that are read are remembered, so that all
 * others can be listed.
 */
public final class ResourceField {
  /**
   * The forms of variables that a tool such as envsubst replaces. A name such as the group {@code
   * $Default} is none.
   */
  private static final Pattern PLACEHOLDER =
      Pattern.compile("\\$(?![A-Z][a-z])\\{?[A-Za-z_]|\\$\\(|\\{\\{");

  private final JsonNode node;
  private final String path;
  private final Document document;

  /**
   * The state that all fields of a resource share.
   *
   * @param places returns the file and line of a node, or the empty text
   * @param omissions the omissions by path and reason, since a field can be read again
   */
  private record Document(
      JsonNode root,
      Function<JsonNode, String> places,
      Set<String> read,
      Map<List<String>, Omission> omissions) {}

  /**
   * A field or a resource that a specification lacks.
   *
   * @param hasEffect false if a cluster is the same with and without the field
   */
  public record Omission(ResourceField field, String reason, boolean hasEffect) {
    /** Returns the kind of the resource. */
    public String kind() {
      return field.document.root.path("kind").asText("document");
    }

    /** Returns the resource and the path of the field. */
    public String subject() {
      String resource =
          (kind() + " " + field.document.root.at("/metadata/name").asText("")).strip();
      return PrintableText.escaped(resource + (field.path.isEmpty() ? "" : ", " + field.path));
    }

    @Override
    public String toString() {
      String line = field.line();
      return subject() + (line.isEmpty() ? "" : " (" + line + ")") + ": " + reason;
    }
  }

  private ResourceField(JsonNode node, String path, Document document) {
    this.node = node;
    this.path = path;
    this.document = document;
  }

  public static ResourceField root(JsonNode resource, Function<JsonNode, String> places) {
    return new ResourceField(
        resource, "", new Document(resource, places, new HashSet<>(), new LinkedHashMap<>()));
  }

  public boolean exists() {
    return !node.isMissingNode() && !node.isNull();
  }

  /** Returns this field, or another if this one is absent. */
  public ResourceField or(ResourceField other) {
    return exists() ? this : other;
  }

  /** Returns a nested field. */
  public ResourceField get(String... keys) {
    ResourceField field = this;
    for (String key : keys) {
      field.require(field.node.isObject(), "an object with fields");
      field =
          new ResourceField(
              field.node.path(key), field.path.isEmpty() ? key : field.path + "." + key, document);
    }
    return field;
  }

  public List<ResourceField> items() {
    require(node.isArray(), "a list");
    return IntStream.range(0, node.size())
        .mapToObj(i -> new ResourceField(node.get(i), path + "[" + i + "]", document))
        .toList();
  }

  public Map<String, ResourceField> entries() {
    require(node.isObject(), "an object with fields");
    Map<String, ResourceField> entries = new TreeMap<>();
    node.properties().forEach(property -> entries.put(property.getKey(), get(property.getKey())));
    entries.values().removeIf(field -> !field.exists());
    return entries;
  }

  /** Returns the value without counting it as read. */
  public Optional<String> peek() {
    require(node.isValueNode(), "a single value");
    return exists() ? Optional.of(node.asText()) : Optional.empty();
  }

  public Optional<String> text() {
    skip();
    return peek();
  }

  public String required() {
    return text().orElseThrow(() -> invalid("a value"));
  }

  /** Checks whether the field has a value. */
  public boolean is(String value) {
    return peek().equals(Optional.of(value));
  }

  /** Counts the field as read if it has a value, and returns whether it has. */
  public boolean consume(String value) {
    if (is(value)) {
      skip();
    }
    return is(value);
  }

  public boolean isList() {
    return node.isArray();
  }

  /** Checks whether the value has a variable that a tool has to replace. */
  public boolean hasPlaceholder() {
    return node.isTextual() && PLACEHOLDER.matcher(node.asText()).find();
  }

  /** Checks whether two fields have equal content. */
  public boolean hasContentOf(ResourceField other) {
    return node.equals(other.node);
  }

  public String path() {
    return path;
  }

  /**
   * Returns the converted value. A refusal by the function is reported with the place. A variable
   * in place of the value is an omission.
   */
  public <T> Optional<T> as(Function<String, T> conversion) {
    if (hasPlaceholder()) {
      omit(
          "the value has a template variable; replace the variable first, such as with envsubst or helm template");
      return Optional.empty();
    }
    return text().map(text -> guarded(() -> conversion.apply(text)));
  }

  public Optional<Integer> number(int min) {
    return text()
        .map(text -> {
          require(
              text.matches("\\d{1,10}")
                  && Long.parseLong(text) >= min
                  && Long.parseLong(text) <= Integer.MAX_VALUE,
              "a whole number, at least " + min);
          return Integer.valueOf(text);
        });
  }

  /** Runs code that builds a part of the specification, and adds the place to its refusal. */
  public <T> T guarded(Supplier<T> work) {
    try {
      return work.get();
    } catch (InvalidField e) {
      throw e;
    } catch (IllegalArgumentException | IllegalStateException e) {
      throw new InvalidField(at(String.valueOf(e.getMessage())));
    }
  }

  /** Counts the field and all below it as read. */
  public void skip() {
    if (exists()) {
      document.read.add(path);
    }
  }

  /** Lists the field as one that the specification doesn't express. */
  public void omit(String reason) {
    add(new Omission(this, reason, true));
  }

  /** Lists the field as one that the specification lacks, and that has no effect on a cluster. */
  public void note(String reason) {
    add(new Omission(this, reason, false));
  }

  private void add(Omission omission) {
    if (exists()) {
      skip();
      document.omissions.putIfAbsent(List.of(path, omission.reason()), omission);
    }
  }

  /** Returns the single values and the empty containers in this field, or else the field itself. */
  public Stream<ResourceField> leaves() {
    List<ResourceField> children =
        node.isArray() ? items() : node.isObject() ? List.copyOf(entries().values()) : List.of();
    return children.isEmpty() ? Stream.of(this) : children.stream().flatMap(ResourceField::leaves);
  }

  /**
   * Returns the omissions of this resource, with the fields of its {@code spec} that weren't read.
   */
  public List<Omission> omissions() {
    List<Omission> all = new ArrayList<>(document.omissions.values());
    get("spec")
        .unread()
        .forEach(field ->
            all.add(new Omission(field, "this field is not copied to the specification", true)));
    return all;
  }

  /** Returns the file and the line, or the empty text. */
  public String line() {
    return document.places.apply(exists() ? node : document.root);
  }

  /** Returns the largest parts of this field of which nothing was read. */
  public List<ResourceField> unread() {
    Set<String> parents = new HashSet<>();
    for (String read : document.read) {
      for (int end = 0; end < read.length(); end++) {
        if (read.charAt(end) == '.' || read.charAt(end) == '[') {
          parents.add(read.substring(0, end));
        }
      }
    }
    return unread(parents).toList();
  }

  /**
   * Returns the largest parts of which nothing was read. Empty ones have no effect, unless they
   * enable a feature.
   */
  private Stream<ResourceField> unread(Set<String> parents) {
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

  public IllegalArgumentException invalid(String expectation) {
    String value =
        !exists()
            ? "missing"
            : node.isValueNode()
                ? "'" + PrintableText.of(node.asText()) + "'"
                : node.isArray() ? "a list" : "an object";
    return new InvalidField(
        at(
            value
                + " (expected: "
                + expectation
                + ")"
                + (hasPlaceholder()
                    ? "\n  fix: replace its variable first, such as with envsubst or helm template"
                    : "")));
  }

  /** Returns an exception with the place of this field and a sentence. */
  public IllegalArgumentException refusal(String sentence) {
    return new InvalidField(at(sentence));
  }

  /**
   * Returns the resource, the path and the line, such as {@code Kafka orders, spec.kafka
   * (kafka.yaml, line 6)}, with a text.
   */
  private String at(String text) {
    return new Omission(this, text, true).toString();
  }

  /** A refusal whose message has the place already. */
  private static final class InvalidField extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    InvalidField(String message) {
      super(message);
    }
  }
}
