package dev.slipway.kubernetes.internal.render;

import dev.slipway.core.model.MeshSpec;
import dev.slipway.core.plan.CompanionPlan;
import dev.slipway.kubernetes.internal.render.Contributions.Part;
import dev.slipway.kubernetes.spi.Decoration;
import dev.slipway.kubernetes.spi.MeshRenderer;
import dev.slipway.kubernetes.spi.ProviderSource;
import dev.slipway.kubernetes.spi.RenderContext;
import io.fabric8.kubernetes.api.model.Service;
import java.util.Optional;
import java.util.stream.Collectors;

/** The additions of the plan's mesh; empty without a mesh. */
interface MeshDecorations {
  /** Returns the name of the mesh, as the source of contributions. */
  String by();

  /** Returns the contribution of the mesh to objects and pods. */
  Optional<Part> part();

  Decoration namespace(String namespace);

  Decoration monitoringWorkload(CompanionPlan workload);

  Decoration nonMeshPod();

  Decoration service(Service service);

  static MeshDecorations of(RenderContext context, ProviderSource providers) {
    return context
        .plan()
        .mesh()
        .map(mesh -> of(providers.of(mesh.mesh()), mesh.mesh(), context))
        .orElseGet(None::new);
  }

  private static <M extends MeshSpec> MeshDecorations of(
      MeshRenderer<M> renderer, MeshSpec mesh, RenderContext context) {
    return new Rendered<>(renderer, renderer.specType().cast(mesh), context);
  }

  /** The additions without a mesh, which are empty. */
  record None() implements MeshDecorations {
    @Override
    public String by() {
      return "no mesh";
    }

    @Override
    public Optional<Part> part() {
      return Optional.empty();
    }

    @Override
    public Decoration namespace(String namespace) {
      return Decoration.none();
    }

    @Override
    public Decoration monitoringWorkload(CompanionPlan workload) {
      return Decoration.none();
    }

    @Override
    public Decoration nonMeshPod() {
      return Decoration.none();
    }

    @Override
    public Decoration service(Service service) {
      return Decoration.none();
    }
  }

  /**
   * The additions of a mesh, from its renderer.
   *
   * @param renderer the renderer
   * @param mesh the mesh
   * @param context the plan and the labels of objects
   */
  record Rendered<M extends MeshSpec>(MeshRenderer<M> renderer, M mesh, RenderContext context)
      implements MeshDecorations {
    @Override
    public String by() {
      return "mesh '" + mesh.kind() + "'";
    }

    @Override
    public Optional<Part> part() {
      return Optional.of(
          new Part(
              by(),
              renderer.contribute(mesh, context),
              renderer.kinds().collect(Collectors.toUnmodifiableSet())));
    }

    @Override
    public Decoration namespace(String namespace) {
      return renderer.ofNamespace(mesh, namespace, context);
    }

    @Override
    public Decoration monitoringWorkload(CompanionPlan workload) {
      return renderer.ofCompanion(mesh, workload, context);
    }

    @Override
    public Decoration nonMeshPod() {
      return renderer.ofStranger(mesh, context);
    }

    @Override
    public Decoration service(Service service) {
      return renderer.ofService(mesh, service.edit().build(), context);
    }
  }
}
