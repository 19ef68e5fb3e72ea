package dev.slipway.node.internal.warm;

import dev.slipway.core.internal.layout.ClusterId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The files and requests with which a run has started a cluster. The server repeats them in another
 * folder and on other ports, so that it needs no planner. The run has checked that the numbers of
 * the ports occur only as ports.
 *
 * @param log the log of the cluster, directly in its folder
 * @param files the contents of the files before the first node started, by their relative paths.
 *     Folders have no content
 * @param lock the name of the file in the folder that the server locks while it has the cluster
 * @param summary the texts that a run gets with the cluster
 */
record Recipe(
    Path log,
    Map<Path, Optional<String>> files,
    List<List<String>> requests,
    String lock,
    List<Integer> ports,
    List<String> summary,
    long heapBytes) {
  private static final Path CLUSTER_ID = Path.of("cluster.id");

  /** Reads the files beside a log, except those that belong to the run. */
  static Map<Path, Optional<String>> readFiles(Path log) throws IOException {
    Path folder = log.resolveSibling("");
    Map<Path, Optional<String>> files = new TreeMap<>();
    try (Stream<Path> all = Files.walk(folder)) {
      for (Path file : all.filter(file -> !file.equals(log)).toList()) {
        Path name = folder.relativize(file);
        if (!name.toString().startsWith(".")) {
          files.put(
              name,
              Files.isDirectory(file)
                  ? Optional.empty()
                  : Optional.of(Files.readString(file, StandardCharsets.ISO_8859_1)));
        }
      }
    }
    return files;
  }

  Path folder() {
    return log.resolveSibling("");
  }

  /** Returns the recipe of another cluster, with a new folder beside this one's and a new id. */
  Recipe onPorts(List<Integer> others) {
    String name = String.valueOf(folder().getFileName());
    Map<String, String> replacements = new HashMap<>();
    replacements.put(
        name,
        name.substring(0, name.lastIndexOf('-') + 1)
            + HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextInt()));
    for (int i = 0; i < ports.size(); i++) {
      replacements.put(ports.get(i).toString(), others.get(i).toString());
    }
    Pattern replaced = Pattern.compile(Pattern.quote(name) + "|\\d+");
    UnaryOperator<String> change =
        text ->
            replaced
                .matcher(text)
                .replaceAll(found ->
                    Matcher.quoteReplacement(
                        replacements.getOrDefault(found.group(), found.group())));
    Map<Path, Optional<String>> changed = new TreeMap<>();
    files.forEach((file, content) -> changed.put(file, content.map(change)));
    changed.replace(CLUSTER_ID, Optional.of(ClusterId.random() + "\n"));
    return new Recipe(
        Path.of(change.apply(log.toString())),
        changed,
        requests.stream().map(fields -> fields.stream().map(change).toList()).toList(),
        lock,
        others,
        summary.stream().map(change).toList(),
        heapBytes);
  }

  /** Checks that nobody has deleted a folder. ZooKeeper deletes one of the files at its start. */
  boolean hasFolders() {
    return files.entrySet().stream()
        .filter(file -> file.getValue().isEmpty())
        .allMatch(file -> Files.isDirectory(folder().resolve(file.getKey())));
  }

  /** Creates the folder and its files. */
  void writeFiles() throws IOException {
    for (Map.Entry<Path, Optional<String>> file : files.entrySet()) {
      Path path = folder().resolve(file.getKey());
      if (file.getValue().isPresent()) {
        Files.writeString(path, file.getValue().get(), StandardCharsets.ISO_8859_1);
      } else {
        Files.createDirectory(path);
      }
    }
  }
}
