package dev.slipway.embedded.internal.bundle;

import dev.slipway.core.internal.configuration.UserFolder;
import dev.slipway.core.internal.log.Loggers;
import dev.slipway.embedded.internal.folder.DiskSpace;
import dev.slipway.embedded.internal.folder.IoErrorMessage;
import dev.slipway.embedded.internal.folder.UserTempFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;

/**
 * The unpacked server jars of a child JVM. They are unpacked once per machine, into a folder named
 * by their digest, and stay there for later runs.
 *
 * @param versions the versions of the servers
 * @param classPath the jars, always in the same order, as class-data sharing requires
 * @param classList the list of classes that the servers load, for their class-data archive
 */
public record ServerBundle(
    ServerVersions versions, String mainClass, List<Path> classPath, Path classList) {

  private static final String CLASS_LIST = "classes.lst";

  private static final Logger LOG = Loggers.of(ServerBundle.class);

  /**
   * Returns the default folder of bundles, which is in the user's cache folder; empty if there is
   * none.
   */
  public static Optional<Path> defaultCache() {
    return defaultCache(System.getenv(), System.getProperty("user.home", ""));
  }

  /** Returns the default folder for an environment, or nothing if the user has no home. */
  static Optional<Path> defaultCache(Map<String, String> environment, String home) {
    return UserFolder.of(environment, home, "XDG_CACHE_HOME", ".cache")
        .map(cache -> cache.resolve("slipway").resolve("servers"));
  }

  /**
   * Finds the server artifact on the class path of a class loader and unpacks it, unless that has
   * been done.
   *
   * @param version the wanted version of Kafka; another one is used if no artifact has it
   * @param cache the folder to unpack to; if it is empty or can't be written to, the user's
   *     temporary folder is used
   */
  public static ServerBundle unpack(ClassLoader loader, String version, Optional<Path> cache) {
    return unpack(loader, version, cache, UserTempFolder.ofThisUser());
  }

  /**
   * Returns the versions of the server artifact that {@link #unpack} would use.
   *
   * @param version the wanted version of Kafka; another one is used if no artifact has it
   */
  public static ServerVersions versions(ClassLoader loader, String version) {
    return findDescriptor(loader, version).versions();
  }

  /** Returns the versions of Kafka in all server artifacts on the class path, oldest first. */
  public static List<String> kafkaVersions(ClassLoader loader) {
    try {
      return BundleDescriptor.kafkaVersions(loader);
    } catch (IOException e) {
      throw unreadable(e);
    }
  }

  private static BundleDescriptor findDescriptor(ClassLoader loader, String version) {
    try {
      return BundleDescriptor.find(loader, version);
    } catch (IOException e) {
      throw unreadable(e);
    }
  }

  private static UncheckedIOException unreadable(IOException e) {
    return new UncheckedIOException(
        "the server artifact on the class path cannot be read: " + IoErrorMessage.of(e), e);
  }

  static ServerBundle unpack(
      ClassLoader loader, String version, Optional<Path> cache, UserTempFolder fallback) {
    return unpack(loader::getResourceAsStream, findDescriptor(loader, version), cache, fallback);
  }

  /** Unpacks the jars of a server beside a cluster, whose descriptor has the name of this class. */
  public static ServerBundle unpackBeside(Class<?> owner) {
    try {
      return unpack(
          owner.getClassLoader()::getResourceAsStream,
          BundleDescriptor.read(
              Optional.ofNullable(
                      owner.getResource(
                          "/META-INF/slipway/" + owner.getSimpleName() + ".properties"))
                  .orElseThrow(
                      () -> new IOException("its server artifact is not on the class path")),
              owner.getClassLoader()),
          defaultCache(),
          UserTempFolder.ofThisUser());
    } catch (IOException e) {
      throw new UncheckedIOException(
          "the artifact of " + owner.getName() + " cannot be read: " + IoErrorMessage.of(e), e);
    }
  }

  static ServerBundle unpack(
      BundleCache.Source source,
      BundleDescriptor bundle,
      Optional<Path> cache,
      UserTempFolder fallback) {
    IOException refused = null;
    if (cache.isPresent()) {
      try {
        return of(bundle, fillCache(bundle, source, cache.get()));
      } catch (IOException e) {
        LOG.warn(
            "Cannot unpack the server jars to {} ({}). The temporary folder is used instead.\n  fix: set a writable folder with cacheIn(...)",
            cache.get(),
            IoErrorMessage.of(e));
        refused = e;
      }
    }
    try {
      return of(bundle, fillCache(bundle, source, fallback.create().resolve("servers")));
    } catch (IOException e) {
      String others =
          refused == null
              ? ""
              : ", nor to %s (%s)".formatted(cache.get(), IoErrorMessage.of(refused));
      throw new UncheckedIOException(
          "the server jars could not be unpacked to the temporary folder ("
              + DiskSpace.explain(e, fallback.path())
              + ")"
              + others
              + ".\n  fix: set a writable folder with cacheIn(...)",
          e);
    }
  }

  private static Path fillCache(BundleDescriptor bundle, BundleCache.Source source, Path folder)
      throws IOException {
    BundleCache cache = new BundleCache(folder, bundle, source);
    cache.fill();
    return cache.folder();
  }

  /**
   * Returns a folder for temporary clusters beside the jars, which may be on another file system
   * than the machine's temporary folder.
   */
  public UserTempFolder tempFolderBeside() {
    return UserTempFolder.ofThisUserIn(classList.resolveSibling(""));
  }

  /**
   * Returns the bundle with further jars at the end of its class path, where a class-data archive
   * accepts them.
   */
  public ServerBundle with(List<Path> plugins) {
    return new ServerBundle(
        versions,
        mainClass,
        Stream.concat(classPath.stream(), plugins.stream()).toList(),
        classList);
  }

  private static ServerBundle of(BundleDescriptor bundle, Path folder) {
    return new ServerBundle(
        bundle.versions(),
        bundle.mainClass(),
        bundle.entries().stream()
            .map(entry -> folder.resolve(entry.name()))
            .filter(file -> !file.endsWith(CLASS_LIST))
            .toList(),
        folder.resolve(CLASS_LIST));
  }
}
