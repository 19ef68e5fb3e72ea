package dev.slipway.kubernetes.internal.change.detail;

import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.internal.text.Quantities;
import dev.slipway.core.internal.text.Secrets;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The value of an option, a setting or a field.
 *
 * @param text the value; a secret has the mask instead
 */
public record ChangeValue(String text, Type type) {
  /** The value of any secret. */
  public static final ChangeValue SECRET = new ChangeValue(Secrets.MASK, Type.SECRET);

  private static final int MAX_LENGTH = 200;

  /** The types that are printed in different ways. */
  public enum Type {
    TEXT,
    /** A list of plain values in brackets. */
    LIST,
    /** A duration in the format of ISO 8601. */
    DURATION,
    SECRET
  }

  public static ChangeValue of(String text) {
    return new ChangeValue(text, Type.TEXT);
  }

  public static ChangeValue of(List<String> elements) {
    return new ChangeValue(
        elements.stream().map(Quotation::ofElement).collect(Collectors.joining(", ", "[", "]")),
        Type.LIST);
  }

  /** Returns the value as it is printed, however long it is. */
  String full() {
    return switch (type) {
      case TEXT -> Quotation.ofValue(text);
      case LIST -> PrintableText.escaped(text);
      case DURATION, SECRET -> toString();
    };
  }

  /**
   * Returns the value as it is printed: on one line, quoted if it is odd, and cut if it is long.
   */
  @Override
  public String toString() {
    return switch (type) {
      case TEXT ->
          text.length() <= MAX_LENGTH
              ? Quotation.ofValue(text)
              : Quotation.ofValue(text.substring(0, MAX_LENGTH))
                  + "… ("
                  + text.length()
                  + " characters)";
      case LIST -> PrintableText.of(text);
      case DURATION -> Quantities.duration(Duration.parse(text));
      case SECRET -> Secrets.MASK;
    };
  }
}
