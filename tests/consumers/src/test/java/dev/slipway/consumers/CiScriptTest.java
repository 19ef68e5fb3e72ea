package dev.slipway.consumers;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that {@code .ci/run} doesn't succeed without the tests that it was asked for. */
@EnabledOnOs(OS.LINUX)
class CiScriptTest {
  @ParameterizedTest
  @CsvSource({
    "'', SLIPWAY_TEST_KUBECONFIG",
    "--release, SLIPWAY_TEST_KUBECONFIG",
    "--release migrations, SLIPWAY_TEST_KUBECONFIG",
    "--release clusters, expected: some of readme"
  })
  void refusesAtOnce(String arguments, String message, @TempDir Path temp) throws Exception {
    Path folder = Files.createDirectories(temp.resolve("project/.ci"));
    Files.copy(Path.of("../../.ci/run"), folder.resolve("run"));
    ProcessBuilder builder =
        new ProcessBuilder(("bash run " + arguments).split(" "))
            .directory(folder.toFile())
            .redirectErrorStream(true);
    builder.environment().remove("SLIPWAY_TEST_KUBECONFIG");
    builder.environment().put("KUBECONFIG", Files.createFile(temp.resolve("config")).toString());

    Process run = builder.start();

    assertThat(new String(run.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
        .contains(message);
    assertThat(run.waitFor()).isEqualTo(2);
  }
}
