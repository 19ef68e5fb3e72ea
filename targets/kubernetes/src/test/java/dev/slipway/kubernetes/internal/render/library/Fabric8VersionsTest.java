package dev.slipway.kubernetes.internal.render.library;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.problem.OldLibraryException;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class Fabric8VersionsTest {
  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"7.5.0", "7.5.2.redhat-00001", "7.10-SNAPSHOT", "8.0.0", "unknown"})
  void accepts(String version) {
    assertThatCode(() -> require(version, "io.fabric8:kubernetes-client", version))
        .doesNotThrowAnyException();
  }

  @ParameterizedTest
  @CsvSource({
    "6.13.5, io.fabric8:kubernetes-client-api, 6.13.5, 7.5",
    "7.9.0, io.fabric8:kubernetes-httpclient-vertx, 7.4.1, 7.5",
    "8.0.0, io.fabric8:kubernetes-model-core, 7.9.0, 8.0",
    "8.0.0, io.fabric8:istio-model, 7.5.2, 8.0",
    "8.0.0, com.fasterxml.jackson.core:jackson-annotations, 2.21, 2.22"
  })
  void namesOldArtifact(String api, String artifact, String version, String least) {
    assertThatThrownBy(() -> require(api, artifact, version))
        .isInstanceOf(OldLibraryException.class)
        .hasMessageStartingWith(artifact + ": " + version + " in file:")
        .hasMessageContaining(folder.getFileName() + " (expected: " + least + " or later)");
  }

  @Test
  void refusesNewClientWithoutItsBom() {
    assertThatThrownBy(() -> require("7.9.0", "io.fabric8:kubernetes-client", "8.0.0"))
        .hasMessageContainingAll(
            "kubernetes-client-api: 7.9.0", "kubernetes-client 8.0.0", "kubernetes-client-bom");
  }

  private void require(String api, String artifact, String version) throws IOException {
    Path descriptors =
        Files.createDirectories(folder.resolve("META-INF/maven/" + artifact.replace(':', '/')));
    Files.writeString(descriptors.resolve("pom.properties"), "version=" + version);
    Path annotations = Files.createDirectories(folder.resolve("com/fasterxml/jackson/annotation"));
    Files.createFile(annotations.resolve("JsonProperty.class"));
    try (URLClassLoader loader =
        new URLClassLoader(
            new URL[] {folder.toUri().toURL()}, ClassLoader.getPlatformClassLoader())) {
      Fabric8Versions.require(loader, api, List.of("istio-model"));
    }
  }
}
