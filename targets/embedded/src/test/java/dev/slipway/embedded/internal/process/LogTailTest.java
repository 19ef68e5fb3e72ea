package dev.slipway.embedded.internal.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which lines of a log a failure shows. */
class LogTailTest {
  @Test
  void leavesOutListsOfSettings(@TempDir Path folder) throws IOException {
    Path log =
        Files.writeString(
            folder.resolve("node.log"),
            "the cause\nAdminClientConfig values:\n" + "\tssl.provider = null\n".repeat(80));

    assertThat(LogTail.of(log)).containsExactly("the cause", "AdminClientConfig values:");
  }
}
