package dev.slipway.strimzi;

import dev.slipway.core.internal.builder.CheckReturnValue;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.problem.InvalidPlanException;
import dev.slipway.kubernetes.internal.render.library.JsonTrees;
import dev.slipway.kubernetes.manifest.Manifests;
import dev.slipway.kubernetes.spi.ProviderSource;
import dev.slipway.strimzi.internal.deploying.Namespaces;
import dev.slipway.strimzi.internal.reading.ResourceReader;
import dev.slipway.strimzi.internal.reading.YamlDocuments;
import dev.slipway.strimzi.internal.reading.YamlFiles;
import dev.slipway.strimzi.internal.rendering.ResourceRenderer;
import dev.slipway.strimzi.internal.rendering.StrimziPlanner;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Converts between specifications and Strimzi's resources as files. No Kubernetes cluster is
 * needed.
 */
public final class StrimziResources {
  private StrimziResources() {}

  /**
   * Returns the resources of a cluster, for {@code kubectl apply} or GitOps. Unlike {@link
   * StrimziTarget#deploy}, a tool that prunes a {@code KafkaTopic} deletes the topic with it.
   *
   * @throws InvalidPlanException if Strimzi can't run the specification, or would ignore a part of
   *     it
   */
  @CheckReturnValue
  public static Manifests manifests(ClusterSpec spec, StrimziApi api) {
    ProviderSource providers = ProviderSource.create();
    ClusterPlan plan = StrimziPlanner.planNew(spec, api.version(), Optional.empty());
    List<HasMetadata> objects = new ArrayList<>();
    if (!spec.namespaces().existing()) {
      objects.add(Namespaces.render(spec));
    }
    new ResourceRenderer(spec, plan, api.version())
        .render(providers)
        .forEach(resource ->
            objects.add(JsonTrees.toResource(resource.json(), providers.serialization())));
    return Manifests.of(
        spec.name(),
        objects,
        List.of(
            "Cluster '" + spec.name() + "' for the Strimzi operator, rendered by Slipway.",
            "The deletion of a KafkaTopic deletes its topic with all records."),
        providers.serialization());
  }

  /**
   * Reads the only cluster in a YAML file, or in the YAML files in and below a folder. Files may
   * have several documents and lists. Other files, and objects that aren't Strimzi's, are skipped.
   * If they have topics or users, they are listed as omissions. For topics and users without a
   * {@code Kafka} resource, a default cluster is assumed.
   *
   * <p>{@code docs/strimzi-import.md} has the rules for kustomizations and folders, and the size
   * limits.
   *
   * @throws IllegalArgumentException with file and line, if a file isn't YAML or the resources
   *     describe no single cluster; with the command, if Kustomize or Helm has to render them
   * @throws UncheckedIOException if a file can't be read
   */
  @CheckReturnValue
  public static StrimziDescription read(Path fileOrFolder) {
    return read(List.of(fileOrFolder));
  }

  /** Reads the only cluster in several files and folders, like {@link #read(Path)}. */
  @CheckReturnValue
  public static StrimziDescription read(List<Path> paths) {
    return read(paths, Optional.empty());
  }

  /**
   * Reads one of several clusters in several files and folders, like {@link #read(Path)}.
   *
   * @param cluster the name of its {@code Kafka} resource
   */
  @CheckReturnValue
  public static StrimziDescription read(List<Path> paths, String cluster) {
    return read(paths, Optional.of(cluster));
  }

  private static StrimziDescription read(List<Path> paths, Optional<String> cluster) {
    return new StrimziDescription(
        ResourceReader.read(
            YamlFiles.read(paths),
            cluster,
            paths.stream().map(Path::toString).collect(Collectors.joining(", "))));
  }

  /**
   * Reads one of several clusters, like {@link #read(Path)}.
   *
   * @param cluster the name of its {@code Kafka} resource
   */
  @CheckReturnValue
  public static StrimziDescription read(Path fileOrFolder, String cluster) {
    return read(List.of(fileOrFolder), cluster);
  }

  /**
   * Reads the only cluster in a text, like {@link #read(Path)}.
   *
   * @throws IllegalArgumentException with the line, if the text isn't YAML or describes no single
   *     cluster
   */
  @CheckReturnValue
  public static StrimziDescription parse(String yaml) {
    return new StrimziDescription(
        ResourceReader.read(YamlDocuments.parse(yaml), Optional.empty(), ""));
  }
}
