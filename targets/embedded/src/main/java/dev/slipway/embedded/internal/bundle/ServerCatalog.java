package dev.slipway.embedded.internal.bundle;

import dev.slipway.core.internal.version.Version;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.embedded.internal.folder.IoErrorMessage;
import dev.slipway.embedded.internal.folder.UserTempFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The servers that a target can run: those of the server artifacts on the class path, and those in
 * folders of the user. A folder has priority over an artifact of the same version.
 */
public final class ServerCatalog {
  private final ClassLoader loader = ServerCatalog.class.getClassLoader();
  private final Map<String, ServerFolder> folders = new LinkedHashMap<>();

  private ServerCatalog() {}

  /**
   * Reads the names of the jars in folders.
   *
   * @throws IllegalArgumentException if a folder has no servers that can run
   */
  public static ServerCatalog of(List<Path> folders) {
    ServerCatalog catalog = new ServerCatalog();
    folders.forEach(folder ->
        ServerFolder.read(folder).forEach(one -> catalog.folders.putIfAbsent(one.version(), one)));
    return catalog;
  }

  /** Returns all versions of Kafka, oldest first. */
  public List<String> kafkaVersions() {
    return Stream.concat(ServerBundle.kafkaVersions(loader).stream(), folders.keySet().stream())
        .distinct()
        .sorted(Comparator.comparing(version -> Version.of(version).orElseThrow()))
        .toList();
  }

  private Optional<ServerFolder> folder(String version) {
    return folders.isEmpty()
        ? Optional.empty()
        : Optional.ofNullable(
            folders.get(BundleDescriptor.chosen(version, Set.copyOf(kafkaVersions()))));
  }

  /** Returns the versions of the servers that {@link #unpack} would use. */
  public ServerVersions versions(String version) {
    Optional<ServerFolder> folder = folder(version);
    if (folder.isEmpty()) {
      return ServerBundle.versions(loader, version);
    }
    try {
      return versions(folder.get(), artifact(folder.get()));
    } catch (IOException e) {
      throw unreadable(folder.get(), e);
    }
  }

  /** Returns the artifact with the other jars, if possible of the same major version. */
  private BundleDescriptor artifact(ServerFolder folder) throws IOException {
    return BundleDescriptor.find(
        loader, Version.isSinceFour(folder.version()) ? "4.0.0" : KafkaSpec.DEFAULT_VERSION);
  }

  private static ServerVersions versions(ServerFolder folder, BundleDescriptor artifact)
      throws IOException {
    StringBuilder jars = new StringBuilder(artifact.digest());
    for (Path jar : folder.jars()) {
      jars.append('\n').append(ServerFolder.name(jar)).append(' ').append(Files.size(jar));
    }
    return new ServerVersions(
        folder.version() + "-" + QuickChecksum.of(jars.toString()),
        folder.version(),
        Version.isSinceFour(folder.version()) ? "none" : artifact.zookeeperVersion());
  }

  /**
   * Copies the jars into the cache, unless they are there. Builds delete and fill their folders
   * again, which would end reused clusters and invalidate class-data archives.
   *
   * @param version the wanted version of Kafka; another one is used if it is missing
   */
  public ServerBundle unpack(String version, Optional<Path> cache) {
    Optional<ServerFolder> folder = folder(version);
    if (folder.isEmpty()) {
      return ServerBundle.unpack(loader, version, cache);
    }
    try {
      return unpack(folder.get(), artifact(folder.get()), cache);
    } catch (IOException e) {
      throw unreadable(folder.get(), e);
    }
  }

  private ServerBundle unpack(ServerFolder folder, BundleDescriptor artifact, Optional<Path> cache)
      throws IOException {
    folder.requireUsable();
    ServerVersions versions = versions(folder, artifact);
    Map<String, BundleDescriptor.Entry> entries = new TreeMap<>();
    Map<String, Path> files = new HashMap<>();
    for (BundleDescriptor.Entry entry : artifact.entries()) {
      if (!entry.name().endsWith(".jar")
          || ServerFolder.OF_ARTIFACT.matcher(entry.name()).matches()) {
        entries.put(entry.name(), entry);
      }
    }
    for (Path jar : folder.jars()) {
      String name = ServerFolder.name(jar);
      entries.put(name, new BundleDescriptor.Entry(name, Files.size(jar), QuickChecksum.of(jar)));
      files.put(artifact.folder() + "/" + name, jar);
    }
    return ServerBundle.unpack(
        resource ->
            files.containsKey(resource)
                ? Files.newInputStream(files.get(resource))
                : loader.getResourceAsStream(resource),
        new BundleDescriptor(
            versions.digest(),
            versions.kafka(),
            versions.zookeeper(),
            artifact.mainClass(),
            artifact.folder(),
            List.copyOf(entries.values())),
        cache,
        UserTempFolder.ofThisUser());
  }

  private static UncheckedIOException unreadable(ServerFolder folder, IOException e) {
    return new UncheckedIOException(
        "the jars of Kafka " + folder.version() + " can't be read: " + IoErrorMessage.of(e), e);
  }
}
