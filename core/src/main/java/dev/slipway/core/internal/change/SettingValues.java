package dev.slipway.core.internal.change;

import dev.slipway.core.internal.settings.Setting;
import dev.slipway.core.internal.settings.SettingsCatalog;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares the values of settings of topics and brokers as Kafka's {@code ConfigDef} parses them.
 * Brokers report parsed values: {@code 0.10} as {@code 0.1}, and {@code compact, delete} as {@code
 * compact,delete}.
 */
public final class SettingValues {
  private static final Pattern COMMA = Pattern.compile("\\s*,\\s*");

  /** The lists in which Kafka only looks up elements, so that their order has no effect. */
  private static final Set<String> UNORDERED =
      Set.of(
          "cleanup.policy",
          "log.cleanup.policy",
          "follower.replication.throttled.replicas",
          "leader.replication.throttled.replicas");

  private SettingValues() {}

  /** Checks whether two texts are the same value of a setting. */
  public static boolean areSame(String name, String one, String other) {
    return one.equals(other) || canonical(name, one).equals(canonical(name, other));
  }

  /** Returns a delta for each setting with different values, in the order of the names. */
  public static List<Delta> deltas(Subject subject, Map<String, ?> before, Map<String, ?> after) {
    return Delta.between(subject, before, after).stream()
        .filter(delta ->
            delta.before().isEmpty()
                || delta.after().isEmpty()
                || !areSame(delta.path(), delta.before().get(), delta.after().get()))
        .toList();
  }

  /** Returns a copy of settings with other values. An empty value removes its setting. */
  public static Map<String, String> with(
      Map<String, String> settings, Map<String, Optional<String>> others) {
    Map<String, String> all = new TreeMap<>(settings);
    others.forEach((name, value) -> all.compute(name, (key, former) -> value.orElse(null)));
    return all;
  }

  /**
   * Returns the text that all spellings of a value have in common. The value of a setting that
   * Kafka doesn't declare stays as it is, since plug-ins receive the original text.
   */
  public static String canonical(String name, String value) {
    return find(name).map(setting -> canonical(setting, value.trim())).orElse(value);
  }

  private static String canonical(Setting setting, String value) {
    if (isReference(value)) {
      return value;
    }
    try {
      return switch (setting.type()) {
        case BOOLEAN -> value.toLowerCase(Locale.ROOT);
        case SHORT, INT, LONG -> Long.toString(Long.parseLong(value));
        case DOUBLE -> Double.toString(Double.parseDouble(value));
        case LIST -> canonicalList(setting.name(), value);
        case STRING -> ignoresCase(setting) ? value.toLowerCase(Locale.ROOT) : value;
        case CLASS, PASSWORD -> value;
      };
    } catch (NumberFormatException refusedByKafka) {
      return value;
    }
  }

  private static String canonicalList(String name, String value) {
    // Kafka 4.3 removes duplicates before it reports a list.
    Stream<String> elements = elements(value).stream().distinct();
    return (UNORDERED.contains(name) ? elements.sorted() : elements)
        .collect(Collectors.joining(","));
  }

  private static boolean ignoresCase(Setting setting) {
    return setting.validValues().filter(text -> text.startsWith("(case insensitive)")).isPresent();
  }

  /**
   * Finds a setting in any version. Kafka 4 comes first, since it declares lists such as {@code
   * log.dirs} that Kafka 3 declares as strings and splits itself.
   */
  private static Optional<Setting> find(String name) {
    return SettingsCatalog.kafkaTopic("4.0")
        .find(name)
        .or(() -> SettingsCatalog.kafkaBroker("4.0").find(name))
        .or(() -> SettingsCatalog.kafkaTopic().find(name))
        .or(() -> SettingsCatalog.kafkaBroker().find(name));
  }

  /** Returns the elements of a list that is separated by commas. */
  public static List<String> elements(String value) {
    return value.trim().isEmpty() ? List.of() : List.of(COMMA.split(value.trim(), -1));
  }

  /** Checks whether a value refers to a configuration provider, so that only brokers know it. */
  public static boolean isReference(String value) {
    return value.contains("${");
  }

  /** Checks whether a broker returns a value as it is written, without resolving or decoding it. */
  public static boolean isLiteral(String value) {
    return !isReference(value) && value.chars().allMatch(letter -> letter < 128);
  }

  /** Returns a value as an integer; empty if it is none. */
  static Optional<Long> integer(String value) {
    try {
      return Optional.of(Long.parseLong(value.trim()));
    } catch (NumberFormatException e) {
      return Optional.empty();
    }
  }

  /** Returns a number of replicas; empty if the value is none. */
  public static Optional<Integer> count(String value) {
    return integer(value)
        .filter(number -> number >= 0 && number <= Short.MAX_VALUE)
        .map(Long::intValue);
  }

  /** Returns a limit as a number. A negative one means that there is no limit. */
  public static long limit(Optional<String> value, long unknown) {
    return value
        .flatMap(SettingValues::integer)
        .map(number -> number < 0 ? Long.MAX_VALUE : number)
        .orElse(unknown);
  }
}
