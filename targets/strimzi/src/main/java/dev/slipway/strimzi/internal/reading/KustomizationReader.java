package dev.slipway.strimzi.internal.reading;

import com.fasterxml.jackson.databind.JsonNode;
import dev.slipway.core.internal.text.PrintableText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Reads each kustomization once, and remembers which of them another one includes. */
final class KustomizationReader {
  private static final List<String> KUSTOMIZATIONS =
      List.of("kustomization.yaml", "kustomization.yml", "Kustomization");
  private static final List<String> REFERENCES = List.of("resources", "bases", "components");

  /**
   * The keys of a kustomization that change none of Strimzi's resources, or that this class
   * applies.
   */
  private static final Set<String> PLAIN_KEYS =
      Set.of(
          "apiVersion",
          "kind",
          "metadata",
          "resources",
          "bases",
          "namespace",
          "configMapGenerator",
          "secretGenerator",
          "generatorOptions",
          "sortOptions");

  private final Map<Path, Kustomization> byFolder = new HashMap<>();
  private final Set<Path> open = new HashSet<>();
  private final Set<Path> included = new HashSet<>();

  static boolean isKustomization(Path file) {
    return KUSTOMIZATIONS.contains(String.valueOf(file.getFileName()));
  }

  static Optional<Path> fileIn(Path folder) {
    return KUSTOMIZATIONS.stream().map(folder::resolve).filter(Files::isRegularFile).findFirst();
  }

  boolean isIncluded(Kustomization kustomization) {
    return included.contains(kustomization.file());
  }

  Kustomization read(Path file) throws IOException {
    Path folder = SourceFile.identity(file.toAbsolutePath().resolveSibling(""));
    Kustomization known = byFolder.get(folder);
    if (known == null) {
      open.add(folder);
      known = resolve(file, YamlDocuments.document(file));
      open.remove(folder);
      byFolder.put(folder, known);
    }
    return known;
  }

  private Kustomization resolve(Path file, JsonNode keys) throws IOException {
    Map<Path, SourceFile> files = new TreeMap<>();
    Set<Path> others = new TreeSet<>();
    List<String> unread = new ArrayList<>();
    List<String> obstacles = new ArrayList<>();
    for (String entry :
        REFERENCES.stream()
            .flatMap(key -> keys.path(key).valueStream())
            .map(JsonNode::asText)
            .toList()) {
      if (!isLocal(entry)) {
        unread.add("remote entry '" + PrintableText.of(entry) + "'");
        continue;
      }
      Path path = file.resolveSibling(entry).normalize();
      Optional<Path> nested = fileIn(path);
      if (Files.isRegularFile(path)) {
        if (FileText.hasApiVersion(path)) {
          files.putIfAbsent(SourceFile.identity(path), new SourceFile(path, Optional.empty()));
        } else if (FileText.hasEntityKind(path)) {
          others.add(path);
        }
      } else if (nested.isEmpty()) {
        unread.add("missing entry '" + PrintableText.of(entry) + "'");
      } else if (!open.contains(SourceFile.identity(path))) {
        Kustomization part = read(nested.get());
        included.add(part.file());
        part.files().forEach((identity, source) -> files.merge(identity, source, SourceFile::or));
        others.addAll(part.others());
        part.unreadEntry().ifPresent(unread::add);
        part.obstacle().ifPresent(obstacles::add);
      }
    }
    if (keys.path("namespace").isTextual()) {
      files.replaceAll((identity, source) ->
          new SourceFile(source.path(), Optional.of(keys.path("namespace").asText())));
    }
    List<String> changes =
        keys.propertyStream()
            .filter(key -> !PLAIN_KEYS.contains(key.getKey()) && !key.getValue().isNull())
            .map(Map.Entry::getKey)
            .toList();
    if (!changes.isEmpty() && (!files.isEmpty() || (!unread.isEmpty() && hasPatches(file, keys)))) {
      obstacles.add(file + ": " + String.join(", ", changes));
    } else if (!files.isEmpty() && !unread.isEmpty()) {
      obstacles.add(file + ": " + unread.get(0));
    }
    return new Kustomization(
        file,
        keys.path("kind").asText().equals("Component"),
        files,
        others,
        unread.stream().findFirst(),
        obstacles.stream().findFirst());
  }

  private static boolean isLocal(String entry) {
    return !entry.matches("(?s).*[:?*<>|\"].*|github\\.com/.*");
  }

  /**
   * Checks whether a kustomization, a file beside it or one of its patches has Strimzi's resources.
   */
  private static boolean hasPatches(Path file, JsonNode keys) throws IOException {
    Stream<Path> patches =
        Stream.of("patches", "patchesStrategicMerge")
            .flatMap(key -> keys.path(key).valueStream())
            .map(patch -> patch.path("path").asText(patch.asText()))
            .filter(KustomizationReader::isLocal)
            .map(file::resolveSibling);
    try (Stream<Path> siblings = Files.list(file.toAbsolutePath().resolveSibling(""))) {
      for (Path candidate : Stream.concat(patches, siblings).toList()) {
        if (FileText.hasApiVersion(candidate)) {
          return true;
        }
      }
      return false;
    }
  }
}
