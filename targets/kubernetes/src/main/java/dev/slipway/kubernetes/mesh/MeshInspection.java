package dev.slipway.kubernetes.mesh;

import dev.slipway.core.facts.ServedKind;
import dev.slipway.core.model.MeshSpec;
import dev.slipway.kubernetes.manifest.Manifests;
import dev.slipway.kubernetes.spi.MeshFinding;
import dev.slipway.kubernetes.spi.MeshRenderer;
import dev.slipway.kubernetes.spi.ProviderSource;
import dev.slipway.kubernetes.spi.RenderContext;
import io.fabric8.kubernetes.api.model.APIResource;
import io.fabric8.kubernetes.api.model.APIResourceList;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks a cluster's mesh by the rules of its renderer: the rendered objects, the mesh before they
 * are applied, and the pods afterwards. Without a mesh, every report is empty.
 */
public final class MeshInspection {
  private final RenderContext context;
  private final Optional<Bound<?>> bound;

  private MeshInspection(RenderContext context, Optional<Bound<?>> bound) {
    this.context = context;
    this.bound = bound;
  }

  /**
   * Creates an inspection of the plan's mesh.
   *
   * @throws dev.slipway.core.problem.MissingProviderException if the mesh has no renderer
   */
  public static MeshInspection of(RenderContext context, ProviderSource providers) {
    return new MeshInspection(
        context, context.plan().mesh().map(mesh -> bind(providers.of(mesh.mesh()), mesh.mesh())));
  }

  /**
   * Returns those of the given kinds that the API server serves. This takes one discovery request
   * for each group and version.
   */
  public static Set<ServedKind> servedKinds(Stream<ServedKind> requested, KubernetesClient client) {
    TreeMap<String, Set<ServedKind>> wanted =
        requested.collect(
            Collectors.groupingBy(ServedKind::apiVersion, TreeMap::new, Collectors.toSet()));
    return wanted.entrySet().stream()
        .flatMap(version ->
            kinds(client.getApiResources(version.getKey()))
                .map(kind -> new ServedKind(version.getKey(), kind))
                .filter(version.getValue()::contains))
        .collect(Collectors.toSet());
  }

  private static Stream<String> kinds(@Nullable APIResourceList served) {
    return served == null ? Stream.of() : served.getResources().stream().map(APIResource::getKind);
  }

  /** Checks rendered objects, including patches, without access to the Kubernetes cluster. */
  public MeshReport ofObjects(Manifests manifests) {
    return report("Mesh check of the objects of", mesh -> mesh.lint(context, manifests));
  }

  /**
   * Checks the mesh before anything is applied, and changes nothing. The report is empty if the
   * options of the mesh skip this check.
   */
  public MeshReport before(KubernetesClient client) {
    return report("Mesh check before the deployment of", mesh -> mesh.preflight(context, client));
  }

  /**
   * Checks the mesh for the problems that {@link #prepare} doesn't correct, and changes nothing.
   */
  public MeshReport beforePrepare(KubernetesClient client) {
    return report(
        "Mesh check before the deployment of", mesh -> mesh.beforePrepare(context, client));
  }

  /** Changes the mesh's own configuration, if the options of the mesh request this. */
  public void prepare(KubernetesClient client) {
    bound.ifPresent(mesh -> mesh.prepare(client));
  }

  /**
   * Returns the objects to apply while only some of the pods are in the mesh. Without a mesh, these
   * are the unchanged objects.
   */
  public List<HasMetadata> whileJoining(Manifests manifests) {
    return bound
        .map(mesh -> mesh.whileJoining(manifests.objects().stream()).toList())
        .orElseGet(manifests::objects);
  }

  /** Checks the pods once all of them run. */
  public MeshReport after(KubernetesClient client) {
    return report("Mesh check of the pods of", mesh -> mesh.afterCheck(context, client));
  }

  private MeshReport report(String subject, Check check) {
    return new MeshReport(
        subject + " cluster '" + context.plan().name() + "'",
        bound.map(check::at).orElseGet(Stream::of).toList());
  }

  private static Bound<?> bind(MeshRenderer<?> renderer, MeshSpec mesh) {
    return bindTo(renderer, mesh);
  }

  private static <M extends MeshSpec> Bound<M> bindTo(MeshRenderer<M> renderer, MeshSpec mesh) {
    return new Bound<>(renderer, renderer.specType().cast(mesh));
  }

  /** One kind of check. */
  private interface Check {
    Stream<MeshFinding> at(Bound<?> mesh);
  }

  /** A mesh and its renderer. */
  private record Bound<M extends MeshSpec>(MeshRenderer<M> renderer, M mesh) {
    Stream<HasMetadata> whileJoining(Stream<HasMetadata> objects) {
      return renderer.whileJoining(mesh, objects);
    }

    Stream<MeshFinding> lint(RenderContext context, Manifests manifests) {
      return renderer.lint(mesh, context, List.copyOf(manifests.objects()));
    }

    Stream<MeshFinding> preflight(RenderContext context, KubernetesClient client) {
      return renderer.preflight(mesh, context, client);
    }

    Stream<MeshFinding> beforePrepare(RenderContext context, KubernetesClient client) {
      return renderer.beforePrepare(mesh, context, client);
    }

    void prepare(KubernetesClient client) {
      renderer.prepare(mesh, client);
    }

    Stream<MeshFinding> afterCheck(RenderContext context, KubernetesClient client) {
      return renderer.afterCheck(mesh, context, client);
    }
  }
}
