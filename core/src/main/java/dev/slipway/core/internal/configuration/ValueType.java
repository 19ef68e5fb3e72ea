package dev.slipway.core.internal.configuration;

import dev.slipway.core.internal.text.Durations;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The type of a property's value.
 *
 * @param expected describes the valid values, for messages
 * @param reader parses a text; the result is empty if the text is invalid
 */
record ValueType<T>(String expected, Function<String, Optional<T>> reader) {
  private static final Set<String> YES = Set.of("true", "yes", "y", "on", "1");
  private static final Set<String> NO = Set.of("false", "no", "n", "off", "0");

  static ValueType<Boolean> flag() {
    return new ValueType<>("true or false", ValueType::flag);
  }

  static ValueType<String> text(String expected) {
    return new ValueType<>(expected, Optional::of);
  }

  static ValueType<Duration> duration() {
    return new ValueType<>("a duration such as 10s, or 0s for none", ValueType::duration);
  }

  /**
   * Returns a type with the values {@code on} and {@code off}, in all spellings of yes and no, and
   * one other word.
   */
  static ValueType<String> onOffOr(String other) {
    return new ValueType<>(
        "one of " + String.join(", ", List.of("on", other, "off")),
        text ->
            text.equalsIgnoreCase(other)
                ? Optional.of(other)
                : flag(text).map(on -> on ? "on" : "off"));
  }

  private static Optional<Boolean> flag(String text) {
    String word = text.toLowerCase(Locale.ROOT);
    return YES.contains(word)
        ? Optional.of(true)
        : NO.contains(word) ? Optional.of(false) : Optional.empty();
  }

  private static Optional<Duration> duration(String text) {
    try {
      // Timers take milliseconds, so a duration must fit into them.
      return Durations.parse(text)
          .map(duration -> Duration.ofMillis(duration.toMillis()))
          .filter(duration -> !duration.isNegative());
    } catch (ArithmeticException tooLong) {
      return Optional.empty();
    }
  }
}
