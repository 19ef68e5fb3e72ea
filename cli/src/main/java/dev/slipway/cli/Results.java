package dev.slipway.cli;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.slipway.kubernetes.change.Changes;
import java.io.UncheckedIOException;

/** Prints results in the format of {@code -o}. */
final class Results {
  static final String TEXT = "text";
  static final String JSON = "json";
  static final String EXPLAIN = "--explain";

  private Results() {}

  /** Prints a value as its text, or as the JSON that any mapper writes for it. */
  static void print(Invocation call, Object value) {
    call.streams()
        .out()
        .println(call.format().equals(JSON) ? json(value) : Messages.spell(value.toString()));
  }

  static void print(Invocation call, Changes found) {
    Changes changes =
        call.format().equals(JSON)
            ? found
            : new Changes(
                found.steps(),
                found.summary(),
                found.warnings().stream().map(Messages::withFlags).toList());
    call.streams()
        .out()
        .println(
            switch (call.format()) {
              case JSON -> json(changes);
              case "html" -> changes.toHtml();
              case "markdown" -> withFlag(changes.toMarkdown()).strip();
              default -> call.has(EXPLAIN) ? changes.explain() : withFlag(changes.toString());
            });
  }

  /** Names the flag in the last line. The other lines have values of users, which must stay. */
  private static String withFlag(String text) {
    return text.replaceFirst("(?m)^(Total: .* )explain\\(\\)", "$1slipway diff " + EXPLAIN);
  }

  static String json(Object value) {
    try {
      return new ObjectMapper().writerWithDefaultPrettyPrinter().writeValueAsString(value);
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException("The result can't be written as JSON.", e);
    }
  }
}
