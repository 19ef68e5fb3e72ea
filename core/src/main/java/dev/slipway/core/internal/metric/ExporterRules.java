package dev.slipway.core.internal.metric;

import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.internal.yaml.YamlEvents;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import javax.management.MalformedObjectNameException;
import javax.management.ObjectName;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.common.Anchor;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.schema.CoreSchema;

/**
 * A checked configuration of the JMX exporter. The exporter ends a JVM that starts with a mistake
 * in its file.
 *
 * @param options the options of the whole file that apply to an agent
 */
public record ExporterRules(
    List<String> beans, List<Map<String, Object>> rules, Map<String, Object> options) {
  /** The key of the rules in a ConfigMap, unless another one is specified. */
  public static final String DEFAULT_KEY = "rules.yml";

  /** The option with the MBeans that the exporter doesn't read. */
  public static final String EXCLUSIONS = "excludeObjectNames";

  /** The list that each key replaces. The two keys for included MBeans add to each other. */
  private static final Map<String, String> LISTS =
      Map.of(
          "rules", "rules",
          "includeObjectNames", "includeObjectNames",
          "whitelistObjectNames", "whitelistObjectNames",
          "excludeObjectNames", EXCLUSIONS,
          "blacklistObjectNames", EXCLUSIONS);

  private static final int MAX_LENGTH = 65_536;
  private static final int MAX_DEPTH = 10;
  private static final Set<String> OF_REMOTE_JVMS =
      Set.of("hostPort", "jmxUrl", "username", "password", "ssl", "startDelaySeconds");
  private static final List<String> TYPES = List.of("GAUGE", "COUNTER", "UNTYPED");

  /**
   * Reads a configuration file.
   *
   * @throws IllegalArgumentException with the place of the first mistake
   */
  public static ExporterRules parse(String text) {
    List<String> beans = new ArrayList<>();
    List<Map<String, Object>> rules = new ArrayList<>();
    Map<String, Object> options = new TreeMap<>();
    entries("the text", load(text))
        .forEach((key, value) -> {
          switch (key) {
            case "includeObjectNames", "whitelistObjectNames" -> beans.addAll(beans(key, value));
            case "excludeObjectNames", "blacklistObjectNames" ->
                options.put(EXCLUSIONS, beans(key, value));
            case "lowercaseOutputName",
                "lowercaseOutputLabelNames",
                "autoExcludeObjectNameAttributes" ->
                options.put(key, flag(key, value));
            case "rules" ->
                items(key, value)
                    .forEach(rule -> rules.add(rule("rules[" + rules.size() + "]", rule)));
            default -> {
              if (!OF_REMOTE_JVMS.contains(key)) {
                throw invalid(
                    key,
                    "an unknown option",
                    "rules, includeObjectNames, excludeObjectNames, lowercaseOutputName or lowercaseOutputLabelNames");
              }
            }
          }
        });
    // These are the defaults of the exporter: all beans, in its own format.
    return new ExporterRules(
        beans.isEmpty() ? List.of("*:*") : beans,
        rules.isEmpty() ? List.of(Map.of("pattern", ".*")) : rules,
        options);
  }

  /**
   * Returns the lists of a configuration file of which {@link #parse} drops one for a later one. A
   * text that isn't YAML has none.
   */
  public static List<String> repeatedLists(String text) {
    Set<String> seen = new HashSet<>();
    Set<String> repeated = new LinkedHashSet<>();
    try {
      int depth = 0;
      int nodes = 0;
      for (YamlEvents events = new YamlEvents(text); events.hasNext(); ) {
        Event event = events.next();
        boolean isKey = depth == 1 && event instanceof NodeEvent && nodes++ % 2 == 0;
        if (isKey && event instanceof ScalarEvent key && LISTS.containsKey(key.getValue())) {
          String list = LISTS.get(key.getValue());
          if (!seen.add(list)) {
            repeated.add(list);
          }
        } else if (event instanceof CollectionStartEvent) {
          depth++;
        } else if (event instanceof CollectionEndEvent) {
          depth--;
        }
      }
    } catch (YamlEngineException | NumberFormatException reportedByParse) {
      return List.of();
    }
    return List.copyOf(repeated);
  }

  private static @Nullable Object load(String text) {
    if (text.length() > MAX_LENGTH) {
      throw invalid("the text", text.length() + " characters", "at most " + MAX_LENGTH);
    }
    try {
      requireFinite(new YamlEvents(text));
      return new Load(
              LoadSettings.builder()
                  .setSchema(new CoreSchema())
                  .setAllowDuplicateKeys(true)
                  .build())
          .loadFromString(text);
    } catch (MarkedYamlEngineException e) {
      throw invalid(
          "line " + e.getProblemMark().map(mark -> mark.getLine() + 1).orElse(1),
          String.valueOf(e.getProblem()),
          "YAML");
    } catch (YamlEngineException e) {
      throw invalid("the text", String.valueOf(e.getMessage()), "YAML");
    }
  }

  /** Refuses deep nesting, and an alias within its own anchor, at which the parser never ends. */
  private static void requireFinite(YamlEvents events) {
    Deque<Optional<Anchor>> open = new ArrayDeque<>();
    while (events.hasNext()) {
      Event event = events.next();
      if (event instanceof CollectionStartEvent start) {
        open.push(start.getAnchor());
      } else if (event instanceof CollectionEndEvent) {
        open.pop();
      } else if (event instanceof AliasEvent alias && open.contains(alias.getAnchor())) {
        throw invalid("line " + events.line(), "an alias that contains itself", "a list of rules");
      }
      if (open.size() > MAX_DEPTH) {
        throw invalid(
            "line " + events.line(), "more than " + MAX_DEPTH + " levels", "a list of rules");
      }
    }
  }

  private static Map<String, Object> rule(String place, @Nullable Object given) {
    Map<String, Object> rule = new LinkedHashMap<>();
    entries(place, given)
        .forEach((key, value) -> rule.put(key, option(place + "." + key, key, value)));
    if (!rule.containsKey("name") && (rule.containsKey("labels") || rule.containsKey("help"))) {
      throw invalid(place, "labels or help without a name", "a name too");
    }
    if (rule.containsKey("name") && !rule.containsKey("pattern")) {
      throw invalid(place, "a name without a pattern", "a pattern too");
    }
    return rule;
  }

  private static Object option(String place, String key, Object value) {
    return switch (key) {
      case "pattern" -> pattern(place, text(place, value));
      case "name", "value", "help" -> text(place, value);
      case "attrNameSnakeCase", "cache" -> flag(place, value);
      case "valueFactor" -> number(place, text(place, value));
      case "type" -> type(place, text(place, value));
      case "labels" -> {
        Map<String, String> labels = new LinkedHashMap<>();
        entries(place, value)
            .forEach((name, label) -> labels.put(name, text(place + "." + name, label)));
        yield labels;
      }
      default ->
          throw invalid(
              place,
              "an unknown option",
              "pattern, name, value, valueFactor, help, labels, type, attrNameSnakeCase or cache");
    };
  }

  private static String pattern(String place, String pattern) {
    try {
      Pattern.compile("^.*(?:" + pattern + ").*$");
      return pattern;
    } catch (PatternSyntaxException e) {
      throw invalid(place, pattern, "a regular expression of Java; " + e.getDescription());
    }
  }

  private static String number(String place, String number) {
    try {
      return Double.valueOf(number).toString();
    } catch (NumberFormatException e) {
      throw invalid(place, number, "a number");
    }
  }

  private static String type(String place, String type) {
    return TYPES.stream()
        .filter(type::equalsIgnoreCase)
        .findFirst()
        .orElseThrow(() -> invalid(place, type, "one of " + TYPES));
  }

  private static List<String> beans(String place, Object names) {
    List<String> beans = items(place, names).stream().map(name -> text(place, name)).toList();
    for (String bean : beans) {
      try {
        ObjectName.getInstance(bean);
      } catch (MalformedObjectNameException e) {
        throw invalid(
            place, bean, "the name of a bean, such as kafka.server:type=ReplicaManager,*");
      }
    }
    return beans;
  }

  private static boolean flag(String place, Object value) {
    String text = text(place, value);
    if (!text.matches("(?i)true|yes|on|false|no|off")) {
      throw invalid(place, text, "true or false");
    }
    return text.matches("(?i)true|yes|on");
  }

  private static String text(String place, @Nullable Object value) {
    if (value instanceof String || value instanceof Number || value instanceof Boolean) {
      return value.toString();
    }
    throw invalid(place, kind(value), "a single value");
  }

  private static List<?> items(String place, Object value) {
    if (value instanceof List<?> list) {
      return list;
    }
    throw invalid(place, kind(value), "a list");
  }

  /** Returns the entries that have a value. */
  private static Map<String, Object> entries(String place, @Nullable Object value) {
    if (!(value instanceof Map<?, ?> map)) {
      throw invalid(place, kind(value), "options with values, as in 'rules:' or 'pattern: ...'");
    }
    Map<String, Object> entries = new LinkedHashMap<>();
    map.forEach((key, content) -> {
      if (content != null) {
        entries.put(text(place, key), content);
      }
    });
    return entries;
  }

  private static String kind(@Nullable Object value) {
    return value == null
        ? "nothing"
        : value instanceof Map
            ? "options"
            : value instanceof Collection ? "a list" : "a single value";
  }

  private static IllegalArgumentException invalid(String place, String value, String expected) {
    return new IllegalArgumentException(
        PrintableText.of(place) + ": " + PrintableText.of(value) + " (expected: " + expected + ")");
  }
}
