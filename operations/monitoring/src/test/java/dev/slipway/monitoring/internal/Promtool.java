package dev.slipway.monitoring.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Assumptions;

/**
 * Runs promtool, which tests the rules of Prometheus. The variable PROMTOOL selects the program;
 * the default is the one on the PATH.
 */
final class Promtool {
  private static final String NAME = "promtool";
  private static final int LIMIT_SECONDS = 60;

  private Promtool() {}

  static void require() {
    if (System.getenv("PROMTOOL") == null
        && Arrays.stream(System.getenv("PATH").split(File.pathSeparator, -1))
            .noneMatch(folder -> Files.isExecutable(Path.of(folder, NAME)))) {
      System.err.println(
          "\n*** NOT RUN: Prometheus' test of the alerts. Set PROMTOOL to run it. ***\n");
      Assumptions.abort("PROMTOOL is not set");
    }
  }

  /** Runs a file of tests. If one fails, the error has the output of the tool. */
  static void test(Path file) throws IOException, InterruptedException {
    String named = System.getenv("PROMTOOL");
    Path output = file.resolveSibling("output");
    Process tool =
        new ProcessBuilder(named == null ? NAME : named, "test", "rules", file.toString())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    if (!tool.waitFor(LIMIT_SECONDS, TimeUnit.SECONDS)) {
      tool.destroyForcibly().waitFor();
    }
    assertThat(tool.exitValue()).as(() -> text(output)).isZero();
  }

  private static String text(Path output) {
    try {
      return Files.readString(output);
    } catch (IOException e) {
      return e.toString();
    }
  }
}
