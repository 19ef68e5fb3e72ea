package dev.slipway.node;

import dev.slipway.node.internal.line.Line;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/**
 * A program that deletes the files of a child JVM after its end. On Windows, a JVM can't delete its
 * working folder, its log or its libraries itself.
 */
final class ExitCleaner {
  private ExitCleaner() {}

  /**
   * Launches the program, which waits for the end of this JVM. It gets the lines {@code own} and
   * {@code own-empty}.
   */
  static void launch(List<String> lines) {
    try {
      Path jar =
          Path.of(ExitCleaner.class.getProtectionDomain().getCodeSource().getLocation().toURI());
      // The class path is relative, since the jar's path can contain the path separator.
      Process cleaner =
          new ProcessBuilder(
                  Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                  "-XX:TieredStopAtLevel=1",
                  "-XX:+UseSerialGC",
                  "-XX:-UsePerfData",
                  "-Xmx32m",
                  "-cp",
                  jar.getFileName().toString(),
                  ExitCleaner.class.getName())
              .directory(jar.resolveSibling("").toFile())
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      cleaner.getOutputStream().write(String.join("\n", lines).getBytes(StandardCharsets.UTF_8));
      cleaner.getOutputStream().flush();
    } catch (IOException | URISyntaxException e) {
      System.err.println("The files of this JVM stay until the next cluster starts: " + e);
    }
  }

  /** Reads the standard input to its end, and then deletes the files that it names. */
  public static void main(String[] args) throws IOException {
    OwnedFiles files = new OwnedFiles();
    for (String line :
        new String(System.in.readAllBytes(), StandardCharsets.UTF_8).lines().toList()) {
      files.add(Line.fields(line));
    }
    files.delete();
  }
}
