package dev.slipway.core.model;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonTypeInfo;

/**
 * A service mesh that carries the traffic of the cluster.
 *
 * <p>A mesh is an immutable value with equality. It doesn't depend on Kafka: it declares its rules,
 * and the planner follows them.
 *
 * <p>To add a mesh, implement this interface, and register a {@link SpecKind} for it so that it can
 * be stored as JSON.
 *
 * <p>If the API server doesn't serve the kind of a rendered object, {@code diff} and {@code deploy}
 * fail with {@code MESH_UNUSABLE} before anything is created. The error lists the missing kinds.
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
@JsonIgnoreProperties(value = "kind", allowGetters = true)
public interface MeshSpec {
  /** Returns the name of this kind of mesh in plans, problems and JSON, such as {@code osm}. */
  String kind();

  /**
   * Returns the identifier of the mesh installation that pods join. A mesh treats pods with another
   * identifier like pods outside any mesh. If not overridden, the identifier is {@link #kind()}.
   */
  default String membership() {
    return kind();
  }

  /**
   * Returns whether the sidecar exits as soon as its pod is deleted, while the broker still needs
   * it. Slipway then stops each broker before it deletes the pod. If not overridden, {@code false}.
   */
  default boolean sidecarEndsWithPod() {
    return false;
  }

  /** Returns the restrictions that this mesh imposes on pods, ports and service accounts. */
  MeshRules rules();
}
