package dev.slipway.core.internal.text;

import java.util.Locale;
import java.util.stream.Collectors;

/** Formats texts for messages: on one line, with limited length and without secrets. */
public final class PrintableText {
  private static final int MAX_LENGTH = 200;

  private PrintableText() {}

  /** Returns the {@linkplain #escaped escaped} text, shortened to its beginning if it is long. */
  public static String of(String text) {
    if (text.length() <= MAX_LENGTH) {
      return escaped(text);
    }
    int end = Character.isHighSurrogate(text.charAt(MAX_LENGTH - 1)) ? MAX_LENGTH - 1 : MAX_LENGTH;
    return escaped(text.substring(0, end)) + "... (" + text.length() + " characters)";
  }

  /**
   * Returns the value of a setting in printable form, or a mask if the setting contains a secret.
   */
  public static String ofSetting(String name, String value) {
    return Secrets.masked(name, of(value));
  }

  /**
   * Returns the whole text, with escaped characters. Characters that are invisible, or that look
   * like an ordinary space, are escaped as in Java source code, such as {@code \n}.
   */
  public static String escaped(String text) {
    StringBuilder escaped = new StringBuilder(text.length());
    text.codePoints()
        .forEach(character -> {
          switch (character) {
            case '\n' -> escaped.append("\\n");
            case '\r' -> escaped.append("\\r");
            case '\t' -> escaped.append("\\t");
            default -> {
              if (isVisible(character)) {
                escaped.appendCodePoint(character);
              } else {
                for (char unit : Character.toChars(character)) {
                  escaped.append(String.format(Locale.ROOT, "\\u%04x", (int) unit));
                }
              }
            }
          }
        });
    return escaped.toString();
  }

  private static boolean isVisible(int character) {
    return switch (Character.getType(character)) {
      case Character.SPACE_SEPARATOR -> character == ' ';
      case Character.CONTROL,
          Character.FORMAT,
          Character.LINE_SEPARATOR,
          Character.PARAGRAPH_SEPARATOR,
          Character.PRIVATE_USE,
          Character.SURROGATE,
          Character.UNASSIGNED ->
          false;
      default -> true;
    };
  }

  /** Returns a text for an element of HTML or XML, with character references instead of markup. */
  public static String markup(String text) {
    return text.lines()
        .map(PrintableText::escaped)
        .collect(Collectors.joining("\n"))
        .replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;");
  }
}
