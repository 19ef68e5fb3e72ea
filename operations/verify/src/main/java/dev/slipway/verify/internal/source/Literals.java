package dev.slipway.verify.internal.source;

import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Writes texts as Java source. */
public final class Literals {
  private Literals() {}

  /**
   * Returns a string literal in ASCII. The compiler would take a Unicode escape of a line break for
   * one.
   */
  public static String literal(String text) {
    StringBuilder literal = new StringBuilder("\"");
    for (int i = 0; i < text.length(); i++) {
      char character = text.charAt(i);
      if (character == '"' || character == '\\') {
        literal.append('\\').append(character);
      } else if (character < ' ' || character > '~') {
        literal.append(
            String.format(Locale.ROOT, character < ' ' ? "\\%03o" : "\\u%04x", (int) character));
      } else {
        literal.append(character);
      }
    }
    return literal.append('"').toString();
  }

  public static List<String> entries(String method, Map<String, String> entries) {
    return entries.entrySet().stream()
        .map(entry ->
            method + "(" + literal(entry.getKey()) + ", " + literal(entry.getValue()) + ")")
        .toList();
  }
}
