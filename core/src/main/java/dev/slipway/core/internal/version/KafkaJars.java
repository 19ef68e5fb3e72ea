package dev.slipway.core.internal.version;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The jars in a folder of the user, whose names have the versions of Kafka.
 *
 * @param jars all jars of the folder, in the order of their names
 */
public record KafkaJars(Path folder, List<Path> jars) {
  private static final Pattern OF_KAFKA =
      Pattern.compile(
          "kafka(?:_2\\.1\\d|-(?:clients|metadata|raft|server|server-common|storage|group-coordinator))-(\\d{1,4}\\.\\d{1,4}\\.\\d{1,4})\\.jar");

  /** Finds Kafka in a folder with jars, a distribution, or a folder of several of these. */
  public static List<KafkaJars> search(Path folder) throws IOException {
    Optional<KafkaJars> single = withKafka(folder);
    if (single.isPresent()) {
      return List.of(single.get());
    }
    List<KafkaJars> found = new ArrayList<>();
    for (Path child : files(folder)) {
      withKafka(child).ifPresent(found::add);
    }
    return Collections.unmodifiableList(found);
  }

  private static Optional<KafkaJars> withKafka(Path folder) throws IOException {
    return Stream.of(in(folder), in(folder.resolve("libs")))
        .filter(jars -> !jars.versions().isEmpty())
        .findFirst();
  }

  /** Lists the jars directly in a folder; none if it is no folder. */
  public static KafkaJars in(Path folder) throws IOException {
    return new KafkaJars(
        folder, files(folder).stream().filter(file -> file.toString().endsWith(".jar")).toList());
  }

  private static List<Path> files(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(folder)) {
      return files.sorted().toList();
    }
  }

  /** Returns the versions of Kafka, each with the name of one of its jars. */
  public Map<String, String> versions() {
    Map<String, String> versions = new TreeMap<>();
    jars.stream()
        .map(jar -> OF_KAFKA.matcher(String.valueOf(jar.getFileName())))
        .filter(Matcher::matches)
        .forEach(name -> versions.put(name.group(1), name.group()));
    return versions;
  }
}
