package dev.slipway.embedded.internal.bundle;

import dev.slipway.core.internal.text.Finding;
import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.internal.version.KafkaJars;
import dev.slipway.core.internal.version.Version;
import dev.slipway.embedded.internal.folder.IoErrorMessage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/**
 * The jars of one version of Kafka in a folder of the user.
 *
 * @param jars the jars that a node needs, in the order of their names
 */
record ServerFolder(String version, List<Path> jars) {
  private static final Version MIN_VERSION = new Version(3, 3, 0);

  /**
   * The jars that come from a server artifact: the node host, its logger, ASM, and ZooKeeper with
   * its libraries.
   */
  static final Pattern OF_ARTIFACT =
      Pattern.compile(
          "(slipway-node-host|asm-\\d|asm-commons-|slf4j-|zookeeper-|netty-|metrics-core-4|commons-io-|audience-annotations-).*");

  /** The jars of a distribution that no node loads, and other loggers. */
  private static final Pattern UNUSED =
      Pattern.compile(
          "(connect-|kafka-streams|rocksdbjni|trogdor|jetty-|jersey-|hk2-|ant-|log4j-slf4j|log4j-1|reload4j|logback-).*|.*-(test|sources|javadoc)\\.jar");

  /** The jars without which no node starts, each with the first version that has it. */
  private static final Map<String, Version> REQUIRED =
      Map.of(
          "kafka_2.1",
          MIN_VERSION,
          "kafka-clients-",
          MIN_VERSION,
          "kafka-metadata-",
          MIN_VERSION,
          "kafka-raft-",
          MIN_VERSION,
          "kafka-server-common-",
          MIN_VERSION,
          "kafka-storage-",
          MIN_VERSION,
          "scala-library-",
          MIN_VERSION,
          "metrics-core-2.",
          MIN_VERSION,
          "kafka-group-coordinator-",
          new Version(3, 4, 0),
          "kafka-server-",
          new Version(3, 7, 0));

  private static final String FIX =
      "name the folder libs of a distribution of Apache Kafka, or a folder with org.apache.kafka:kafka_2.13 and all its dependencies";

  /**
   * Reads a folder with jars, a distribution, or a folder of several of these.
   *
   * @throws IllegalArgumentException if it has no servers, or servers that can't run
   */
  static List<ServerFolder> read(Path folder) {
    try {
      if (!Files.isDirectory(folder)) {
        throw Files.exists(folder)
            ? invalid(folder, "a file", "a folder", "unpack a distribution, and name its folder")
            : invalid(folder, "no such folder", "the jars of Kafka's servers", FIX);
      }
      List<ServerFolder> found = KafkaJars.search(folder).stream().map(ServerFolder::of).toList();
      if (found.isEmpty()) {
        List<String> others =
            KafkaJars.in(folder).jars().stream()
                .map(ServerFolder::name)
                .sorted(Comparator.comparing(name -> !name.startsWith("kafka")))
                .toList();
        throw invalid(
            folder,
            others.isEmpty() ? "no jars of Kafka" : ShortList.of(others, 3),
            "jars of Apache Kafka, such as kafka_2.13-4.0.2.jar",
            FIX);
      }
      return found;
    } catch (IOException e) {
      throw new UncheckedIOException(
          "The Kafka jars in " + folder + " can't be read: " + IoErrorMessage.of(e), e);
    }
  }

  static String name(Path file) {
    return String.valueOf(file.getFileName());
  }

  private static ServerFolder of(KafkaJars found) {
    Path folder = found.folder();
    List<Path> jars =
        found.jars().stream()
            .filter(jar ->
                !UNUSED.matcher(name(jar)).matches() && !OF_ARTIFACT.matcher(name(jar)).matches())
            .toList();
    Map<String, String> versions = found.versions();
    List<String> servers =
        jars.stream().map(ServerFolder::name).filter(name -> name.startsWith("kafka_2.")).toList();
    if (versions.size() > 1 || servers.size() > 1) {
      throw invalid(
          folder,
          String.join(" and ", versions.size() > 1 ? versions.values() : servers),
          "one version of Kafka and of Scala",
          "give each version a folder of its own");
    }
    String version = versions.keySet().iterator().next();
    Version parsed = Version.of(version).orElseThrow();
    if (parsed.compareTo(MIN_VERSION) < 0) {
      throw invalid(folder, "Kafka " + version, "3.3 or later", "use a later version");
    }
    List<String> missing =
        REQUIRED.entrySet().stream()
            .filter(jar -> parsed.compareTo(jar.getValue()) >= 0)
            .map(Map.Entry::getKey)
            .filter(prefix ->
                jars.stream().noneMatch(jar -> name(jar).matches(Pattern.quote(prefix) + "\\d.*")))
            .sorted()
            .map(prefix -> prefix + "*.jar")
            .toList();
    if (!missing.isEmpty()) {
      throw invalid(
          folder,
          "Kafka " + version + " without " + String.join(", ", missing),
          "all jars of the server",
          FIX);
    }
    return new ServerFolder(version, jars);
  }

  /** Refuses a damaged jar, and a server that is compiled for a later Java than this one. */
  void requireUsable() throws IOException {
    for (Path jar : jars) {
      try {
        new ZipFile(jar.toFile()).close();
      } catch (ZipException e) {
        throw invalid(jar, "a damaged jar", "a complete jar", "copy or download the jar again");
      }
    }
    Path server =
        jars.stream().filter(jar -> name(jar).startsWith("kafka_2.")).findFirst().orElseThrow();
    try (ZipFile jar = new ZipFile(server.toFile())) {
      ZipEntry main = jar.getEntry("kafka/Kafka.class");
      if (main == null) {
        throw invalid(server, "no class kafka.Kafka", "the jar of Kafka's server", FIX);
      }
      // The version of a class file is that of Java plus 44.
      int java = jar.getInputStream(main).readNBytes(8)[7] - 44;
      if (java > Runtime.version().feature()) {
        throw invalid(
            server,
            "Java " + Runtime.version().feature() + " runs",
            "Java " + java + " or later for Kafka " + version,
            "run the tests with a later JDK");
      }
    }
  }

  private static IllegalArgumentException invalid(
      Path place, String value, String expectation, String fix) {
    return new IllegalArgumentException(
        Finding.of("servers in " + place.toAbsolutePath(), value, expectation, fix).toString());
  }
}
