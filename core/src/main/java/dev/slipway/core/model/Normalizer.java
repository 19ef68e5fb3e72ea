package dev.slipway.core.model;

import dev.slipway.core.internal.builder.SpecAttribute;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Normalizes the texts of a specification by their {@link Format}. */
final class Normalizer {
  private Normalizer() {}

  /**
   * Returns the value itself if all its texts are normalized, or else a copy with normalized texts.
   *
   * @param builder a new instance of the generated builder for such values
   */
  @SuppressWarnings("unchecked")
  static <T> T normalize(T value, Object builder) {
    boolean normal = true;
    Map<String, Object> attributes = new LinkedHashMap<>();
    for (SpecAttribute attribute : SpecAttribute.of(value)) {
      Object read = attribute.read(value);
      Object normalized =
          attribute.annotation(Format.class).map(format -> normalize(read, format)).orElse(read);
      // Most values stay the same object, and the first comparison of a record is slow.
      normal &= Objects.equals(normalized, read);
      attributes.put(attribute.name(), normalized);
    }
    return normal ? value : (T) SpecAttribute.build(builder, attributes);
  }

  /** Normalizes a text, an optional text, or the texts of a list or map. */
  static Object normalize(Object texts, Format format) {
    if (texts instanceof Optional<?> optional) {
      return optional.map(text -> format.value().normalize((String) text));
    }
    if (texts instanceof List<?> list) {
      return list.stream().map(text -> format.value().normalize((String) text)).toList();
    }
    if (texts instanceof Map<?, ?> map) {
      Map<String, String> entries = new LinkedHashMap<>();
      map.forEach((key, text) -> entries.put((String) key, (String) text));
      return TextFormat.normalize(entries, format.keys(), format.value());
    }
    return format.value().normalize((String) texts);
  }
}
