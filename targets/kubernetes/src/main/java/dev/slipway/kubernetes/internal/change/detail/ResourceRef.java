package dev.slipway.kubernetes.internal.change.detail;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Objects;

/**
 * The identity of a Kubernetes object.
 *
 * @param namespace empty for an object without one
 */
public record ResourceRef(String kind, String namespace, String name) {
  public static ResourceRef of(HasMetadata object) {
    return new ResourceRef(
        object.getKind(),
        Objects.requireNonNullElse(object.getMetadata().getNamespace(), ""),
        object.getMetadata().getName());
  }

  public static ResourceRef pod(String namespace, String name) {
    return new ResourceRef("Pod", namespace, name);
  }

  /** Returns a text such as {@code Service shop/shop-broker}. */
  @Override
  public String toString() {
    return kind + " " + (namespace.isEmpty() ? "" : namespace + "/") + name;
  }
}
