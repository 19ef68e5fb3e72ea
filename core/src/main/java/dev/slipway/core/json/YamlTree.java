package dev.slipway.core.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.internal.yaml.ValueTooLongException;
import dev.slipway.core.internal.yaml.YamlEvents;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.MappingStartEvent;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/** Parses YAML into the tree of the equivalent JSON, with aliases and merge keys resolved. */
final class YamlTree {
  private static final String STANDARD_TAG = "tag:yaml.org,2002:";
  private static final Pattern TAGS =
      Pattern.compile(Pattern.quote(STANDARD_TAG) + "(str|int|float|bool|null|map|seq|merge)");

  private final String text;
  private final YamlEvents events;
  private final Map<String, Anchored> anchors = new HashMap<>();
  private int tokens;
  private int characters;

  /** The deepest level within the value that is being read. */
  private int deepestLevel;

  /** A value with its size, which counts again for each alias. */
  private record Anchored(JsonNode node, int tokens, int characters, int levels) {}

  private YamlTree(String text) {
    this.text = text;
    this.events = new YamlEvents(text);
  }

  /** Returns the only document that has content, or a missing node if there is none. */
  static JsonNode parse(String text) {
    if (text.length() > DocumentLimits.MAX_CHARACTERS) {
      throw DocumentLimits.tooManyCharacters(text);
    }
    YamlTree tree = new YamlTree(text);
    try {
      return tree.document();
    } catch (ValueTooLongException e) {
      throw DocumentLimits.tooLongValue(tree.events.line());
    } catch (YamlEngineException | NumberFormatException e) {
      throw YamlErrors.ofNoBreakSpace(text).orElseGet(() -> YamlErrors.of(e, text));
    } catch (MalformedSpecException e) {
      throw YamlErrors.ofNoBreakSpace(text).orElse(e);
    }
  }

  /** Returns the line of each path in a document that {@link #parse} accepts. */
  static Map<String, Integer> lines(String text, Collection<String> paths) {
    LineSearch search = new LineSearch(paths);
    for (Iterator<Event> events = new YamlEvents(text); events.hasNext(); ) {
      Event event = events.next();
      int line = event.getStartMark().orElseThrow().getLine() + 1;
      if (event instanceof CollectionStartEvent) {
        search.start(event instanceof MappingStartEvent, line);
      } else if (event instanceof CollectionEndEvent) {
        search.end();
      } else if (event instanceof NodeEvent) {
        search.scalar(event instanceof ScalarEvent scalar ? scalar.getValue() : "", line);
      }
    }
    return search.lines();
  }

  private JsonNode document() {
    JsonNode root = MissingNode.getInstance();
    while (events.hasNext()) {
      if (!(events.next() instanceof NodeEvent first)) {
        continue;
      }
      if (first instanceof ScalarEvent scalar && scalar.getValue().isEmpty()) {
        count(1, 0, 0);
      } else if (!root.isMissingNode()) {
        throw secondDocument(root, first);
      } else if (first instanceof ScalarEvent) {
        // The text isn't quoted, since it may be a whole file with secrets.
        throw YamlErrors.at(
            first, "a text", "JSON or YAML with the properties apiVersion and spec");
      } else {
        root = value(first);
      }
    }
    return root;
  }

  /** Returns the error for several documents, unless they are the resources of Strimzi. */
  private MalformedSpecException secondDocument(JsonNode root, NodeEvent second) {
    Envelope.refuseStrimzi(root);
    Envelope.refuseStrimzi(value(second));
    while (events.hasNext()) {
      if (events.next() instanceof NodeEvent further) {
        Envelope.refuseStrimzi(value(further));
      }
    }
    return YamlErrors.at(second, "a second document", "one YAML document for each cluster");
  }

  /** Reads a value without recursion, since the deepest document may not fit a thread's stack. */
  private JsonNode value(NodeEvent first) {
    Deque<OpenValue> open = new ArrayDeque<>();
    for (Event event = first; ; event = events.next()) {
      if (event instanceof ScalarEvent || event instanceof CollectionStartEvent) {
        open.push(new OpenValue((NodeEvent) event, open.size()));
      }
      if (!(event instanceof CollectionStartEvent)) {
        Event start = event instanceof AliasEvent ? event : open.element().start;
        JsonNode node =
            event instanceof AliasEvent alias ? aliased(alias, open.size()) : open.pop().end();
        if (open.isEmpty()) {
          return node;
        }
        open.element().add(start, node);
      }
    }
  }

  private JsonNode aliased(AliasEvent alias, int level) {
    Anchored anchored = anchors.get(alias.getAlias().getValue());
    if (anchored == null) {
      throw YamlErrors.at(
          alias,
          "an unknown alias",
          "the anchor of an earlier value; a text that begins with * needs quotes");
    }
    count(anchored.tokens, anchored.characters, level + anchored.levels);
    return anchored.node;
  }

  /** A value whose end hasn't been read. */
  private final class OpenValue {
    private final NodeEvent start;
    private final int level;
    private final int tokensBefore = tokens;
    private final int charactersBefore = characters;
    private final int deepestBefore = deepestLevel;
    private final JsonNode node;
    private final Set<String> names = new HashSet<>();

