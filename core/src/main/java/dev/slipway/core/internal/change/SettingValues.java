package dev.slipway.core.internal.change;

import java.math.BigDecimal;
import java.util.Optional;

/** Compares the values of settings as Kafka reads them. */
public final class SettingValues {
  private SettingValues() {}

  /**
   * Compares two values as numbers if possible, since brokers return parsed values: {@code 0.50}
   * becomes {@code 0.5}.
   */
  public static boolean areSame(String one, String other) {
    if (one.replaceAll("\\s", "").equalsIgnoreCase(other.replaceAll("\\s", ""))) {
      return true;
    }
    try {
      return new BigDecimal(one.strip()).compareTo(new BigDecimal(other.strip())) == 0;
    } catch (NumberFormatException text) {
      return false;
    }
  }

  /** Checks whether a broker returns a value as it is written, without resolving or decoding it. */
  public static boolean isLiteral(String value) {
    return !value.contains("${") && value.chars().allMatch(letter -> letter < 128);
  }

  /** Returns a limit as a number. A negative one means that there is no limit. */
  public static long limit(Optional<String> value, long unknown) {
    return value
        .map(String::strip)
        .filter(text -> text.matches("-?\\d+"))
        .map(
            text ->
                text.startsWith("-") || text.length() > 18 ? Long.MAX_VALUE : Long.parseLong(text))
        .orElse(unknown);
  }
}
