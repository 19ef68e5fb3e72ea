package dev.slipway.core.model;

import dev.slipway.core.internal.text.InvalidValueException;
import java.math.BigInteger;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Values of JSON as texts, numbers, booleans, lists and maps of the JDK. */
final class JsonValues {
  private JsonValues() {}

  /** Returns an immutable copy, which equals the value that is read from its JSON. */
  static Object copyOf(@Nullable Object value) {
    if (value instanceof String || value instanceof Boolean) {
      return value;
    }
    if (value instanceof Number number && Double.isFinite(number.doubleValue())) {
      return number(number.toString());
    }
    if (value instanceof List<?> list) {
      return list.stream().map(JsonValues::copyOf).toList();
    }
    if (value instanceof Map<?, ?> map
        && map.keySet().stream().allMatch(String.class::isInstance)) {
      Map<String, Object> copy = new TreeMap<>();
      map.forEach((key, entry) -> copy.put((String) key, copyOf(entry)));
      return Collections.unmodifiableMap(copy);
    }
    throw new InvalidValueException(
        "value",
        value == null ? "contains null" : "contains a " + value.getClass().getName(),
        "texts, finite numbers, booleans, lists and maps with texts as keys; an empty object is {}");
  }

  private static Object number(String text) {
    if (text.matches("-?\\d+")) {
      BigInteger whole = new BigInteger(text);
      if (whole.bitLength() < Integer.SIZE) {
        return whole.intValue();
      }
      if (whole.bitLength() < Long.SIZE) {
        return whole.longValue();
      }
    }
    return Double.valueOf(text);
  }
}
