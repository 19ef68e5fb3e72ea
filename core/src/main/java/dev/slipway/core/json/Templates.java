package dev.slipway.core.json;

import com.fasterxml.jackson.databind.JsonNode;
import dev.slipway.core.internal.text.UserText;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Recognizes a template of Helm that was not rendered. */
final class Templates {
  /** A line that begins with an action, which is also valid inside a text of several lines. */
  private static final Pattern ACTION = Pattern.compile("(?m)^[ \\t]*+\\{\\{.*+");

  private Templates() {}

  /** Parses a text. An error that disappears without the lines of actions is named as theirs. */
  static JsonNode refuseUnrendered(String text, Function<String, JsonNode> parser) {
    try {
      return parser.apply(text);
    } catch (MalformedSpecException error) {
      Matcher action = ACTION.matcher(text);
      if (!action.find()) {
        throw error;
      }
      int line = UserText.lineAt(text, action.start());
      try {
        JsonNode unused = parser.apply(action.replaceAll(""));
      } catch (MalformedSpecException remaining) {
        if (remaining.place().equals(error.place())) {
          throw error;
        }
      }
      throw new MalformedSpecException(
          "line " + line,
          "an action of a template",
          "a rendered document, such as the output of helm template");
    }
  }
}
