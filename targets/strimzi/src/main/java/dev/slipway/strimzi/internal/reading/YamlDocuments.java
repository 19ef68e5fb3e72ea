package dev.slipway.strimzi.internal.reading;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.internal.text.UserText;
import dev.slipway.core.internal.yaml.ValueTooLongException;
import dev.slipway.core.internal.yaml.YamlEvents;
import dev.slipway.kubernetes.internal.render.template.ResourceField;
import dev.slipway.strimzi.internal.reading.YamlNodes.Size;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.MappingStartEvent;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/** Parses YAML or JSON into resources whose fields know their lines. */
public final class YamlDocuments {
  private static final int MAX_LEVELS = 100;

  /** The limit for one of Strimzi's resources. */
  private static final int MAX_RESOURCE_VALUES = 100_000;

  private final String source;
  private final CharSequence text;
  private final YamlEvents events;
  private final YamlNodes nodes;
  private final Map<String, Anchored> anchors = new HashMap<>();
  private int anchorsAndAliases;

  /** The deepest level within the value that is being read. */
  private int deepestLevel;

  private boolean hasApiVersion;
  private boolean hasUnreadEntities;

  /** The refusal of the present document, if it is one of Strimzi's. */
  private @Nullable IllegalArgumentException repeatedKey;

  private record Anchored(JsonNode node, Size size, int levels) {}

  private YamlDocuments(String source, CharSequence text, YamlNodes nodes) {
    this.source = source;
    this.text = text;
    this.events = new YamlEvents(text);
    this.nodes = nodes;
  }

  /** Returns the first document of a file that is no resource, such as a kustomization. */
  static JsonNode document(Path file) throws IOException {
    YamlDocuments documents =
        new YamlDocuments(file.toString(), UserText.read(file), new YamlNodes());
    return documents.read(() -> {
      while (documents.events.hasNext()) {
        if (documents.events.next() instanceof NodeEvent first) {
          return documents.node(first, 0, line(first), false);
        }
      }
      return NullNode.getInstance();
    });
  }

  /**
   * Returns Strimzi's resources among all documents and the items of lists. Topics and users in
   * other documents are an omission.
   *
   * @throws IllegalArgumentException with the line, if the text isn't YAML
   */
  public static List<ResourceField> parse(String yaml) {
    if (yaml.length() > UserText.MAX_BYTES) {
      throw new IllegalArgumentException(
          "YAML: " + yaml.length() + " characters (expected: at most " + UserText.MAX_BYTES + ")");
    }
    // Each of several concatenated files may begin with a byte order mark.
    return parse("", yaml.replaceAll("(?m)^\uFEFF", ""), Optional.empty(), new YamlNodes());
  }

  /**
   * Parses one of several files, like {@link #parse(String)}.
   *
   * @param namespace the namespace that replaces those of the resources
   */
  static List<ResourceField> parse(
      String file, CharSequence yaml, Optional<String> namespace, YamlNodes nodes) {
    YamlDocuments documents = new YamlDocuments(file, yaml, nodes);
    return documents.read(() -> documents.resources(namespace));
  }

  private <T> T read(Supplier<T> reading) {
    try {
      return reading.get();
    } catch (MarkedYamlEngineException e) {
      int line = e.getProblemMark().map(mark -> mark.getLine() + 1).orElse(1);
      String problem = String.valueOf(e.getProblem());
      throw problem.contains("(TAB)")
          ? invalid(line, "a tab", "spaces")
          : invalid(line, problem, "YAML");
    } catch (ReaderException e) {
      long lineBreaks =
          text.codePoints()
              .takeWhile(character -> character != e.getCodePoint())
              .filter(character -> character == '\n')
              .count();
      throw invalid(
          1 + (int) lineBreaks,
          "the character U+%04X".formatted(e.getCodePoint()),
          "printable text");
    } catch (ValueTooLongException e) {
      throw invalid(
          events.line(),
          String.valueOf(e.getMessage()),
          "at most " + ValueTooLongException.MAX_CHARACTERS + " characters");
    } catch (YamlEngineException | NumberFormatException e) {
      throw invalid(events.line(), "an unsupported directive or escape sequence", "YAML");
    }
  }

  private List<ResourceField> resources(Optional<String> namespace) {
    List<ResourceField> resources = new ArrayList<>();
    while (events.hasNext()) {
      if (events.next() instanceof NodeEvent first) {
        repeatedKey = null;
        hasApiVersion = false;
        JsonNode document = resource(first, 0);
        if (repeatedKey != null && hasApiVersion) {
          throw repeatedKey;
        }
        add(document, namespace, resources);
      }
    }
    return resources;
  }

