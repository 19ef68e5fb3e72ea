package dev.slipway.consumers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.testing.Maven;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A project of a user. The build has copied it to {@code target/projects}, and has installed the
 * modules into a repository that only these projects use.
 *
 * @param name the name of its folder
 */
record ConsumerProject(String name) {
  private static final Path TARGET = Path.of("target").toAbsolutePath();
  private static final int LIMIT_MINUTES = 30;

  /** Runs {@code mvn test} with these arguments, and checks that it runs tests and they pass. */
  void test(String... arguments) throws IOException, InterruptedException {
    assertThat(run(testWith(arguments), Map.of())).containsPattern("Tests run: [1-9]");
  }

  Path folder() {
    return TARGET.resolve("projects").resolve(name);
  }

  /** Runs Maven, checks that it succeeds, and returns its output. */
  String run(List<String> arguments, Map<String, String> environment)
      throws IOException, InterruptedException {
    return run(arguments, environment, 0);
  }

  /** Runs {@code mvn test} with these arguments, checks that it fails, and returns its output. */
  String testExpectingFailure(String... arguments) throws IOException, InterruptedException {
    return run(testWith(arguments), Map.of(), 1);
  }

  private static List<String> testWith(String... arguments) {
    return Stream.concat(Stream.of("test"), Stream.of(arguments)).toList();
  }

  private String run(List<String> arguments, Map<String, String> environment, int exitCode)
      throws IOException, InterruptedException {
    Path folder = folder();
    Path log = folder.resolve("build.log");
    String jvm = System.getProperty("consumers.jvm");
    List<String> command =
        new ArrayList<>(
            List.of(
                Maven.program(),
                "-B",
                "-ntp",
                "--settings=" + TARGET.resolve("projects/settings.xml"),
                "-Dmaven.repo.local=" + TARGET.resolve("local-repository"),
                "-DargLine=" + jvm));
    command.addAll(arguments);
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    builder.environment().putAll(environment);
    builder.environment().put("MAVEN_OPTS", jvm + " -Dfile.encoding=UTF-8 -Dstdout.encoding=UTF-8");
    Process maven = builder.start();
    if (!maven.waitFor(LIMIT_MINUTES, TimeUnit.MINUTES)) {
      maven.descendants().forEach(ProcessHandle::destroyForcibly);
      maven.destroyForcibly().waitFor();
    }
    String output = new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
    assertThat(maven.exitValue()).as("exit code of %s:%n%s", command, output).isEqualTo(exitCode);
    return output;
  }
}
