package dev.slipway.exposure.internal;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A part of a generic object. Fields that are missing are empty. */
record Fields(Map<?, ?> values) {
  static Fields of(GenericKubernetesResource object) {
    return new Fields(object.getAdditionalProperties());
  }

  /** Creates a part with sorted keys, so that it is always written as the same text. */
  static Map<String, Object> sorted(Map<String, ?> values) {
    return new TreeMap<>(values);
  }

  Fields object(String key) {
    return new Fields(values.get(key) instanceof Map<?, ?> nested ? nested : Map.of());
  }

  Stream<Fields> list(String key) {
    return values.get(key) instanceof List<?> items
        ? items.stream().filter(Map.class::isInstance).map(item -> new Fields((Map<?, ?>) item))
        : Stream.empty();
  }

  String text(String key) {
    return Objects.toString(values.get(key), "");
  }

  /** Returns the condition of a type from the list {@code conditions}. */
  Optional<Fields> condition(String type) {
    return list("conditions").filter(condition -> condition.text("type").equals(type)).findFirst();
  }

  /** Returns the reason and the message of a condition, or empty if its status is true. */
  Optional<String> whyNotTrue() {
    return text("status").equals("True")
        ? Optional.empty()
        : Optional.of(
            text("type")
                + " is "
                + text("status")
                + ", "
                + text("reason")
                + (text("message").isEmpty() ? "" : ": " + text("message")));
  }
}
