package dev.slipway.consumers;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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
    "journeys, SLIPWAY_TEST_KUBECONFIG",
    "thorough, sudo apt-get install chromium chromium-driver",
    "api-server, set SLIPWAY_API_SERVER",
    "k3s, start Docker",
    "--release clusters, expected: some of readme"
  })
  void refusesAtOnce(String arguments, String message, @TempDir Path temp) throws Exception {
    Path folder = Files.createDirectories(temp.resolve("project/.ci"));
    for (String file : List.of("run", "parts", "install")) {
      Files.copy(Path.of("../../.ci", file), folder.resolve(file));
    }
    // The PATH has a JDK and Maven, but no program that tests need. The user isn't root.
    Path programs = Files.createDirectory(temp.resolve("bin"));
    for (String program : List.of("bash", "dirname", "mkdir", "rm")) {
      Path real = Path.of("/usr/bin", program);
      Files.createSymbolicLink(
          programs.resolve(program), Files.exists(real) ? real : Path.of("/bin", program));
    }
    for (String program : List.of("id", "javac", "mvn", "apt-get")) {
      Files.writeString(programs.resolve(program), "#!/bin/sh\necho 1000\n")
          .toFile()
          .setExecutable(true);
    }
    ProcessBuilder builder =
        new ProcessBuilder(("bash run " + arguments).split(" "))
            .directory(folder.toFile())
            .redirectErrorStream(true);
    builder.environment().clear();
    builder.environment().put("PATH", programs.toString());
    builder.environment().put("HOME", temp.toString());
    builder.environment().put("KUBECONFIG", Files.createFile(temp.resolve("config")).toString());

    Process run = builder.start();

    assertThat(new String(run.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
        .contains(message);
    assertThat(run.waitFor()).isEqualTo(2);
  }
}
