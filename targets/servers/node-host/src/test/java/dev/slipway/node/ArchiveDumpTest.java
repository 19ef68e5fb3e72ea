package dev.slipway.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisabledOnOs(OS.WINDOWS)
class ArchiveDumpTest {
  @ParameterizedTest
  @CsvSource({"exit 1,PT1M,true", "exec sleep 600,PT0.1S,false", "kill -9 $$,PT1M,false"})
  void recordsOnlyFailureOfJvm(
      String script, Duration limit, boolean isRecorded, @TempDir Path folder) throws Exception {
    Path program = Files.writeString(folder.resolve("program"), script);
    ArchiveDump dump =
        new ArchiveDump(
            folder,
            "servers",
            Path.of("sh"),
            folder.resolve("classes"),
            List.of(program.toString()),
            limit);

    assertThat(dump.run()).isFalse();
    assertThat(Files.exists(folder.resolve("servers.failed"))).isEqualTo(isRecorded);
  }
}
