package dev.slipway.strimzi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.slipway.core.model.PrintableText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.MappingStartEvent;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;

/** Parses YAML or JSON into resources whose fields know their lines. */
final class YamlDocuments {
  static final int MOST_BYTES = 32 << 20;

  private static final int MOST_LEVELS = 100;

  /** The limit of values, in which each use of an anchor counts in full. */
  private static final int MOST_VALUES = 2_000_000;

  private static final Pattern NULL = Pattern.compile("|~|null|Null|NULL");

  private final String source;
  private final Iterator<Event> events;
  private final IdentityHashMap<JsonNode, Integer> lines = new IdentityHashMap<>();
  private final Map<String, Anchored> anchors = new HashMap<>();
  private int values;

  private record Anchored(JsonNode node, int values) {}

  private YamlDocuments(String source, String text) {
    this.source = source;
    this.events =
        new Parse(LoadSettings.builder().setCodePointLimit(MOST_BYTES).build())
            .parseString(text)
            .iterator();
  }

  /**
   * Returns the resources of all documents, and the items of lists.
   *
   * @param source the name of the file, or the empty text
   * @throws IllegalArgumentException with the line, if the text is anything else
   */
  static List<Field> parse(String source, String yaml) {
    // Each of several concatenated files may begin with a byte order mark.
    String text = yaml.replaceAll("(?m)^\uFEFF", "");
    if (text.length() > MOST_BYTES) {
      throw new IllegalArgumentException(
          "YAML: " + text.length() + " characters (expected: at most " + MOST_BYTES + ")");
    }
    YamlDocuments documents = new YamlDocuments(source, text);
    try {
      return documents.resources();
    } catch (MarkedYamlEngineException e) {
      throw documents.invalid(
          e.getProblemMark().map(mark -> mark.getLine() + 1).orElse(1),
          String.valueOf(e.getProblem()),
          "YAML");
    } catch (ReaderException e) {
      throw documents.invalid(
          lineAt(text, text.indexOf(e.getCodePoint())),
          "the character U+%04X".formatted(e.getCodePoint()),
          "printable text");
    }
  }

  static int lineAt(String text, int index) {
    return 1
        + (int)
            text.substring(0, Math.max(0, index))
                .chars()
                .filter(character -> character == '\n')
                .count();
  }

  private List<Field> resources() {
    List<Field> resources = new ArrayList<>();
    while (events.hasNext()) {
      if (events.next() instanceof NodeEvent first) {
        add(node(first, 0), resources);
      }
    }
    return resources;
  }

  private void add(JsonNode document, List<Field> resources) {
    if (document.isNull()) {
      return;
    }
    if (!document.path("kind").isTextual()) {
      throw invalid(
          lines.getOrDefault(document, 1), "a document without kind", "a Kubernetes resource");
    }
    if (document.path("kind").asText().endsWith("List") && document.path("items").isArray()) {
      document.path("items").forEach(item -> add(item, resources));
    } else {
      resources.add(Field.root(document, node -> place(lines.getOrDefault(node, 1))));
    }
  }

  private JsonNode node(Event event, int level) {
    if (level > MOST_LEVELS || values > MOST_VALUES) {
      throw invalid(
          line(event),
          "too much content",
          "at most " + MOST_LEVELS + " levels and " + MOST_VALUES + " values");
    }
    if (event instanceof AliasEvent alias) {
      Anchored anchored = anchors.get(alias.getAlias().getValue());
      if (anchored == null) {
        throw invalid(
            line(event),
            "the alias *" + PrintableText.of(alias.getAlias().getValue()),
            "an anchor before it; a text that begins with * needs quotes");
      }
      values += anchored.values;
      return anchored.node;
    }
    int before = values++;
    JsonNode node =
        event instanceof ScalarEvent scalar
            ? scalar(scalar)
            : event instanceof MappingStartEvent ? mapping(level) : sequence(level);
    lines.put(node, line(event));
    ((NodeEvent) event)
        .getAnchor()
        .ifPresent(anchor -> anchors.put(anchor.getValue(), new Anchored(node, values - before)));
    return node;
  }

  private static JsonNode scalar(ScalarEvent scalar) {
    return scalar.isPlain() && NULL.matcher(scalar.getValue()).matches()
        ? NullNode.getInstance()
        : new TextNode(scalar.getValue());
  }

  private ArrayNode sequence(int level) {
    ArrayNode items = JsonNodeFactory.instance.arrayNode();
    for (Event item = events.next(); !(item instanceof CollectionEndEvent); item = events.next()) {
      items.add(node(item, level + 1));
    }
    return items;
  }

  private ObjectNode mapping(int level) {
    ObjectNode fields = JsonNodeFactory.instance.objectNode();
    List<JsonNode> merged = new ArrayList<>();
    for (Event event = events.next();
        !(event instanceof CollectionEndEvent);
        event = events.next()) {
      if (!(event instanceof ScalarEvent key)) {
        throw invalid(
            line(event),
            "a key that is no text, as in a template with {{ }}",
            "plain YAML, such as the output of helm template");
      }
      JsonNode value = node(events.next(), level + 1);
      lines.put(value, line(key));
      if (key.getValue().equals("<<")) {
        (value.isArray() ? value.valueStream() : Stream.of(value)).forEach(merged::add);
      } else if (fields.replace(key.getValue(), value) != null) {
        throw invalid(
            line(key),
            "the key " + PrintableText.of(key.getValue()) + " a second time",
            "each key once, and --- between resources");
      }
    }
    merged.forEach(
        defaults ->
            defaults
                .properties()
                .forEach(field -> fields.putIfAbsent(field.getKey(), field.getValue())));
    return fields;
  }

  private static int line(Event event) {
    return event.getStartMark().map(mark -> mark.getLine() + 1).orElse(1);
  }

  private String place(int line) {
    return (source.isEmpty() ? "" : source + ", ") + "line " + line;
  }

  private IllegalArgumentException invalid(int line, String value, String expectation) {
    return new IllegalArgumentException(
        place(line) + ": " + value + " (expected: " + expectation + ")");
  }
}
