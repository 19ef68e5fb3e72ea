package dev.slipway.core.json;

import dev.slipway.core.internal.text.UserText;
import java.util.Optional;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;

/**
 * Describes syntax errors in YAML. The parser's messages and exceptions aren't passed on, since
 * they quote the text, which may contain secrets.
 */
final class YamlErrors {
  static final String PROPERTY = "name: value, with a space after the colon";

  /** A no-break space in the indentation, or behind the colon of a name. */
  private static final Pattern NO_BREAK_SPACE = Pattern.compile("(?m)^[ -]*+(?:[\\w.]++:)?+\u00A0");

  private YamlErrors() {}

  /** Returns the error for a no-break space, which web pages put in the place of a space. */
  static Optional<MalformedSpecException> ofNoBreakSpace(String text) {
    return NO_BREAK_SPACE
        .matcher(text)
        .results()
        .findFirst()
        .map(found ->
            new MalformedSpecException(
                place(UserText.lineAt(text, found.start()), found.group().length()),
                "a no-break space, U+00A0",
                "a space"));
  }

  static MalformedSpecException at(Event event, String value, String expectation) {
    return new MalformedSpecException(place(event.getStartMark()), value, expectation);
  }

  static MalformedSpecException of(RuntimeException e, String text) {
    if (e instanceof MarkedYamlEngineException marked) {
      return ofSyntax(marked);
    }
    if (e instanceof ReaderException unreadable) {
      String start = text.substring(0, text.indexOf(unreadable.getCodePoint()) + 1);
      int lineBreak = Math.max(start.lastIndexOf('\n'), start.lastIndexOf('\r'));
      return new MalformedSpecException(
          place((int) start.lines().count(), start.length() - lineBreak - 1),
          "the character U+%04X".formatted(unreadable.getCodePoint()),
          "printable text");
    }
    return new MalformedSpecException(
        "$", "an unsupported directive or escape sequence", "YAML 1.2");
  }

  private static MalformedSpecException ofSyntax(MarkedYamlEngineException e) {
    String problem = String.valueOf(e.getProblem());
    String context = String.valueOf(e.getContext());
    String place = place(e.getProblemMark());
    String start = place(e.getContextMark().or(e::getProblemMark));
    if (problem.contains("TAB")) {
      return new MalformedSpecException(place, "a tab", "spaces");
    }
    if (problem.contains("escape")) {
      return new MalformedSpecException(
          place, "an unknown escape sequence", "single quotes around a text with a backslash");
    }
    if (context.contains("quoted scalar")) {
      return new MalformedSpecException(start, "an unterminated string", "a closing quote");
    }
    if (context.contains("simple key")) {
      return new MalformedSpecException(start, "a name without a value", PROPERTY);
    }
    if (problem.startsWith("mapping values")) {
      return new MalformedSpecException(
          place,
          "an unexpected colon",
          "a space after the colon of each name, equal indentation, and quotes around a text with ': '");
    }
    if (problem.startsWith("expected ','")) {
      return new MalformedSpecException(
          place, "unexpected text", "a comma, or the end of the bracket at " + start);
    }
    if (problem.startsWith("expected <block end>")) {
      return new MalformedSpecException(
          place,
          "unexpected text",
          "an entry that is indented like that at " + start + ", or quotes around the whole value");
    }
    return new MalformedSpecException(
        place,
        "unexpected text",
        "YAML; a text that begins with a symbol such as *, @ or % needs quotes");
  }

  private static String place(Optional<Mark> mark) {
    return mark.map(at -> place(at.getLine() + 1, at.getColumn() + 1)).orElse("$");
  }

  private static String place(int line, int column) {
    return "line " + line + ", column " + column;
  }
}
