package dev.slipway.exposure;

import dev.slipway.core.internal.text.InvalidValueException;
import dev.slipway.core.model.TextFormat;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.StringJoiner;
import java.util.TreeMap;

/** Checks the options of exposures and formats them as text. */
final class ExposureValidation {
  private final StringJoiner joined;

  private ExposureValidation(String kind) {
    this.joined = new StringJoiner(", ", kind + "{", "}").setEmptyValue(kind);
  }

  static void requirePort(String what, int port) {
    if (port < 1 || port > 65_535) {
      throw new InvalidValueException(what, port, "1-65535");
    }
  }

  static void requireUnset(String what, int value, OptionalInt before) {
    requireUnset(what, value, before.stream().boxed().findFirst());
  }

  static <T> void requireUnset(String what, T value, Optional<T> before) {
    if (before.isPresent()) {
      throw new IllegalStateException(
          what + " is set twice, to " + before.get() + " and to " + value + ". Set it only once.");
    }
  }

  /** Returns a copy of labels or annotations with one more entry, whose key must be new. */
  static Map<String, String> withEntry(
      String what, Map<String, String> entries, String key, String value) {
    Map<String, String> more = new TreeMap<>(entries);
    String before = more.put(TextFormat.LABEL_KEY.normalize(key), value);
    if (before != null) {
      throw new IllegalStateException(
          what
              + " "
              + key
              + " is set twice, to "
              + before
              + " and to "
              + value
              + ". Set it only once.");
    }
    return more;
  }

  /** Returns labels or annotations with normalized texts, sorted by key. */
  static Map<String, String> normalized(Map<String, String> entries, TextFormat values) {
    return Collections.unmodifiableMap(
        new TreeMap<>(TextFormat.normalize(entries, TextFormat.LABEL_KEY, values)));
  }

  /** Starts the text of an exposure with its kind. The options follow in the syntax of Java. */
  static ExposureValidation words(String kind) {
    return new ExposureValidation(kind);
  }

  ExposureValidation number(String option, OptionalInt value) {
    value.ifPresent(number -> joined.add(option + "(" + number + ")"));
    return this;
  }

  ExposureValidation entries(String option, Map<String, String> entries) {
    entries.forEach((key, value) -> joined.add(option + "(" + key + ", " + value + ")"));
    return this;
  }

  ExposureValidation words(Optional<String> words) {
    words.ifPresent(joined::add);
    return this;
  }

  @Override
  public String toString() {
    return joined.toString();
  }
}
