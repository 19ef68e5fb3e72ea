package dev.slipway.embedded.internal.bundle;

import dev.slipway.core.facts.BrokerProtocol;
import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.internal.version.ServerArtifacts;
import dev.slipway.core.problem.MissingProviderException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.lang.module.ModuleDescriptor.Version;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The description of a server artifact on the class path, with the list of its nested jars. */
record BundleDescriptor(
    String digest,
    String kafkaVersion,
    String zookeeperVersion,
    String mainClass,
    String folder,
    List<Entry> entries) {

  ServerVersions versions() {
    return new ServerVersions(digest, kafkaVersion, zookeeperVersion);
  }

  /** A nested file: a jar or the list of classes. */
  record Entry(String name, long size, long crc32) {}

  /**
   * Finds a server artifact on the class path of a class loader.
   *
   * @param version the wanted version of Kafka; if no artifact has it, the highest patch release of
   *     the same minor version is taken, else the highest version, so that the planner can report
   *     the available one
   */
  static BundleDescriptor find(ClassLoader loader, String version) throws IOException {
    Map<String, URL> found = new LinkedHashMap<>();
    Map<String, Set<String>> digests = new TreeMap<>();
    for (URL url : resources(loader)) {
      Properties properties = properties(url);
      String kafka = required(properties, "kafka.version", url);
      found.put(kafka, url);
      digests
          .computeIfAbsent(kafka, first -> new TreeSet<>())
          .add(required(properties, "digest", url));
    }
    if (found.isEmpty()) {
      throw new MissingProviderException(
          "the servers of an embedded cluster", "dev.slipway:slipway-kafka-server-3.9");
    }
    String chosen = chosen(version, found.keySet());
    if (digests.getOrDefault(chosen, Set.of()).size() > 1) {
      throw new IllegalStateException(
          "The class path has different server artifacts of Kafka "
              + chosen
              + ", among these:"
              + ShortList.lines("\n  - ", resources(loader), 10)
              + "\n  fix: keep only one server artifact of this version in the dependencies");
    }
    return read(Objects.requireNonNull(found.get(chosen)), loader);
  }

  /** Returns the versions of Kafka in all server artifacts of a class loader, oldest first. */
  static List<String> kafkaVersions(ClassLoader loader) throws IOException {
    Set<String> versions = new TreeSet<>(Comparator.comparing(Version::parse));
    for (URL url : resources(loader)) {
      versions.add(required(properties(url), "kafka.version", url));
    }
    return List.copyOf(versions);
  }

  private static List<URL> resources(ClassLoader loader) {
    return ServerArtifacts.DESCRIPTORS.stream().flatMap(loader::resources).toList();
  }

  static String chosen(String version, Set<String> there) {
    if (there.contains(version)) {
      return version;
    }
    Optional<BrokerProtocol> minor = BrokerProtocol.of(version);
    Comparator<String> order = Comparator.comparing(Version::parse);
    return there.stream()
        .filter(other -> minor.isPresent() && BrokerProtocol.of(other).equals(minor))
        .max(order)
        .orElseGet(() -> Collections.max(there, order));
  }

  static BundleDescriptor read(URL url, ClassLoader loader) throws IOException {
    Properties properties = properties(url);
    String index = required(properties, "index", url);
    try (InputStream in = loader.getResourceAsStream(index)) {
      if (in == null) {
        throw new IOException(url + " refers to a missing index: " + index);
      }
      BufferedReader lines = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8));
      return new BundleDescriptor(
          required(properties, "digest", url),
          required(properties, "kafka.version", url),
          properties.getProperty("zookeeper.version", "none"),
          required(properties, "main.class", url),
          required(properties, "folder", url),
          lines.lines().map(BundleDescriptor::entry).toList());
    }
  }

  /**
   * Reads a line of the index. The third field, the SHA-256, is not needed: the digest of the
   * bundle covers it.
   */
  private static Entry entry(String line) {
    String[] fields = line.split("\t", -1);
    return new Entry(
        fields[0], Long.parseLong(fields[1]), Long.parseLong(fields[3], QuickChecksum.HEXADECIMAL));
  }

  private static Properties properties(URL url) throws IOException {
    Properties properties = new Properties();
    try (Reader reader = new InputStreamReader(url.openStream(), StandardCharsets.UTF_8)) {
      properties.load(reader);
    }
    return properties;
  }

  private static String required(Properties properties, String key, URL url) throws IOException {
    String value = properties.getProperty(key);
    if (value == null) {
      throw new IOException(
          url + " has no property " + key + "; the server artifact is damaged, download it again");
    }
    return value;
  }
}
