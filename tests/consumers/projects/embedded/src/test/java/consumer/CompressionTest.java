package consumer;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CompressionTest {
  @ParameterizedTest
  @ValueSource(strings = {"lz4-java", "snappy-java", "zstd-jni"})
  void hasVersionOfServerArtifact(String library) throws IOException {
    String own = jar(library).getName();

    try (ZipFile servers = new ZipFile(jar("slipway-kafka-server"))) {
      assertTrue(
          servers.stream().anyMatch(entry -> entry.getName().endsWith(own)),
          "The server artifact lacks " + own);
    }
  }

  private static File jar(String artifact) {
    return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
        .map(File::new)
        .filter(file -> file.getName().startsWith(artifact))
        .findFirst()
        .orElseThrow();
  }
}
