package dev.slipway.core.problem;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FailureCodeTest {
  @Test
  void documentsEachCode() throws IOException {
    assertThat(Files.readString(Path.of("../docs/problems.md")))
        .contains(Stream.of(FailureCode.values()).map(code -> "| `" + code + "` |").toList());
  }

  @Test
  void findsRefusalAmongCauses() {
    Exception refusal =
        new IllegalStateException("settings", new RequestRefusedException("denied"));

    assertThat(new NotReadyException(FailureCode.TIMED_OUT, "late", List.of()).code())
        .isEqualTo(FailureCode.TIMED_OUT);
    assertThat(new NotReadyException(FailureCode.TIMED_OUT, "late", List.of(), refusal).code())
        .isEqualTo(FailureCode.KAFKA_REFUSED);
  }
}
