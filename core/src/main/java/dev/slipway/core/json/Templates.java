package dev.slipway.core.json;

import com.fasterxml.jackson.databind.JsonNode;
import dev.slipway.core.internal.text.UserText;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Recognizes the actions of Helm and the placeholders that make a document invalid. */
final class Templates {
  /** A line that begins with an action, which is also valid inside a text of several lines. */
  private static final Pattern ACTION = Pattern.compile("(?m)^[ \\t]*+\\{\\{.*+");

  /** An action or a placeholder that stands for a value, which is valid between quotes. */
  private static final Pattern VALUE =
      Pattern.compile("\\{\\{.{0,200}?}}|\\$\\{[^{}\\r\\n]{0,200}+}");

  private static final int MAX_VALUES = 1000;

  private Templates() {}

  /** Parses a text. An error that disappears without actions or placeholders is named as theirs. */
  static JsonNode refuseUnrendered(String text, Function<String, JsonNode> parser) {
    try {
      return parser.apply(text);
    } catch (MalformedSpecException error) {
      Matcher action = ACTION.matcher(text);
      if (action.find()) {
        int start = action.start();
        if (!remains(error, action.replaceAll(""), parser)) {
          throw unrendered(UserText.lineAt(text, start));
        }
      }
      throw cause(error, text, parser).map(value -> unfilled(text, value)).orElse(error);
    }
  }

  /** Returns the first action or placeholder with whose value the error disappears. */
  private static Optional<MatchResult> cause(
      MalformedSpecException error, String text, Function<String, JsonNode> parser) {
    List<MatchResult> values = VALUE.matcher(text).results().limit(MAX_VALUES).toList();
    if (values.isEmpty() || remains(error, filled(text, values), parser)) {
      return Optional.empty();
    }
    int first = 0;
    int last = values.size() - 1;
    while (first < last) {
      int middle = (first + last) / 2;
      if (remains(error, filled(text, values.subList(0, middle + 1)), parser)) {
        first = middle + 1;
      } else {
        last = middle;
      }
    }
    return Optional.of(values.get(first));
  }

  /** Replaces parts of a text with numbers of the same length, so that errors keep their places. */
  private static String filled(String text, List<MatchResult> values) {
    StringBuilder filled = new StringBuilder(text);
    for (MatchResult value : values) {
      filled.replace(value.start(), value.end(), "1".repeat(value.end() - value.start()));
    }
    return filled.toString();
  }

  private static boolean remains(
      MalformedSpecException error, String text, Function<String, JsonNode> parser) {
    try {
      JsonNode unused = parser.apply(text);
      return false;
    } catch (MalformedSpecException remaining) {
      return remaining.place().equals(error.place());
    }
  }

  private static MalformedSpecException unfilled(String text, MatchResult value) {
    int line = UserText.lineAt(text, value.start());
    return value.group().startsWith("$")
        ? new MalformedSpecException(
            "line " + line,
            "an unfilled placeholder",
            "a value; a reference to a configuration provider needs quotes here")
        : unrendered(line);
  }

  private static MalformedSpecException unrendered(int line) {
    return new MalformedSpecException(
        "line " + line,
        "an action of a template",
        "a rendered document, such as the output of helm template");
  }
}
