package dev.slipway.kubernetes.spi;

import dev.slipway.core.facts.ServedKind;
import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.loading.ContextLoader;
import dev.slipway.core.internal.loading.ProviderSearch;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.ExposureSpec;
import dev.slipway.core.model.MeshSpec;
import dev.slipway.core.model.SpecKind;
import dev.slipway.core.problem.MissingProviderException;
import dev.slipway.kubernetes.internal.render.library.Fabric8Versions;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The renderers that a class loader provides.
 *
 * <p>Immutable and safe for use by several threads. Creating an instance searches the class path,
 * so create it once.
 */
public final class ProviderSource {
  private static final String OWN_PACKAGES = "dev.slipway.";

  private final Map<Class<?>, ExposureRenderer<?>> exposures = new LinkedHashMap<>();
  private final Map<Class<?>, MeshRenderer<?>> meshes = new LinkedHashMap<>();
  private final List<MonitoringRenderer> monitoring;
  private final SpecJson json;
  private final KubernetesSerialization serialization =
      ContextLoader.seeing(KubernetesSerialization.class, KubernetesSerialization::new);

  private ProviderSource(Search search, SpecJson json) {
    for (SpecKind kind : search.of(SpecKind.class).all()) {
      kind.exposureRenderer().ifPresent(renderer -> add(exposures, renderer(kind, renderer)));
    }
    for (ExposureRenderer<?> found : search.of(ExposureRenderer.class).all()) {
      add(exposures, found);
    }
    for (MeshRenderer<?> found : search.of(MeshRenderer.class).all()) {
      add(meshes, found);
    }
    this.monitoring = search.of(MonitoringRenderer.class).all();
    if (monitoring.size() > 1) {
      throw new IllegalStateException(
          "Both %s and %s render the monitoring.\n  fix: remove one of the two from the class path"
              .formatted(
                  monitoring.get(0).getClass().getName(), monitoring.get(1).getClass().getName()));
    }
    this.json = json;
  }

  /**
   * Finds the renderers and the JSON kinds that the class loader of Slipway provides, and those of
   * this thread's context class loader if it has the same copy of Slipway.
   *
   * @throws IllegalStateException if there are two providers for one class or one kind
   */
  public static ProviderSource create() {
    Fabric8Versions.require();
    return ContextLoader.seeing(
        ProviderSource.class, () -> new ProviderSource(ProviderSearch::of, SpecJson.create()));
  }

  /**
   * Finds the renderers and the JSON kinds that this class loader provides. If the class loader has
   * another copy of Slipway, or none, Slipway's own class loader is used.
   *
   * @throws IllegalStateException if there are two providers for one class or one kind
   */
  public static ProviderSource of(ClassLoader loader) {
    Fabric8Versions.require();
    Search inLoader =
        new Search() {
          @Override
          public <S> ProviderSearch<S> of(Class<S> contract) {
            return ProviderSearch.in(loader, contract);
          }
        };
    return new ProviderSource(inLoader, SpecJson.of(loader));
  }

  /** Returns the JSON format for specifications, with the kinds of the same class loader. */
  public SpecJson json() {
    return json;
  }

  /**
   * Returns the serialization that copies and writes objects. It is created once, since it caches
   * every class that it has processed.
   */
  public KubernetesSerialization serialization() {
    return serialization;
  }

  /**
   * Returns the renderer of an exposure.
   *
   * @throws MissingProviderException if there is none; it names the artifact to add
   */
  public ExposureRenderer<?> of(ExposureSpec exposure) {
    return find(exposures, exposure, "a renderer of the exposure '" + exposure.kind() + "'");
  }

  /**
   * Returns the renderer of a mesh.
   *
   * @throws MissingProviderException if there is none; it names the artifact to add
   */
  public MeshRenderer<?> of(MeshSpec mesh) {
    return find(meshes, mesh, "a renderer of the mesh '" + mesh.kind() + "'");
  }

  /**
   * Returns the renderer of monitoring.
   *
   * @throws MissingProviderException if there is none; it names the artifact to add
   */
  public MonitoringRenderer monitoring() {
    return monitoring.stream()
        .findFirst()
        .orElseThrow(() ->
            new MissingProviderException(
                "a renderer of " + Option.MONITORING, "dev.slipway:slipway-monitoring"));
  }

  /** Returns the additional {@linkplain Contributor#kinds() kinds} of objects for monitoring. */
  public Stream<ServedKind> monitoringKinds() {
    return monitoring.stream().flatMap(Contributor::kinds);
  }

  /** Returns the additional {@linkplain Contributor#kinds() kinds} of objects of all meshes. */
  public Stream<ServedKind> meshKinds() {
    return meshes.values().stream().flatMap(Contributor::kinds);
  }

  /** Returns the additional {@linkplain Contributor#kinds() kinds} of objects of all exposures. */
  public Stream<ServedKind> exposureKinds() {
    return exposures.values().stream().flatMap(Contributor::kinds);
  }

  /**
   * Returns the {@linkplain ExposureRenderer#words() expressions} that create exposures, each with
   * a representative value.
   */
  public Map<String, ExposureSpec> exposureWords() {
    Map<String, ExposureSpec> words = new LinkedHashMap<>();
    exposures.values().forEach(renderer -> words.putAll(renderer.words()));
    return Collections.unmodifiableMap(words);
  }

  private static ExposureRenderer<?> renderer(SpecKind kind, Object provided) {
    if (provided instanceof ExposureRenderer<?> renderer && renderer.specType() == kind.type()) {
      return renderer;
    }
    throw new IllegalStateException(
        "exposureRenderer() of %s: %s (expected: an ExposureRenderer of %s)"
            .formatted(
                kind.getClass().getName(), provided.getClass().getName(), kind.type().getName()));
  }

  private static <R extends Contributor<?>> void add(Map<Class<?>, R> renderers, R found) {
    Class<?> type = found.specType();
    R other = renderers.putIfAbsent(type, found);
    if (other != null) {
      throw new IllegalStateException(
          "%s has two renderers, %s and %s.\n  fix: remove one of the two from the class path"
              .formatted(type.getName(), other.getClass().getName(), found.getClass().getName()));
    }
  }

  private static <R> R find(Map<Class<?>, R> renderers, Object spec, String feature) {
    R exact = renderers.get(spec.getClass());
    if (exact != null) {
      return exact;
    }
    // The value may be of a hidden subclass of the class that its renderer returns.
    return renderers.entrySet().stream()
        .filter(entry -> entry.getKey().isInstance(spec))
        .map(Map.Entry::getValue)
        .findFirst()
        .orElseThrow(() -> new MissingProviderException(feature, artifact(spec.getClass())));
  }

  /**
   * Returns the name of the missing artifact. Slipway's artifacts are named after their packages;
   * for any other artifact, only the class is known.
   */
  private static String artifact(Class<?> type) {
    String name = type.getPackageName();
    return name.startsWith(OWN_PACKAGES)
        ? "dev.slipway:slipway-" + name.substring(OWN_PACKAGES.length()).replace('.', '-')
        : "that renders " + type.getName() + " for Kubernetes";
  }

  /** Finds the providers of a service interface. */
  private interface Search {
    <S> ProviderSearch<S> of(Class<S> contract);
  }
}
