package dev.slipway.embedded;

import dev.slipway.core.model.ClusterSpec;
import java.io.File;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the plug-ins that broker settings name on the class path of a test. */
final class ClassPathPlugins {

  /** The name of a class that the servers don't have. */
  private static final Pattern CLASS =
      Pattern.compile(
          "(?!(org\\.apache\\.(kafka|zookeeper)|kafka|java|javax)\\.)([a-z_][\\w$]*\\.)+[A-Z][\\w$]*");

  /**
   * The libraries of which the servers need exactly their own version, by their path in a
   * repository.
   */
  private static final Pattern OF_SERVERS =
      Pattern.compile(
          "[/\\\\](org[/\\\\.](apache[/\\\\.](kafka|zookeeper|logging)|scala-lang|slf4j)|ch[/\\\\.]qos)[/\\\\.]");

  private ClassPathPlugins() {}

  /**
   * Returns the jars and folders of these plug-ins, followed by the rest of the class path, which
   * has their dependencies. It is empty if the settings name none.
   */
  static List<Path> of(ClusterSpec spec) {
    List<Path> plugins =
        spec.kafka().settings().values().stream()
            .flatMap(Pattern.compile("[\\s,;]+")::splitAsStream)
            .filter(CLASS.asMatchPredicate())
            .flatMap(name -> location(name).stream())
            .toList();
    return plugins.isEmpty()
        ? plugins
        : Stream.concat(
                plugins.stream(),
                Pattern.compile(File.pathSeparator)
                    .splitAsStream(System.getProperty("java.class.path", ""))
                    .filter(entry -> !entry.isEmpty() && !OF_SERVERS.matcher(entry).find())
                    .map(Path::of)
                    .filter(Files::exists))
            .toList();
  }

  private static Optional<Path> location(String name) {
    try {
      CodeSource source =
          Class.forName(name, false, Thread.currentThread().getContextClassLoader())
              .getProtectionDomain()
              .getCodeSource();
      return source == null || !source.getLocation().getProtocol().equals("file")
          ? Optional.empty()
          : Optional.of(Path.of(source.getLocation().toURI()));
    } catch (ClassNotFoundException | LinkageError | URISyntaxException unusable) {
      // Kafka reports the setting, if it needs the class.
      return Optional.empty();
    }
  }
}
