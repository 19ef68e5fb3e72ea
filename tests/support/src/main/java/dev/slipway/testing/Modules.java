package dev.slipway.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** The folders of the modules, as the parent POM lists them. */
public final class Modules {
  private static final Pattern MODULE = Pattern.compile("<module>([^<]+)</module>");

  private Modules() {}

  /** Returns the folders of all modules outside {@code tests}, sorted. */
  public static List<Path> product() {
    Path tests = root(Path.of("")).resolve("tests");
    return all().stream().filter(module -> !module.startsWith(tests)).toList();
  }

  /** Returns the folders of all modules, sorted. */
  public static List<Path> all() {
    Path root = root(Path.of(""));
    try {
      return MODULE
          .matcher(Files.readString(root.resolve("pom.xml")))
          .results()
          .map(found -> root.resolve(found.group(1)))
          .sorted()
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException("folder: " + root + " (expected: the project)", e);
    }
  }

  /** Returns the root of the project that contains a folder. */
  static Path root(Path folder) {
    for (Path above = folder.toAbsolutePath(); above != null; above = above.getParent()) {
      if (Files.isDirectory(above.resolve(".mvn"))) {
        return above;
      }
    }
    throw new IllegalStateException(
        "folder: " + folder.toAbsolutePath() + " (expected: inside the project)");
  }
}
