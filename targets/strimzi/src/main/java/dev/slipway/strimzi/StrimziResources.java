package dev.slipway.strimzi;

import dev.slipway.core.model.CheckReturnValue;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.problem.InvalidPlanException;
import dev.slipway.kubernetes.manifest.Manifests;
import dev.slipway.kubernetes.spi.ProviderSource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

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
    ClusterPlan plan = StrimziPlanner.plan(spec, api, Optional.empty(), Optional.empty());
    ProviderSource providers = ProviderSource.of(StrimziResources.class.getClassLoader());
    List<HasMetadata> objects = new ArrayList<>();
    if (!spec.namespaces().existing()) {
      objects.add(Namespaces.render(spec));
    }
    new ResourceRenderer(spec, plan, api)
        .render(providers)
        .forEach(
            resource ->
                objects.add(
                    providers
                        .serialization()
                        .convertValue(resource.json(), GenericKubernetesResource.class)));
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
   * have several documents and lists. Objects that aren't Strimzi's are skipped.
   *
   * @throws IllegalArgumentException with file and line, if a file isn't YAML or the resources
   *     describe no single cluster
   * @throws UncheckedIOException if a file can't be read
   */
  @CheckReturnValue
  public static StrimziDescription read(Path fileOrFolder) {
    return ResourceReader.read(YamlFiles.read(fileOrFolder), Optional.empty());
  }

  /**
   * Reads one of several clusters, like {@link #read(Path)}.
   *
   * @param cluster the name of its {@code Kafka} resource
   */
  @CheckReturnValue
  public static StrimziDescription read(Path fileOrFolder, String cluster) {
    return ResourceReader.read(YamlFiles.read(fileOrFolder), Optional.of(cluster));
  }

  /**
   * Reads the only cluster in a text, like {@link #read(Path)}.
   *
   * @throws IllegalArgumentException with the line, if the text isn't YAML or describes no single
   *     cluster
   */
  @CheckReturnValue
  public static StrimziDescription parse(String yaml) {
    return ResourceReader.read(YamlDocuments.parse("", yaml), Optional.empty());
  }
}
