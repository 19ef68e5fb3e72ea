package dev.slipway.strimzi.internal.resource;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.slipway.kubernetes.internal.change.detail.FieldPath;
import dev.slipway.kubernetes.internal.render.library.JsonTrees;
import io.fabric8.kubernetes.api.model.KubernetesResource;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;

/** Builds and compares the JSON of custom resources, for which Slipway has no classes. */
public final class Json {
  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

  private final ObjectNode fields = NODES.objectNode();

  private Json() {}

  public static Json object() {
    return new Json();
  }

  public static Json object(String key, Object value) {
    return object().put(key, value);
  }

  /**
   * Adds a field, unless its value is absent or empty. Digests depend on the order of the fields.
   */
  public Json put(String key, Object value) {
    JsonNode node = node(value);
    if (!node.isMissingNode() && !(node.isContainerNode() && node.isEmpty())) {
      fields.set(key, node);
    }
    return this;
  }

  public Json putIf(boolean condition, String key, Object value) {
    return condition ? put(key, value) : this;
  }

  public Json putAll(Json other) {
    fields.setAll(other.fields);
    return this;
  }

  @Override
  public String toString() {
    return fields.toString();
  }

  /** Returns the object itself, not a copy. */
  public ObjectNode node() {
    return fields;
  }

  private static JsonNode node(Object value) {
    if (value instanceof Json object) {
      return object.fields;
    }
    if (value instanceof OptionalInt number) {
      return node(number.stream().boxed().findAny());
    }
    if (value instanceof JsonNode node) {
      return node;
    }
    if (value instanceof Optional<?> optional) {
      return optional.map(Json::node).orElse(MissingNode.getInstance());
    }
    if (value instanceof Map<?, ?> map) {
      ObjectNode object = NODES.objectNode();
      new TreeMap<>(map).forEach((key, entry) -> object.set(key.toString(), node(entry)));
      return object;
    }
    if (value instanceof Collection<?> items) {
      ArrayNode array = NODES.arrayNode();
      items.forEach(item -> array.add(node(item)));
      return array;
    }
    if (value instanceof KubernetesResource part) {
      return ordered(JsonTrees.of(part));
    }
    if (value instanceof Number number) {
      return NODES.numberNode(number.longValue());
    }
    return value instanceof Boolean flag
        ? NODES.booleanNode(flag)
        : NODES.textNode(value.toString());
  }

  /**
   * Orders the fields of a part of a pod. The digests of applied resources depend on this order.
   */
  private static JsonNode ordered(JsonNode node) {
    if (node.isArray()) {
      ArrayNode array = NODES.arrayNode();
      node.forEach(item -> array.add(ordered(item)));
      return array;
    }
    if (!node.isObject()) {
      return node;
    }
    Set<String> names =
        new LinkedHashSet<>(
            node.has("maxSkew")
                ? List.of("maxSkew", "topologyKey", "whenUnsatisfiable")
                : List.of("name", "key", "weight", "operator", "value"));
    node.properties().stream().map(Map.Entry::getKey).sorted().forEach(names::add);
    ObjectNode object = NODES.objectNode();
    names.stream().filter(node::has).forEach(name -> object.set(name, ordered(node.get(name))));
    return object;
  }

  /** Returns the single values by their paths. Elements of lists are identified by their names. */
  public static Map<FieldPath, String> leaves(JsonNode node) {
    Map<FieldPath, String> leaves = new LinkedHashMap<>();
    addLeaves(FieldPath.ROOT, node, leaves);
    return leaves;
  }

  private static void addLeaves(FieldPath path, JsonNode node, Map<FieldPath, String> leaves) {
    if (node.isValueNode()) {
      leaves.put(path, node.asText());
    } else if (node.isArray()) {
      for (int i = 0; i < node.size(); i++) {
        addLeaves(
            path.element(node.get(i).path("name").asText(Integer.toString(i))),
            node.get(i),
            leaves);
      }
    } else {
      node.properties()
          .forEach(
              property -> addLeaves(path.property(property.getKey()), property.getValue(), leaves));
    }
  }
}
