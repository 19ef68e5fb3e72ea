package dev.slipway.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that the command accepts the subcommands, flags and values of release {@code 84e02193}. */
class ReleasedCommandTest {
  static final Path FILES =
      Shell.ROOT.resolve("tests/it/src/test/resources/released/84e02193/command");

  static List<String> arguments() throws IOException {
    return Files.readAllLines(FILES.resolve("arguments.txt"));
  }

  /** Each line names a missing file, so the command ends after it has parsed its arguments. */
  @ParameterizedTest
  @MethodSource("arguments")
  void parsesArguments(String line) {
    Shell.Result result = InProcess.run("", false, line.split(" ", -1)).assertCode(1);

    assertThat(result.err()).contains("missing", "doesn't exist").doesNotContain("--help");
  }
}
