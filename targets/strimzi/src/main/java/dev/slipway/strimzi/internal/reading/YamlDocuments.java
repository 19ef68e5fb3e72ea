package dev.slipway.strimzi.internal.reading;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.slipway.core.model.PrintableText;
import dev.slipway.kubernetes.internal.template.Field;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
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
public final class YamlDocuments {
  static final int MOST_BYTES = 32 << 20;

  private static final int MOST_LEVELS = 100;

  /** The limit of values, in which each use of an anchor counts in full. */
  private static final int MOST_VALUES = 2_000_000;

  private static final Pattern NULL = Pattern.compile("|~|null|Null|NULL");

  private static final Pattern BOOLEAN =
      Pattern.compile(
          "(y|Y|yes|Yes|YES|on|On|ON|true|True|TRUE)|n|N|no|No|NO|off|Off|OFF|false|False|FALSE");
  private static final Pattern WITH_BASE =
      Pattern.compile("([-+]?)0(?:x([0-9a-fA-F]{1,16})|o?([0-7]{1,22}))");
  private static final Pattern DECIMAL =
      Pattern.compile("[-+]?(\\d{1,30}(\\.\\d{0,30})?|\\.\\d{1,30})([eE][-+]?\\d{1,2})?");

  private final String source;
  private final Iterator<Event> events;
  private final IdentityHashMap<JsonNode, Integer> lines = new IdentityHashMap<>();
  private final Map<String, Anchored> anchors = new HashMap<>();
  private int values;
  private boolean hasApiVersion;

  /** The refusal of the present document, if it is one of Strimzi's. */
  private @Nullable IllegalArgumentException repeatedKey;

  private record Anchored(JsonNode node, int values) {}

  private YamlDocuments(String source, String text) {
    this.source = source;
    this.events =
        new Parse(LoadSettings.builder().setCodePointLimit(MOST_BYTES).build())
            .parseString(text)
            .iterator();
  }

  /** Returns the first document of a file that is no resource, such as a kustomization. */
  static JsonNode document(String source, String yaml) {
    return read(
        source,
        yaml,
        documents -> {
          while (documents.events.hasNext()) {
            if (documents.events.next() instanceof NodeEvent first) {
              return documents.node(first, 0);
            }
          }
          return NullNode.getInstance();
        });
  }

  /**
   * Returns the resources of all documents, and the items of lists. Other documents are skipped.
   *
   * @param source the name of the file, or the empty text
   * @param namespace the namespace that replaces those of the resources
   * @throws IllegalArgumentException with the line, if the text is anything else
   */
  public static List<Field> parse(String source, String yaml, Optional<String> namespace) {
    return read(source, yaml, documents -> documents.resources(namespace));
  }

  private static <T> T read(String source, String yaml, Function<YamlDocuments, T> reading) {
    // Each of several concatenated files may begin with a byte order mark.
    String text = yaml.replaceAll("(?m)^\uFEFF", "");
    if (text.length() > MOST_BYTES) {
      throw new IllegalArgumentException(
          "YAML: " + text.length() + " characters (expected: at most " + MOST_BYTES + ")");
    }
    YamlDocuments documents = new YamlDocuments(source, text);
    try {
      return reading.apply(documents);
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

  private List<Field> resources(Optional<String> namespace) {
    List<Field> resources = new ArrayList<>();
    while (events.hasNext()) {
      if (events.next() instanceof NodeEvent first) {
        repeatedKey = null;
        hasApiVersion = false;
        JsonNode document = node(first, 0);
        if (repeatedKey != null && hasApiVersion) {
          throw repeatedKey;
        }
        add(document, namespace, resources);
      }
    }
    return resources;
  }

  private void add(JsonNode document, Optional<String> namespace, List<Field> resources) {
    if (!document.path("kind").isTextual()) {
      if (!document.path("apiVersion").asText().contains("strimzi.io/")) {
        return;
      }
      throw invalid(
          lines.getOrDefault(document, 1), "a document without kind", "a Kubernetes resource");
    }
    if (document.path("kind").asText().endsWith("List") && document.path("items").isArray()) {
      document.path("items").forEach(item -> add(item, namespace, resources));
    } else if (document.path("apiVersion").isTextual()) {
      if (document.path("metadata") instanceof ObjectNode metadata) {
        namespace.ifPresent(name -> metadata.put("namespace", name));
      }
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

  /** Returns a value as the operator gets it from kubectl, which reads YAML 1.1. */
  private static JsonNode scalar(ScalarEvent scalar) {
    String text = scalar.getValue();
    if (!scalar.isPlain() || scalar.getTag().isPresent()) {
      return new TextNode(text);
    }
    if (NULL.matcher(text).matches()) {
      return NullNode.getInstance();
    }
    Matcher flag = BOOLEAN.matcher(text);
    return new TextNode(
        flag.matches() ? Boolean.toString(flag.group(1) != null) : number(text).orElse(text));
  }

  private static Optional<String> number(String text) {
    String digits = text.startsWith("_") ? text : text.replace("_", "");
    Matcher whole = WITH_BASE.matcher(digits);
    if (whole.matches()) {
      return Optional.of(
          new BigInteger(
                  whole.group(1) + Objects.requireNonNullElse(whole.group(2), whole.group(3)),
                  whole.group(2) == null ? 8 : 16)
              .toString());
    }
    return DECIMAL.matcher(digits).matches()
        ? Optional.of(new BigDecimal(digits).stripTrailingZeros().toPlainString())
        : Optional.empty();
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
      hasApiVersion |=
          key.getValue().equals("apiVersion") && value.asText().contains("strimzi.io/");
      if (key.getValue().equals("<<")) {
        (value.isArray() ? value.valueStream() : Stream.of(value)).forEach(merged::add);
      } else if (fields.replace(key.getValue(), value) != null && repeatedKey == null) {
        repeatedKey =
            invalid(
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
