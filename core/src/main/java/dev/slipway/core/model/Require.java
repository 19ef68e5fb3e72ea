package dev.slipway.core.model;

import dev.slipway.core.internal.text.InvalidValueException;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.internal.text.Quantities;
import java.time.Duration;
import java.util.Objects;

/**
 * Checks the arguments of a single value. Messages contain the rejected value and the expected one.
 */
final class Require {
  private Require() {}

  static int atLeast(int min, String what, int value) {
    if (value < min) {
      throw new InvalidValueException(what, value, ">= " + min);
    }
    return value;
  }

  static int port(String what, int value) {
    if (value < 1 || value > 65_535) {
      throw new InvalidValueException(what, value, "1-65535");
    }
    return value;
  }

  static Duration atLeastSecond(String what, Duration value) {
    if (value.compareTo(Duration.ofSeconds(1)) < 0) {
      throw new InvalidValueException(what, Quantities.duration(value), "at least one second");
    }
    return value;
  }

  static String text(String what, String value) {
    if (Objects.requireNonNull(value, what).isBlank()) {
      throw new InvalidValueException(what, "'" + PrintableText.of(value) + "'", "not blank");
    }
    return value;
  }
}
