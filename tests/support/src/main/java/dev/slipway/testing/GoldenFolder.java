package dev.slipway.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A folder of expected files. With {@code "-Dgolden.update"} they are rewritten instead of
 * compared.
 */
public record GoldenFolder(Path folder) {
  /** Checks whether the files are rewritten instead of compared. */
  public static boolean updates() {
    return System.getProperty("golden.update") != null;
  }

  /** Checks that the folder has exactly these files with exactly this content. */
  public void matches(SortedMap<String, String> files) throws IOException {
    SortedMap<String, String> produced = new TreeMap<>(files);
    // The bytes of classes depend on the compiler.
    produced.replaceAll((name, text) ->
        text.replaceAll(
            "(slipway-agent\\.jar: )\"?[A-Za-z0-9+/=\\\\\\s]{100,}?\"?\n(?=\\S|  [\\w.-]+:|\\z)",
            "$1\"AAAA\"\n"));
    if (updates()) {
      write(produced);
    }
    SortedMap<String, String> stored = read();
    assertThat(stored.keySet())
        .as("files of %s; missing or unused ones are resolved by \"-Dgolden.update\"", folder)
        .isEqualTo(produced.keySet())
        .isNotEmpty();
    for (Map.Entry<String, String> file : produced.entrySet()) {
      assertThat(stored.get(file.getKey()))
          .as("%s/%s; if the change is intended, use \"-Dgolden.update\"", folder, file.getKey())
          .isEqualTo(file.getValue());
    }
  }

  /** Checks that the folder has exactly the files of another one with exactly the same content. */
  public void matches(Path produced) throws IOException {
    matches(new GoldenFolder(produced).read());
  }

  private void write(SortedMap<String, String> produced) throws IOException {
    if (Files.exists(folder)) {
      try (Stream<Path> old = Files.walk(folder)) {
        for (Path path : old.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(path);
        }
      }
    }
    for (Map.Entry<String, String> file : produced.entrySet()) {
      Path path = folder.resolve(file.getKey());
      Files.createDirectories(path.getParent());
      Files.writeString(path, file.getValue());
    }
  }

  private SortedMap<String, String> read() throws IOException {
    SortedMap<String, String> files = new TreeMap<>();
    try (Stream<Path> paths = Files.walk(folder)) {
      for (Path path : paths.filter(Files::isRegularFile).toList()) {
        files.put(folder.relativize(path).toString().replace('\\', '/'), Files.readString(path));
      }
    }
    return files;
  }
}