  private void add(JsonNode document, Optional<String> namespace, List<ResourceField> resources) {
    int line = YamlNodes.line(document);
    if (ResourceContent.isList(document)) {
      document.path("items").forEach(item -> add(item, namespace, resources));
    } else if (ResourceContent.isOfStrimzi(document)) {
      if (!document.path("kind").isTextual()) {
        throw invalid(line, "a document without kind", "a Kubernetes resource");
      }
      if (Size.of(document).values() > MAX_RESOURCE_VALUES) {
        throw invalid(line, "too large a resource", "at most " + MAX_RESOURCE_VALUES + " values");
      }
      if (document.path("metadata") instanceof ObjectNode metadata) {
        namespace.ifPresent(name -> metadata.put("namespace", name));
      }
      // The function must not refer to this parser, which has the whole text.
      String file = source;
      resources.add(ResourceField.root(document, node -> place(file, YamlNodes.line(node))));
    } else if (!hasUnreadEntities && ResourceContent.hasEntities(document)) {
      hasUnreadEntities = true;
      resources.add(UnreadFile.of(Path.of(source), place(source, line), UnreadFile.NOT_PLAIN));
    }
  }

  /** Reads a document or an item of a List, and keeps only what a specification can need. */
  private JsonNode resource(Event event, int level) {
    Size before = nodes.size();
    int sharedBefore = anchorsAndAliases;
    JsonNode whole = node(event, level, line(event), false);
    if (anchorsAndAliases > sharedBefore) {
      // Other resources can have the same nodes.
      return whole;
    }
    Optional<JsonNode> needed = ResourceContent.reduce(whole);
    nodes.resize(before.plus(needed.map(Size::of).orElse(new Size(1, 0))));
    return needed.orElse(NullNode.getInstance());
  }

  private JsonNode node(Event event, int level, int line, boolean hasResources) {
    if (event instanceof AliasEvent alias) {
      Anchored anchored = anchors.get(alias.getAlias().getValue());
      if (anchored == null) {
        throw invalid(
            line(event),
            "the alias *" + PrintableText.of(alias.getAlias().getValue()),
            "an anchor before it; a text that begins with * needs quotes");
      }
      anchorsAndAliases++;
      count(anchored.size, level + anchored.levels);
      return anchored.node;
    }
    Size before = nodes.size();
    int deepestBefore = deepestLevel;
    deepestLevel = level;
    count(new Size(1, 0), level);
    JsonNode node =
        event instanceof ScalarEvent scalar
            ? KubectlScalars.value(scalar)
                .<JsonNode>map(value -> nodes.text(value, line))
                .orElse(NullNode.getInstance())
            : event instanceof MappingStartEvent
                ? mapping(level, line)
                : sequence(level, line, hasResources);
    ((NodeEvent) event)
        .getAnchor()
        .ifPresent(anchor -> {
          anchors.put(
              anchor.getValue(),
              new Anchored(node, nodes.size().minus(before), deepestLevel - level));
          anchorsAndAliases++;
          count(new Size(1, anchor.getValue().length()), level);
        });
    deepestLevel = Math.max(deepestLevel, deepestBefore);
    return node;
  }

  private void count(Size added, int level) {
    nodes.count(added);
    deepestLevel = Math.max(deepestLevel, level);
    if (level > MAX_LEVELS) {
      throw invalid(events.line(), "too much content", "at most " + MAX_LEVELS + " levels");
    }
    if (nodes.isFull()) {
      throw invalid(
          events.line(),
          "too much content",
          "at most "
              + YamlNodes.MAX_VALUES
              + " values and "
              + YamlNodes.MAX_CHARACTERS
              + " characters in all resources; pass only the files of one cluster");
    }
  }

  private ArrayNode sequence(int level, int line, boolean hasResources) {
    ArrayNode items = YamlNodes.sequence(line);
    for (Event item = events.next(); !(item instanceof CollectionEndEvent); item = events.next()) {
      items.add(
          hasResources ? resource(item, level + 1) : node(item, level + 1, line(item), false));
    }
    return items;
  }

  private ObjectNode mapping(int level, int line) {
    ObjectNode fields = YamlNodes.mapping(line);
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
      JsonNode value =
          node(events.next(), level + 1, line(key), level == 0 && key.getValue().equals("items"));
      hasApiVersion |=
          key.getValue().equals("apiVersion") && value.asText().contains("strimzi.io/");
      if (key.getValue().equals("<<")) {
        (value.isArray() ? value.valueStream() : Stream.of(value)).forEach(merged::add);
      } else if (fields.replace(nodes.shared(key.getValue()), value) != null
          && repeatedKey == null) {
        repeatedKey =
            invalid(
                line(key),
                "the key " + PrintableText.of(key.getValue()) + " a second time",
                "each key once, and --- between resources");
      }
    }
    merged.forEach(defaults ->
        defaults
            .properties()
            .forEach(field -> fields.putIfAbsent(field.getKey(), field.getValue())));
    return fields;
  }

  private static int line(Event event) {
    return event.getStartMark().map(mark -> mark.getLine() + 1).orElse(1);
  }

  private static String place(String source, int line) {
    return (source.isEmpty() ? "" : source + ", ") + "line " + line;
  }

  private IllegalArgumentException invalid(int line, String value, String expectation) {
    return new IllegalArgumentException(
        place(source, line) + ": " + value + " (expected: " + expectation + ")");
  }
}
