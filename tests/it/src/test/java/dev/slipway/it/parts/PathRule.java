package dev.slipway.it.parts;

import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A rule of {@code .ci/paths}. That file describes the components. */
record PathRule(List<String> parts, List<String> patterns) {
  static List<PathRule> parse(String text) {
    return Stream.of(text.replaceAll("(?m)^#.*", "").strip().split("\\n(?=[a-z])"))
        .map(rule -> rule.split("\\n", 2))
        .map(lines -> new PathRule(words(lines[0]), words(lines[1])))
        .toList();
  }

  private static List<String> words(String text) {
    return List.of(text.strip().split("\\s+"));
  }

  /** Returns the condition for the paths that a pattern matches, as in {@code .ci/changed}. */
  static Predicate<String> matcher(String pattern) {
    return Pattern.compile(pattern.replace(".", "\\.").replace("*", ".*") + "(/.*)?")
        .asMatchPredicate();
  }
}
