package dev.slipway.it.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that the {@code istioctl} of the variable ISTIOCTL finds no problems in the manifests. */
@Tag("mesh")
class IstioAnalysisTest {
  private static final String NO_PROBLEMS = "\n✔ No validation issues found when analyzing";
  private static final int LIMIT_SECONDS = 300;

  @TempDir Path folder;

  @BeforeAll
  static void requireProgram() {
    assertThat(System.getenv("ISTIOCTL"))
        .as("the variable ISTIOCTL, the path of istioctl")
        .isNotBlank();
  }

  static Stream<MeshCase> istioCases() {
    return MeshCase.all().filter(meshCase -> meshCase.name().startsWith("ISTIO"));
  }

  @ParameterizedTest
  @MethodSource("istioCases")
  void findsNoProblems(MeshCase meshCase) throws Exception {
    assertThat(analysis(meshCase.manifests().toYaml())).startsWith(NO_PROBLEMS);
  }

  @Test
  void findsInvalidManifest() throws Exception {
    String invalid =
        MeshCase.ISTIO_EXISTING_ZOOKEEPER
            .manifests()
            .toYaml()
            .replace("- \"*/*\"", "- \"*/*\"\n    - \"orders/*\"");

    assertThat(analysis(invalid)).contains("IST0133").doesNotContain(NO_PROBLEMS);
  }

  private String analysis(String objects) throws IOException, InterruptedException {
    Path file = Files.writeString(folder.resolve("objects.yaml"), objects);
    Path output = folder.resolve("output");
    Process analysis =
        new ProcessBuilder(
                System.getenv("ISTIOCTL"),
                "analyze",
                "--use-kube=false",
                "--all-namespaces",
                file.toString())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    if (!analysis.waitFor(LIMIT_SECONDS, TimeUnit.SECONDS)) {
      analysis.destroyForcibly();
    }
    return Files.readString(output, StandardCharsets.UTF_8);
  }
}
