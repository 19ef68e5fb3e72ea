package dev.slipway.kubernetes.manifest;

import dev.slipway.core.internal.builder.CheckReturnValue;
import dev.slipway.kubernetes.internal.render.library.JsonTrees;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The objects of one cluster, in an order in which they can be applied.
 *
 * <p>The same plan, server version and patches give the same objects and the same text, byte by
 * byte. The text can be applied by {@code kubectl apply --server-side} or kept for GitOps. Its
 * header lists what a deployment does beyond applying the objects. Applying them needs permission
 * to create each kind of object, and no permission on cluster-scoped objects if the namespaces
 * {@linkplain dev.slipway.core.model.NamespacesSpec#existing exist already}.
 *
 * <p>The text contains all values of the specification: passwords in settings appear in it, in a
 * Secret.
 *
 * <p>Immutable: {@link #objects()} returns copies.
 */
public final class Manifests {
  /** The name of the file into which {@link #writeTo} writes the header. */
  private static final String HEADER_FILE = "README.txt";

  // Ordered by dependency: namespaces come first, and pods come after all objects that they refer
  // to.
  private static final List<String> FIRST_TO_LAST =
      List.of(
          "Namespace",
          "ServiceAccount",
          "Secret",
          "ConfigMap",
          "Service",
          "PodDisruptionBudget",
          "(any other kind)",
          "StatefulSet");
  private static final Pattern LINE_ENDS = Pattern.compile("[\\u0085\\u2028\\u2029]");
  private static final int OTHER = FIRST_TO_LAST.indexOf("(any other kind)");

  private final String cluster;
  private final List<HasMetadata> objects;
  private final List<String> header;
  private final List<String> explanation;
  private final KubernetesSerialization serialization;

  private Manifests(
      String cluster,
      List<HasMetadata> objects,
      List<String> header,
      List<String> explanation,
      KubernetesSerialization serialization) {
    this.cluster = cluster;
    this.objects = objects;
    this.header = header;
    this.explanation = explanation;
    this.serialization = serialization;
  }

  /**
   * Creates manifests from objects, each with another kind or name.
   *
   * @param cluster the cluster's name
   * @param objects the objects, in any order
   * @param header notes for readers of the text, line by line
   * @param serialization copies the objects and writes them
   * @throws IllegalArgumentException if two objects have the same kind, namespace and name
   */
  public static Manifests of(
      String cluster,
      List<HasMetadata> objects,
      List<String> header,
      KubernetesSerialization serialization) {
    objects.stream()
        .collect(Collectors.groupingBy(Manifests::fileName, Collectors.counting()))
        .forEach((name, count) -> {
          if (count > 1) {
            throw new IllegalArgumentException(
                "The object "
                    + name
                    + " is rendered "
                    + count
                    + " times. Give each object its own name.");
          }
        });
    return new Manifests(
        cluster,
        objects.stream()
            .map(serialization::clone)
            .sorted(Comparator.comparingInt(Manifests::rank).thenComparing(Manifests::fileName))
            .toList(),
        List.copyOf(header),
        List.of(),
        serialization);
  }

  /**
   * Returns a copy with an explanation of the contributions to its objects.
   *
   * @param lines the lines that {@link #explain} returns
   */
  @CheckReturnValue
  public Manifests explained(List<String> lines) {
    return new Manifests(cluster, objects, header, List.copyOf(lines), serialization);
  }

  /** Returns the cluster's name. */
  public String cluster() {
    return cluster;
  }

  /** Returns copies of the objects, in the order in which they can be applied. */
  public List<HasMetadata> objects() {
    return objects.stream().map(serialization::clone).toList();
  }

  /** Returns copies of the objects of one class. */
  public <T extends HasMetadata> Stream<T> objects(Class<T> type) {
    return objects.stream().filter(type::isInstance).map(type::cast).map(serialization::clone);
  }

  /** Returns the lines of the header, without comment characters. */
  public List<String> header() {
    return header;
  }

  /**
   * Returns the additions of exposures, monitoring and the mesh to Slipway's own objects, by object
   * and by kind of pod. {@linkplain Patches Patches} and the user's own labels and annotations of
   * pods are not included. The text contains no secrets. It is empty if there are no additions.
   */
  public String explain() {
    return String.join("\n", explanation);
  }

  /** Returns the header as a comment, then every object as a YAML document. */
  public String toYaml() {
    StringBuilder text = new StringBuilder(64 * 1024);
    header.forEach(line -> text.append(line.isEmpty() ? "#" : "# ").append(line).append('\n'));
    objects.forEach(object -> text.append(yaml(object)));
    return text.toString();
  }

  /**
   * Writes each object to its own file, named by kind, namespace and name, and the header to
   * {@value #HEADER_FILE}. The file names sort in the order in which objects can be applied, which
   * {@code kubectl apply -f <folder>} uses. The folder is created if it does not exist. Other files
   * in it are kept, so write to an empty folder if objects may have been removed.
   *
   * @throws UncheckedIOException if a file can't be written
   */
  public void writeTo(Path folder) {
    try {
      Files.createDirectories(folder);
      write(folder.resolve(HEADER_FILE), String.join("\n", header) + "\n");
      for (HasMetadata object : objects) {
        write(folder.resolve(fileName(object)), yaml(object));
      }
    } catch (IOException e) {
      throw new UncheckedIOException("can't write manifests to " + folder, e);
    }
  }

  /**
   * Returns one document. Parsers of YAML 1.1, such as that of kubectl, treat some characters as
   * line ends that the serialization does not escape. An object with such characters is written as
   * JSON, which is valid YAML and can escape them.
   */
  private String yaml(HasMetadata object) {
    String yaml = serialization.asYaml(object);
    if (!LINE_ENDS.matcher(yaml).find()) {
      return yaml;
    }
    String json = JsonTrees.of(object, serialization).toPrettyString().replace("\r\n", "\n");
    return "---\n"
        + LINE_ENDS
            .matcher(json)
            .replaceAll(end -> String.format(Locale.ROOT, "\\\\u%04x", (int) end.group().charAt(0)))
        + "\n";
  }

  private static void write(Path file, String text) throws IOException {
    Files.writeString(file, text, StandardCharsets.UTF_8);
  }

  private static int rank(HasMetadata object) {
    int rank = FIRST_TO_LAST.indexOf(object.getKind());
    return rank < 0 ? OTHER : rank;
  }

  /**
   * Returns a unique file name: neither kinds nor namespaces contain a dot, so two objects never
   * share a name.
   */
  private static String fileName(HasMetadata object) {
    String namespace = object.getMetadata().getNamespace();
    return rank(object)
        + "-"
        + object.getKind().toLowerCase(Locale.ROOT)
        + "."
        + (namespace == null ? "" : namespace + ".")
        + object.getMetadata().getName()
        + ".yaml";
  }

  /** Returns a summary in one line; {@link #toYaml()} returns all objects. */
  @Override
  public String toString() {
    return "Manifests{" + cluster + ": " + objects.size() + " objects}";
  }
}
