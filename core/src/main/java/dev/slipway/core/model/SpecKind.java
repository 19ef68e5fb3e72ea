package dev.slipway.core.model;

import java.util.Optional;

/**
 * A service provider that registers a class of meshes or exposures under its name in JSON.
 * Providers are found by {@link java.util.ServiceLoader}. Two providers with the same name are
 * rejected.
 */
public interface SpecKind {
  /**
   * Returns the name in JSON, which equals {@link MeshSpec#kind()} or {@link ExposureSpec#kind()}.
   */
  String kind();

  /** Returns the class, which Jackson must be able to read and write. */
  Class<?> type();

  /**
   * Returns a new {@code ExposureRenderer} for the class, so that an exposure needs no second
   * provider. Only the Kubernetes target calls this method, so the renderer's dependencies can be
   * optional. If not overridden, the renderer is a service provider of its own.
   */
  default Optional<Object> exposureRenderer() {
    return Optional.empty();
  }
}
