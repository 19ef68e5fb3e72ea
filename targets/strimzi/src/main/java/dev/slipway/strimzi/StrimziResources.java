package dev.slipway.strimzi;

import dev.slipway.core.internal.builder.CheckReturnValue;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.problem.InvalidPlanException;
import dev.slipway.kubernetes.internal.library.JsonTrees;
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
   * <p>A kustomization is read if it lists local files, and changes nothing but their namespace.
   * Files below its folder that it doesn't include are omissions. Any other kustomization with
   * Strimzi's resources is refused, and so is a Helm chart. The message has the command that
   * renders the whole overlay or chart, and names the sources beside it. Several overlays of one
   * base are refused if they have different files; pass the folder of one overlay.
   *
   * <p>The resources of a linked or hidden subfolder are omissions; pass the subfolder as a further
   * path. A topic or user outside the operator's {@code watchedNamespace} is an omission. So is a
   * file with topics or users in another form: a {@code .j2} or Terraform file, the values of a
   * chart, an OpenShift {@code Template}, or another API group. Markdown and other documentation
   * are ignored.
   *
   * <p>The first {@code internal} listener becomes CLIENT, and node pools of one role are merged.
   * The specification is secured only if the cluster has authentication or authorization.
   * Annotations of the operator that Slipway ignores, such as {@code strimzi.io/managed: "false"},
   * are omissions. A resource with such an annotation is still read.
   *
   * <p>A node has one volume: the largest persistent one of its role, if there is any. A setting
   * that {@code validate} refuses is left out, and a refused number of replicas or of in-sync
   * replicas is lowered. Each such change is an omission. So is each other error of {@code
   * validate}, such as a load balancer without credentials, which you must correct yourself.
   *
   * <p>A file has at most 32 MiB, and a value or comment at most 4,194,304 characters. A resource
   * has at most 100,000 values in 100 levels. All resources together have at most 600,000 values,
   * 12,000,000 characters and 60,000 omissions. The status and the unused metadata of topics and
   * users don't count, so an export of 25,000 topics is read with a heap of 256 MiB.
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
