package dev.slipway.it.arch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.testing.Modules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Limits the length of the main source files of all modules, with their comments and imports. */
class ClassSizeTest {
  private static final int MAX_LINES = 650;

  @Test
  void hasNoLongClass() throws IOException {
    Map<Path, Integer> lines = new TreeMap<>();
    for (Path module : Modules.all()) {
      Path sources = module.resolve("src/main/java");
      try (Stream<Path> files = Files.isDirectory(sources) ? Files.walk(sources) : Stream.empty()) {
        for (Path file : files.filter(one -> one.toString().endsWith(".java")).toList()) {
          lines.put(file, Files.readAllLines(file).size());
        }
      }
    }

    assertThat(lines).hasSizeGreaterThan(500);
    assertThat(lines.entrySet())
        .filteredOn(file -> file.getValue() > MAX_LINES)
        .as("Files with more than %d lines; move one of their jobs into another class", MAX_LINES)
        .isEmpty();
  }
}
