package dev.slipway.kubernetes.spi;

import dev.slipway.core.model.MeshSpec;
import dev.slipway.core.plan.CompanionPlan;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.stream.Stream;

/**
 * Makes a cluster part of a mesh: adds policies, which follow from the plan's {@linkplain
 * dev.slipway.core.plan.ClusterPlan#traffic() traffic}, and labels and annotations of namespaces
 * and pods. The plan records which of this renderer's {@link #kinds()} the API server {@linkplain
 * dev.slipway.core.plan.MeshPlan#servedKinds() serves}.
 *
 * @param <M> the class of the mesh
 */
public interface MeshRenderer<M extends MeshSpec> extends Contributor<M> {
  /**
   * Returns the mesh's own objects, such as policies, and the labels and annotations of the pods of
   * each kind of node. This must be a pure function: equal arguments give equal contributions.
   */
  Contribution contribute(M mesh, RenderContext context);

  /**
   * Returns the objects that are applied instead of those of {@link #contribute} while only some of
   * the pods are in the mesh. This is so while a running cluster joins or leaves the mesh pod by
   * pod. This must be a pure function. If not overridden, the objects are the same: the mesh then
   * blocks traffic between the two groups of pods, and the migration interrupts the cluster.
   *
   * @param objects all objects of the cluster
   */
  default Stream<HasMetadata> whileJoining(M mesh, Stream<HasMetadata> objects) {
    return objects;
  }

  /**
   * Returns the labels and annotations that make a namespace part of the mesh. They are never added
   * to a namespace that existed before the cluster. If not overridden, there are none.
   */
  default Decoration ofNamespace(M mesh, String namespace, RenderContext context) {
    return Decoration.none();
  }

  /**
   * Returns additional labels and annotations of a Service. It is called for Slipway's own Services
   * and for those of exposures, except for those of type ExternalName. Keys that the Service has
   * already keep their values. This must be a pure function. If not overridden, there are none.
   *
   * @param service a copy of the Service, before patches
   */
  default Decoration ofService(M mesh, Service service, RenderContext context) {
    return Decoration.none();
  }

  /**
   * Returns the labels and annotations of the pods of a monitoring workload, which is a member of
   * the mesh like the nodes. If not overridden, there are none, and the pods join through their
   * namespace.
   */
  default Decoration ofCompanion(M mesh, CompanionPlan workload, RenderContext context) {
    return Decoration.none();
  }

  /**
   * Returns the labels and annotations that keep a pod out of the mesh, although it is in a
   * namespace of the cluster. They are for the pod that tests whether connections from outside the
   * mesh are refused. If not overridden, there are none. If pods join the mesh by default, this pod
   * is a member then, and its test proves nothing.
   */
  default Decoration ofStranger(M mesh, RenderContext context) {
    return Decoration.none();
  }

  /**
   * Returns the problems of the cluster's objects after patches, by the rules of this mesh and
   * those of {@link dev.slipway.kubernetes.mesh.MeshLint}. This must be a pure function. If not
   * overridden, there are none.
   */
  default Stream<MeshFinding> lint(M mesh, RenderContext context, List<HasMetadata> objects) {
    return Stream.of();
  }

  /**
   * Returns the problems of the mesh itself, before anything is applied. It reads the mesh and
   * changes nothing. Missing permissions are not reported as problems. If not overridden, there are
   * none.
   */
  default Stream<MeshFinding> preflight(M mesh, RenderContext context, KubernetesClient client) {
    return Stream.of();
  }

  /**
   * Changes the mesh's own configuration to the one that {@link #preflight} expects, if the options
   * of the mesh request this. It is called when all checks of a deployment have passed and its
   * Lease is held, and is followed by {@link #preflight}. If not overridden, it changes nothing.
   */
  default void prepare(M mesh, KubernetesClient client) {}

  /**
   * Returns the problems of {@link #preflight} that {@link #prepare} doesn't correct. They refuse a
   * deployment before it changes anything. If not overridden, these are all problems if {@link
   * #prepare} isn't overridden either, and otherwise none.
   */
  default Stream<MeshFinding> beforePrepare(
      M mesh, RenderContext context, KubernetesClient client) {
    return prepares() ? Stream.of() : preflight(mesh, context, client);
  }

  private boolean prepares() {
    return Stream.of(getClass().getMethods())
        .anyMatch(method ->
            method.getName().equals("prepare") && method.getDeclaringClass() != MeshRenderer.class);
  }

  /**
   * Returns the problems of the cluster's pods once all of them run. A pod that is not part of the
   * mesh is an error, or a warning if the options of the mesh skip {@link #preflight}. If not
   * overridden, there are none.
   */
  default Stream<MeshFinding> afterCheck(M mesh, RenderContext context, KubernetesClient client) {
    return Stream.of();
  }
}
