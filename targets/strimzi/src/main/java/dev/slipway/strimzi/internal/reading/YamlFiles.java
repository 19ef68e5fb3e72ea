package dev.slipway.strimzi.internal.reading;

import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.internal.text.UserText;
import dev.slipway.kubernetes.internal.render.template.ResourceField;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads Strimzi's resources from files, and from the files in and below folders. A folder whose
 * files a tool has to render is refused. An instance is for one run.
 */
public final class YamlFiles {

  private static final Pattern YAML = Pattern.compile("(?is).*\\.(ya?ml|json)");

  /** The names of Git's folder, and of documentation, whose resources are examples. */
  private static final Pattern IGNORED = Pattern.compile("(?is)\\.git|.*\\.(mdx?|adoc|rst|html)");

  private final KustomizationReader reader = new KustomizationReader();

  /** The kustomizations that aren't below another one with resources, by their files. */
  private final Map<Path, Kustomization> kustomizations = new TreeMap<>();

  /** The files of the kustomizations that the caller has passed. */
  private final Set<Path> named = new HashSet<>();

  // These have the identities of files and folders as keys.
  private final Map<Path, Path> plainFiles = new TreeMap<>();
  private final Map<Path, ResourceField> unread = new TreeMap<>();
  private final Set<Path> unreadFolders = new HashSet<>();

  private YamlFiles() {}

  public static List<ResourceField> read(List<Path> paths) {
    YamlFiles found = new YamlFiles();
    try {
      for (Path path : paths) {
        found.add(path.normalize().toString().isEmpty() ? path : path.normalize());
      }
      return found.resources();
    } catch (IOException | UncheckedIOException e) {
      throw new UncheckedIOException(
          "The Strimzi resources in "
              + paths.stream()
                  .map(Path::toAbsolutePath)
                  .map(Path::toString)
                  .collect(Collectors.joining(", "))
              + " can't be read: "
              + e,
          e instanceof UncheckedIOException unchecked ? unchecked.getCause() : (IOException) e);
    }
  }

  private List<ResourceField> resources() throws IOException {
    List<Kustomization> roots =
        kustomizations.values().stream()
            .filter(one -> !reader.isIncluded(one) && (!one.isComponent() || isNamed(one)))
            .toList();
    Map<Path, SourceFile> files = new HashMap<>();
    roots.forEach(root ->
        root.files().forEach((identity, file) -> files.merge(identity, file, SourceFile::or)));
    plainFiles.keySet().removeAll(files.keySet());
    plainFiles.forEach(
        (identity, file) -> files.put(identity, new SourceFile(file, Optional.empty())));

    RenderingChecks checks =
        new RenderingChecks(
            roots.stream().filter(Kustomization::hasResources).toList(),
            List.copyOf(plainFiles.values()));
    checks.requireOneEnvironment(this::isNamed);
    checks.requirePlainOverlays();
    for (Kustomization root : roots) {
      for (Path other : root.others()) {
        omitIfItHasEntities(other);
      }
      if (root.unreadEntry().isPresent()) {
        if (files.isEmpty()) {
          throw checks.notRendered(root, root.file() + ": " + root.unreadEntry().get());
        }
        omit(root.file(), "it has a " + root.unreadEntry().get() + ", which isn't read");
      }
    }

    List<ResourceField> resources = new ArrayList<>();
    YamlNodes nodes = new YamlNodes();
    for (SourceFile file :
        files.values().stream().sorted(Comparator.comparing(SourceFile::path)).toList()) {
      CharSequence text = UserText.read(file.path());
      checks.requireNoTemplate(file.path(), text);
      resources.addAll(YamlDocuments.parse(file.path().toString(), text, file.namespace(), nodes));
    }
    unread.keySet().removeAll(files.keySet());
    resources.addAll(unread.values());
    return resources;
  }

  private boolean isNamed(Kustomization kustomization) {
    return named.contains(kustomization.file());
  }

  private void add(Path path) throws IOException {
    Optional<Path> kustomization =
        KustomizationReader.isKustomization(path)
            ? Optional.of(path)
            : KustomizationReader.fileIn(path);
    if (kustomization.isPresent()) {
      named.add(addKustomization(kustomization.get()).file());
    }
    if (Files.isDirectory(path)) {
      addFolder(path);
    } else if (kustomization.isEmpty()) {
      plainFiles.putIfAbsent(SourceFile.identity(path), path);
    }
  }

  private Kustomization addKustomization(Path file) throws IOException {
    Kustomization kustomization = reader.read(file);
    kustomizations.put(kustomization.file(), kustomization);
    return kustomization;
  }

  /** Adds a folder. Below a kustomization, only the files count that an overlay includes. */
  private void addFolder(Path folder) throws IOException {
    Optional<Path> file = KustomizationReader.fileIn(folder);
    if (file.isPresent()) {
      Kustomization kustomization = addKustomization(file.get());
      if (kustomization.hasResources() || kustomization.isComponent()) {
        omitFolder(
            folder, "no kustomization lists it, or only one that the overlay doesn't include");
        return;
      }
    }
    for (Path entry : entries(folder)) {
      if (!Files.isDirectory(entry)) {
        if (hasResources(entry)) {
          plainFiles.putIfAbsent(SourceFile.identity(entry), entry);
        } else {
          omitIfItHasEntities(entry);
        }
      } else if (Files.isSymbolicLink(entry) || name(entry).startsWith(".")) {
        omitFolder(
            entry,
            "the linked or hidden folder "
                + PrintableText.of(name(entry))
                + " isn't read; pass it as a further path");
      } else {
        addFolder(entry);
      }
    }
  }

  /**
   * Lists the files in and below a folder as omissions, unless they are read for another reason.
   */
  private void omitFolder(Path folder, String reason) throws IOException {
    if (!Files.isReadable(folder) || !unreadFolders.add(SourceFile.identity(folder))) {
      return;
    }
    for (Path entry : entries(folder)) {
      if (Files.isDirectory(entry)) {
        omitFolder(entry, reason);
      } else if (Files.isReadable(entry) && hasResources(entry)) {
        omit(entry, reason);
      } else {
        omitIfItHasEntities(entry);
      }
    }
  }

  private void omitIfItHasEntities(Path file) throws IOException {
    if (Files.isReadable(file) && FileText.hasEntityKind(file) && !hasOnlyReferences(file)) {
      omit(file, UnreadFile.NOT_PLAIN);
    }
  }

  /**
   * Checks whether a file is YAML without a topic or a user, such as their custom resource
   * definition.
   */
  private static boolean hasOnlyReferences(Path file) throws IOException {
    try {
      return YAML.matcher(name(file)).matches()
          && YamlDocuments.parse("", UserText.read(file), Optional.empty(), new YamlNodes())
              .isEmpty();
    } catch (IllegalArgumentException noYaml) {
      return false;
    }
  }

  private void omit(Path file, String reason) throws IOException {
    unread.putIfAbsent(SourceFile.identity(file), UnreadFile.of(file, file.toString(), reason));
  }

  private static boolean hasResources(Path file) throws IOException {
    return YAML.matcher(name(file)).matches()
        && !KustomizationReader.isKustomization(file)
        && FileText.hasApiVersion(file);
  }

  private static List<Path> entries(Path folder) throws IOException {
    try (Stream<Path> entries = Files.list(folder)) {
      return entries.filter(entry -> !IGNORED.matcher(name(entry)).matches()).sorted().toList();
    }
  }

  private static String name(Path path) {
    return String.valueOf(path.getFileName());
  }
}
