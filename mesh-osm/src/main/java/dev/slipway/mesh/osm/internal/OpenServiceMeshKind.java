package dev.slipway.mesh.osm.internal;

import dev.slipway.core.model.SpecKind;
import dev.slipway.mesh.osm.OpenServiceMesh;

/**
 * Registers the JSON name of {@link OpenServiceMesh}. Loaded by {@link java.util.ServiceLoader}.
 */
public final class OpenServiceMeshKind implements SpecKind {
  /** Creates a provider; called by {@link java.util.ServiceLoader}. */
  public OpenServiceMeshKind() {}

  @Override
  public String kind() {
    return OpenServiceMesh.KIND;
  }

  @Override
  public Class<?> type() {
    return OpenServiceMesh.class;
  }
}
