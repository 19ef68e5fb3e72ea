package dev.slipway.core.model;

import dev.slipway.core.internal.text.Quantities;
import dev.slipway.core.internal.text.Secrets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;

/**
 * Builds the text of {@code toString()} for a specification. It leaves out attributes with default
 * values and masks secrets.
 */
final class SpecPrinter {
  private final String type;
  private final List<String> parts = new ArrayList<>();

  private SpecPrinter(String type) {
    this.type = type;
  }

  static SpecPrinter of(String type) {
    return new SpecPrinter(type);
  }

  SpecPrinter value(String name, Object value) {
    parts.add(name + "=" + (value instanceof Duration time ? Quantities.duration(time) : value));
    return this;
  }

  SpecPrinter unless(Object unspecified, String name, Object value) {
    return value.equals(unspecified) ? this : value(name, value);
  }

  SpecPrinter optional(String name, Optional<?> value) {
    value.ifPresent(present -> value(name, present));
    return this;
  }

  SpecPrinter list(String name, List<?> values) {
    return values.isEmpty() ? this : value(name, values);
  }

  SpecPrinter map(String name, Map<String, String> values) {
    return values.isEmpty() ? this : value(name, values);
  }

  /** Adds a map whose keys are printed and whose values are masked. */
  SpecPrinter hidden(String name, Map<String, String> values) {
    Map<String, String> masked = new TreeMap<>();
    values.keySet().forEach(key -> masked.put(key, Secrets.MASK));
    return map(name, masked);
  }

  /** Adds settings, and masks the values that are secret. */
  SpecPrinter settings(String name, Map<String, String> values) {
    Map<String, String> masked = new TreeMap<>();
    values.forEach((key, value) -> masked.put(key, Secrets.masked(key, value)));
    return map(name, masked);
  }

  @Override
  public String toString() {
    StringJoiner joined = new StringJoiner(", ", type + "{", "}");
    parts.forEach(joined::add);
    return joined.toString();
  }
}
