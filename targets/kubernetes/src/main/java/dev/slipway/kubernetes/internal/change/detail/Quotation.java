package dev.slipway.kubernetes.internal.change.detail;

import dev.slipway.core.internal.text.PrintableText;
import java.util.regex.Pattern;

/** Quotes those names and values that a reader could take for a part of the diff's own syntax. */
final class Quotation {
  private static final Pattern PLAIN_NAME = Pattern.compile("[^\\[\\]\"()→…,;= ]+");
  private static final Pattern ODD_VALUE = Pattern.compile("^$|^[ (\\[\"]|[ ,;]$|[→…]|[,;] | \\(");

  private Quotation() {}

  /** Returns a segment of a path as it is printed. */
  static String ofName(String name) {
    return PLAIN_NAME.matcher(name).matches() && isVisible(name) ? name : quoted(name);
  }

  /** Returns a value as it is printed. */
  static String ofValue(String value) {
    return isVisible(value) && !ODD_VALUE.matcher(value).find() ? value : quoted(value);
  }

  /** Returns an element of a list as it is printed. */
  static String ofElement(String element) {
    return element.contains("]") ? quoted(element) : ofValue(element);
  }

  private static boolean isVisible(String text) {
    return PrintableText.escaped(text).equals(text);
  }

  /** Returns a text as a string literal of Java. */
  private static String quoted(String text) {
    return '"' + PrintableText.escaped(text.replace("\\", "\\\\").replace("\"", "\\\"")) + '"';
  }
}
