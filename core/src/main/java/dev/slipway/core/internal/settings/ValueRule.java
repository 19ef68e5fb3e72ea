package dev.slipway.core.internal.settings;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Checks the value of a setting against its type and the server's description of valid values.
 * Descriptions of an unknown form are ignored, so that only values are rejected that the server
 * refuses, too.
 */
final class ValueRule {
  /** Matches ranges such as {@code [1,...]}, {@code [1,...,9]} and {@code [1,...,9] or -1}. */
  private static final Pattern RANGE =
      Pattern.compile("\\[(-?[\\d.]+),\\.\\.\\.(?:,(-?[\\d.]+))?](?: or (-?\\d+))?");

  /**
   * Matches lists of values such as {@code [compact, delete]} and {@code (case insensitive)
   * [DISABLED, UPGRADE]}.
   */
  private static final Pattern CHOICE =
      Pattern.compile("(\\(case insensitive\\) )?\\[([\\w-]+(?:, [\\w-]+)*)]");

  private static final Pattern COMMA = Pattern.compile("\\s*,\\s*");

  private final SettingType type;
  private final @Nullable BigDecimal min;
  private final @Nullable BigDecimal max;
  private final @Nullable BigDecimal alsoAllowed;
  private final List<String> choice;
  private final boolean anyCase;

  private ValueRule(SettingType type, Matcher range, Matcher choice) {
    this.type = type;
    boolean ranged = range.matches();
    this.min = ranged ? decimal(range.group(1)) : null;
    this.max = ranged ? decimal(range.group(2)) : null;
    this.alsoAllowed = ranged ? decimal(range.group(3)) : null;
    boolean chosen = choice.matches();
    this.choice = chosen ? List.of(COMMA.split(choice.group(2))) : List.of();
    this.anyCase = chosen && choice.group(1) != null;
  }

  static ValueRule of(Setting setting) {
    String words = setting.validValues().orElse("");
    return new ValueRule(setting.type(), RANGE.matcher(words), CHOICE.matcher(words));
  }

  boolean accepts(@Nullable String value) {
    if (value == null) {
      return false;
    }
    if (value.contains("${")) {
      return true;
    }
    String text = value.trim();
    return switch (type) {
      case BOOLEAN -> text.equalsIgnoreCase("true") || text.equalsIgnoreCase("false");
      case SHORT -> whole(text, Short.MIN_VALUE, Short.MAX_VALUE).filter(this::within).isPresent();
      case INT ->
          whole(text, Integer.MIN_VALUE, Integer.MAX_VALUE).filter(this::within).isPresent();
      case LONG -> whole(text, Long.MIN_VALUE, Long.MAX_VALUE).filter(this::within).isPresent();
      case DOUBLE -> acceptsDouble(text);
      case LIST -> text.isEmpty() || Arrays.stream(COMMA.split(text, -1)).allMatch(this::chosen);
      case STRING -> chosen(text);
      case CLASS, PASSWORD -> true;
    };
  }

  /**
   * Returns a description of valid values, such as {@code an integer >= 1} or {@code one of: none,
   * required}.
   */
  String expected() {
    return switch (type) {
      case BOOLEAN -> "true or false";
      case LIST -> choice.isEmpty() ? "list" : "list of: " + String.join(", ", choice);
      case STRING -> choice.isEmpty() ? "string" : "one of: " + String.join(", ", choice);
      default -> word() + range();
    };
  }

  private String word() {
    return switch (type) {
      case SHORT -> "a 16-bit integer";
      case INT -> "a 32-bit integer";
      case LONG -> "an integer";
      case DOUBLE -> "a number";
      default -> "a " + type.name().toLowerCase(Locale.ROOT);
    };
  }

  private String range() {
    if (min == null) {
      return "";
    }
    String range = max == null ? " >= " + min : " from " + min + " to " + max;
    return alsoAllowed == null ? range : range + ", or " + alsoAllowed;
  }

  private boolean acceptsDouble(String text) {
    try {
      double number = Double.parseDouble(text);
      return !Double.isFinite(number) || within(BigDecimal.valueOf(number));
    } catch (NumberFormatException e) {
      return false;
    }
  }

  private static Optional<BigDecimal> whole(String text, long min, long max) {
    try {
      long number = Long.parseLong(text);
      return number < min || number > max
          ? Optional.empty()
          : Optional.of(BigDecimal.valueOf(number));
    } catch (NumberFormatException e) {
      return Optional.empty();
    }
  }

  private boolean within(BigDecimal number) {
    return (alsoAllowed != null && number.compareTo(alsoAllowed) == 0)
        || ((min == null || number.compareTo(min) >= 0)
            && (max == null || number.compareTo(max) <= 0));
  }

  private boolean chosen(String text) {
    return choice.isEmpty()
        || (anyCase ? choice.stream().anyMatch(text::equalsIgnoreCase) : choice.contains(text));
  }

  private static @Nullable BigDecimal decimal(@Nullable String number) {
    return number == null ? null : new BigDecimal(number);
  }
}
