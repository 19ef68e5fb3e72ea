package dev.slipway.testing;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;

/**
 * The server jars inside an artifact of the class path.
 *
 * @param version the Kafka version
 */
public record NestedJars(String version) {
  /** Returns the file names of the jars. */
  public List<String> names() throws IOException {
    try (BufferedReader index =
        new BufferedReader(new InputStreamReader(open("index.tsv"), StandardCharsets.UTF_8))) {
      return index
          .lines()
          .filter(line -> line.contains(".jar\t"))
          .map(line -> line.replaceFirst("\t.*", ""))
          .toList();
    }
  }

  /** Opens a file of the artifact. */
  public InputStream open(String name) {
    return Objects.requireNonNull(
        NestedJars.class.getResourceAsStream(
            "/META-INF/slipway/kafka-server-" + version + "/" + name),
        name);
  }
}