    /** The key of the property whose value follows. */
    private @Nullable Event key;

    private String name = "";

    OpenValue(NodeEvent start, int level) {
      this.start = start;
      this.level = level;
      deepestLevel = level;
      node =
          start instanceof ScalarEvent scalar
              ? scalar(scalar)
              : collection((CollectionStartEvent) start, level + 1);
    }

    /** Adds an element of a list, or in turn a key and a value of an object. */
    void add(Event event, JsonNode value) {
      if (node instanceof ArrayNode list) {
        list.add(value);
      } else if (key == null) {
        key = event;
        name = name(event, value);
        requireNew(name, names, event);
      } else {
        boolean followsComma = ((CollectionStartEvent) start).isFlow() && names.size() > 1;
        put((ObjectNode) node, key, name, value, followsComma);
        key = null;
      }
    }

    JsonNode end() {
      Anchored anchored =
          new Anchored(
              node, tokens - tokensBefore, characters - charactersBefore, deepestLevel - level);
      start.getAnchor().ifPresent(anchor -> anchors.put(anchor.getValue(), anchored));
      if (anchors.size() > DocumentLimits.MAX_ANCHORS) {
        throw YamlErrors.at(start, "too many anchors", "at most " + DocumentLimits.MAX_ANCHORS);
      }
      deepestLevel = Math.max(deepestLevel, deepestBefore);
      return node;
    }
  }

  private JsonNode scalar(ScalarEvent scalar) {
    scalar.getTag().ifPresent(tag -> requireStandard(tag, scalar));
    count(1, scalar.getValue().length(), 0);
    boolean isText =
        scalar.getTag().map(tag -> tag.equals(STANDARD_TAG + "str")).orElse(!scalar.isPlain());
    return isText ? TextNode.valueOf(scalar.getValue()) : YamlScalars.unquoted(scalar.getValue());
  }

  private JsonNode collection(CollectionStartEvent start, int level) {
    start.getTag().ifPresent(tag -> requireStandard(tag, start));
    count(2, 0, level);
    return start instanceof MappingStartEvent
        ? JsonNodeFactory.instance.objectNode()
        : JsonNodeFactory.instance.arrayNode();
  }

  private static void requireNew(String name, Set<String> names, Event key) {
    if (!names.add(name)) {
      throw YamlErrors.at(
          key,
          "duplicate property '" + PrintableText.of(name) + "'",
          name.equals("<<") ? "one merge key, as in <<: [*first, *second]" : "each property once");
    }
  }

  private static void put(
      ObjectNode object, Event key, String name, JsonNode value, boolean followsComma) {
    if (name.equals("<<") && key instanceof ScalarEvent scalar && scalar.isPlain()) {
      merge(value, object, key);
    } else if (value.isNull() && followsComma && !isBeforeColon(key)) {
      throw YamlErrors.at(
          key,
          "a name without a value",
          "quotes around a value with a comma, as in {cleanup.policy: \"compact,delete\"}; or "
              + YamlErrors.PROPERTY);
    } else if (value.isNull() && (name.contains(":") || name.contains("="))) {
      throw YamlErrors.at(key, "a name without a value", YamlErrors.PROPERTY);
    } else {
      object.set(name, value);
    }
  }

  private static boolean isBeforeColon(Event key) {
    return key.getEndMark()
        .filter(end ->
            end.getPointer() < end.getBuffer().length && end.getBuffer()[end.getPointer()] == ':')
        .isPresent();
  }

  private static String name(Event key, JsonNode name) {
    if (name.isContainerNode()) {
      throw YamlErrors.at(
          key,
          "a list or an object as the name of a property",
          "a plain name; fill in template placeholders, and quote a text that begins"
              + " with { or [");
    }
    return key instanceof ScalarEvent scalar ? scalar.getValue() : name.asText();
  }

  private static void merge(JsonNode merged, ObjectNode object, Event key) {
    for (JsonNode source : merged.isArray() ? merged : List.of(merged)) {
      if (!source.isObject()) {
        throw YamlErrors.at(
            key, "a merge key without an object", "an alias of an object, as in <<: *defaults");
      }
      source.properties().forEach(entry -> object.putIfAbsent(entry.getKey(), entry.getValue()));
    }
  }

  private static void requireStandard(String tag, Event event) {
    if (!TAGS.matcher(tag).matches()) {
      throw YamlErrors.at(event, "an unknown tag", "quotes around a text that begins with !");
    }
  }

  private void count(int addedTokens, int addedCharacters, int level) {
    tokens += addedTokens;
    characters += addedCharacters;
    deepestLevel = Math.max(deepestLevel, level);
    if (tokens > DocumentLimits.MAX_TOKENS) {
      throw DocumentLimits.tooManyTokens(text);
    }
    if (characters > DocumentLimits.MAX_CHARACTERS) {
      throw DocumentLimits.tooManyCharacters(text);
    }
    if (level > DocumentLimits.MAX_LEVELS) {
      throw DocumentLimits.tooManyLevels();
    }
  }
}
