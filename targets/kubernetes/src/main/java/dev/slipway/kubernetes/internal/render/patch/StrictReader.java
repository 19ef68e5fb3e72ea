package dev.slipway.kubernetes.internal.render.patch;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import dev.slipway.core.internal.settings.NameSuggestion;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.kubernetes.internal.render.library.JsonTrees;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResource;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads a patched object into its class of fabric8. Unlike fabric8, it refuses unknown fields, and
 * values that the conversion changes. Kinds without a class are left to the API server.
 */
final class StrictReader {
  private static final Set<String> QUANTITIES = Set.of("requests", "limits", "overhead");

  private final String named;
  private final HasMetadata rendered;
  private final KubernetesSerialization serialization;

  /** The object before the patch, in which a renderer may have set fields that no class has. */
  private final JsonNode renderedTree;

  StrictReader(String named, HasMetadata rendered, KubernetesSerialization serialization) {
    this.named = named;
    this.rendered = rendered;
    this.serialization = serialization;
    this.renderedTree = JsonTrees.of(rendered, serialization);
  }

  /**
   * Returns the object of a tree.
   *
   * @param changed the path of the last operation
   */
  HasMetadata read(JsonNode tree, String changed) throws PatchException {
    HasMetadata object;
    JsonNode converted;
    try {
      object = serialization.unmarshal(tree.toString(), rendered.getClass());
      converted = JsonTrees.of(object, serialization);
    } catch (RuntimeException ofAnyVersionOfJackson) {
      throw wrongType(changed);
    }
    requireKnownFields(object, tree, JsonPointer.empty());
    requireSameValues(tree, converted, JsonPointer.empty());
    return object;
  }

  private void requireKnownFields(@Nullable Object value, JsonNode tree, JsonPointer path)
      throws PatchException {
    if (value instanceof GenericKubernetesResource generic) {
      requireKnownFields(
          generic.getMetadata(), tree.path("metadata"), path.appendProperty("metadata"));
    } else if (value instanceof List<?> list) {
      for (int i = 0; i < list.size(); i++) {
        requireKnownFields(list.get(i), tree.path(i), path.appendIndex(i));
      }
    } else if (value instanceof KubernetesResource) {
      Map<String, Method> getters = getters(value.getClass());
      for (Map.Entry<String, JsonNode> field : tree.properties()) {
        JsonPointer child = path.appendProperty(field.getKey());
        Method getter = getters.get(field.getKey());
        if (getter != null) {
          requireKnownFields(call(getter, value), field.getValue(), child);
        } else if (isAdditional(value, field.getKey()) && renderedTree.at(child).isMissingNode()) {
          throw unknown(child, field.getKey(), getters.keySet());
        }
      }
      requireNames(value, tree, path);
    }
  }

  /** Requires the fields that later steps of a deployment read. */
  private void requireNames(Object value, JsonNode tree, JsonPointer path) throws PatchException {
    List<String> required =
        value instanceof Container
            ? List.of("name", "image")
            : value instanceof EnvVar ? List.of("name") : List.of();
    for (String field : required) {
      if (!tree.has(field)) {
        throw new PatchException(
            "The operation leaves " + path + " of " + named + " without the field " + field + ".",
            "set this required field in the same operation");
      }
    }
  }

  private static Map<String, Method> getters(Class<?> type) {
    Map<String, Method> getters = new TreeMap<>();
    for (Method method : type.getMethods()) {
      JsonProperty property = method.getAnnotation(JsonProperty.class);
      if (property != null && method.getParameterCount() == 0) {
        getters.put(property.value(), method);
      }
    }
    return getters;
  }

  /** Checks whether an object keeps a field among those that its class doesn't know. */
  private static boolean isAdditional(Object value, String field) {
    return Stream.of(value.getClass().getMethods())
        .filter(method -> method.isAnnotationPresent(JsonAnyGetter.class))
        .anyMatch(getter -> call(getter, value) instanceof Map<?, ?> map && map.containsKey(field));
  }

  private static @Nullable Object call(Method getter, Object value) {
    try {
      return getter.invoke(value);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(getter + " can't be called.", e);
    }
  }

  private void requireSameValues(JsonNode given, JsonNode converted, JsonPointer path)
      throws PatchException {
    for (Map.Entry<String, JsonNode> field : given.properties()) {
      requireSameValues(
          field.getValue(), converted.path(field.getKey()), path.appendProperty(field.getKey()));
    }
    for (int i = 0; given.isArray() && i < given.size(); i++) {
      requireSameValues(given.get(i), converted.path(i), path.appendIndex(i));
    }
    if (given.isContainerNode() ? converted.isValueNode() : !isSame(given, converted, path)) {
      throw wrongType(path.toString());
    }
  }

  /** A fraction isn't accepted as a text, since a version such as 3.10 has lost its last digit. */
  private static boolean isSame(JsonNode given, JsonNode converted, JsonPointer path) {
    if (given.isNumber() && converted.isNumber()) {
      return given.decimalValue().compareTo(converted.decimalValue()) == 0;
    }
    JsonPointer parent = path.head().last();
    return converted.isValueNode()
        && given.asText().equals(converted.asText())
        && (!given.isFloatingPointNumber()
            || (parent != null && QUANTITIES.contains(parent.getMatchingProperty())));
  }

  private PatchException unknown(JsonPointer path, String name, Set<String> known) {
    return new PatchException(
        "The operation adds %s to %s, but Kubernetes has no such field."
            .formatted(PrintableText.of(path.toString()), named),
        new NameSuggestion(known)
            .to(name)
            .map(similar -> "did you mean " + similar + "?")
            .orElse("use a field that kubectl explain lists"));
  }

  private PatchException wrongType(String path) {
    return new PatchException(
        "A value at " + PrintableText.of(path) + " of " + named + " has a wrong type.",
        "use the type that kubectl explain shows; write a number in decimal digits, and a text that looks like a number in quotes");
  }
}
