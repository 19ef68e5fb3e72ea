package dev.slipway.embedded.internal.bundle;

import dev.slipway.core.internal.text.Finding;
import dev.slipway.core.internal.version.Version;
import dev.slipway.embedded.internal.folder.IoErrorMessage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/**
 * The jars of one version of Kafka in a folder of the user.
 *
 * @param jars the jars that a node needs, in the order of their names
 */
record ServerFolder(String version, List<Path> jars) {
  private static final Pattern OF_KAFKA =
      Pattern.compile("kafka[-_].*-(\\d{1,4}\\.\\d{1,4}\\.\\d{1,4})\\.jar");
  private static final Version OLDEST = new Version(3, 3, 0);

  /**
   * The jars that come from a server artifact: the node host, its logger, and ZooKeeper with its
   * libraries.
   */
  static final Pattern OF_ARTIFACT =
      Pattern.compile(
          "(slipway-node-host|slf4j-|zookeeper-|netty-|metrics-core-4|commons-io-|audience-annotations-).*");

  /** The jars of a distribution that no node loads, and other loggers. */
  private static final Pattern UNUSED =
      Pattern.compile(
          "(connect-|kafka-streams|rocksdbjni|trogdor|jetty-|jersey-|hk2-|ant-|log4j-slf4j|log4j-1|reload4j|logback-).*|.*-(test|sources|javadoc)\\.jar");

  private static final List<String> REQUIRED =
      List.of(
          "kafka_2.",
          "kafka-clients-",
          "kafka-metadata-",
          "kafka-raft-",
          "kafka-server-common-",
          "kafka-storage-",
          "scala-library-",
          "metrics-core-2");
  private static final String FIX =
      "name the folder libs of a distribution of Apache Kafka, or one with org.apache.kafka:kafka_2.13 and all its dependencies";

  /**
   * Reads a folder with jars, a distribution, or a folder of several of these.
   *
   * @throws IllegalArgumentException if it has no servers, or servers that can't run
   */
  static List<ServerFolder> read(Path folder) {
    try {
      List<ServerFolder> found = new ArrayList<>();
      for (Path one :
          hasJars(folder) || !Files.isDirectory(folder) ? List.of(folder) : files(folder)) {
        if (hasJars(one)) {
          found.add(of(Files.isDirectory(one.resolve("libs")) ? one.resolve("libs") : one));
        }
      }
      if (found.isEmpty()) {
        throw invalid(
            folder,
            Files.isDirectory(folder) ? "no jars" : "no such folder",
            "the jars of Kafka's servers",
            FIX);
      }
      return found;
    } catch (IOException e) {
      throw new UncheckedIOException("servers in " + folder + ": " + IoErrorMessage.of(e), e);
    }
  }

  private static boolean hasJars(Path folder) throws IOException {
    return !jars(folder).isEmpty() || !jars(folder.resolve("libs")).isEmpty();
  }

  private static List<Path> jars(Path folder) throws IOException {
    return Files.isDirectory(folder)
        ? files(folder).stream().filter(file -> name(file).endsWith(".jar")).toList()
        : List.of();
  }

  private static List<Path> files(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.sorted().toList();
    }
  }

  static String name(Path file) {
    return String.valueOf(file.getFileName());
  }

  private static ServerFolder of(Path folder) throws IOException {
    List<Path> jars =
        jars(folder).stream()
            .filter(
                jar ->
                    !UNUSED.matcher(name(jar)).matches()
                        && !OF_ARTIFACT.matcher(name(jar)).matches())
            .toList();
    Set<String> versions = new TreeSet<>();
    jars.stream()
        .map(jar -> OF_KAFKA.matcher(name(jar)))
        .filter(Matcher::matches)
        .forEach(name -> versions.add(name.group(1)));
    if (versions.size() != 1) {
      throw versions.isEmpty()
          ? invalid(folder, "no jar such as kafka_2.13-4.0.2.jar", "the jars of Apache Kafka", FIX)
          : invalid(
              folder,
              "jars of Kafka " + String.join(" and ", versions),
              "one version",
              "delete the folder, and copy each version into a folder of its own");
    }
    String version = versions.iterator().next();
    if (Version.of(version).orElseThrow().compareTo(OLDEST) < 0) {
      throw invalid(folder, "Kafka " + version, "3.3 or later", "use a later version");
    }
    List<String> missing =
        REQUIRED.stream()
            .filter(prefix -> jars.stream().noneMatch(jar -> name(jar).startsWith(prefix)))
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

  /** Refuses a server that is compiled for a later Java than this one. */
  void requireJava() throws IOException {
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
    } catch (ZipException e) {
      throw invalid(
          server, "a damaged jar", "the jar of Kafka's server", "delete it, and copy it again");
    }
  }

  private static IllegalArgumentException invalid(
      Path place, String value, String expectation, String fix) {
    return new IllegalArgumentException(
        Finding.of("servers in " + place.toAbsolutePath(), value, expectation, fix).toString());
  }
}
