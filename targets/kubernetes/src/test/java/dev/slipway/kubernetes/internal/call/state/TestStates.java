package dev.slipway.kubernetes.internal.call.state;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import java.util.Map;

/** Creates states for tests. Their values pass through the codec. */
public final class TestStates {

  private TestStates() {}

  /** Returns the ConfigMap of a state with these annotations. */
  public static ConfigMap object(Map<String, String> annotations) {
    return new ConfigMapBuilder()
        .withNewMetadata()
        .withNamespace("prod")
        .withName("orders-slipway")
        .addToAnnotations(annotations)
        .endMetadata()
        .build();
  }

  /** Returns a state that has only one value. */
  public static <T> ClusterState with(StateField<T> field, T value) {
    ConfigMap object = object(Map.of());
    StateCodec.set(object, field, value);
    return StateCodec.read(object);
  }

  /** Returns a state that has only the annotation of one field. */
  public static ClusterState withText(StateField<?> field, String text) {
    return StateCodec.read(object(Map.of(field.annotation(), text)));
  }

  /** Returns the text of the annotation with a value; empty if there is none. */
  public static <T> String text(StateField<T> field, T value) {
    return with(field, value)
        .object()
        .getMetadata()
        .getAnnotations()
        .getOrDefault(field.annotation(), "");
  }
}
