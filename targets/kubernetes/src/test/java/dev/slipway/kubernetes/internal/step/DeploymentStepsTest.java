package dev.slipway.kubernetes.internal.step;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class DeploymentStepsTest {
  /** A row of the table of steps: a class, then its constants of {@code Step.Kind}, if any. */
  private static final Pattern ROW = Pattern.compile("(?m)^\\| `(\\w+)` \\| (`[A-Z_]+`|\\|)");

  @Test
  void areDocumentedInOrder() throws IOException {
    String page = Files.readString(Path.of("../../docs/steps-of-a-change.md"));

    List<String> documented = ROW.matcher(page).results().map(row -> row.group(1)).toList();

    assertThat(documented)
        .containsExactlyElementsOf(
            DeploymentSteps.ALL.stream().map(step -> step.getClass().getSimpleName()).toList());
  }
}
