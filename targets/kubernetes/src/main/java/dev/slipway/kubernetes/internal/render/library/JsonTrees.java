package dev.slipway.kubernetes.internal.render.library;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.KubernetesResource;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.UncheckedIOException;

/**
 * Converts between fabric8's objects and the trees of Jackson 2. Only text passes between them,
 * since fabric8 8 uses Jackson 3.
 */
public final class JsonTrees {
  private static final ObjectReader READER = new ObjectMapper().reader();

  private JsonTrees() {}

  /** Returns an object, or a part of one, as fabric8 writes it by default. */
  public static JsonNode of(KubernetesResource object) {
    return parse(Serialization.asJson(object));
  }

  /** Returns an object, or a part of one, as this serialization writes it. */
  public static JsonNode of(KubernetesResource object, KubernetesSerialization serialization) {
    return parse(serialization.asJson(object));
  }

  /** Parses a document, such as a response of the API server. */
  public static JsonNode parse(String json) {
    try {
      return READER.readTree(json);
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(
          "A Kubernetes document is not valid JSON: " + e.getOriginalMessage(), e);
    }
  }

  /** Returns the object that a tree describes. */
  public static GenericKubernetesResource toResource(
      JsonNode tree, KubernetesSerialization serialization) {
    return serialization.unmarshal(tree.toString(), GenericKubernetesResource.class);
  }
}
