package dev.slipway.core.problem;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.internal.admin.BrokersUnavailableException;
import dev.slipway.core.internal.admin.IncompleteOperationException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FailureCodeTest {
  @Test
  void documentsEachCode() throws IOException {
    assertThat(Files.readString(Path.of("../docs/problems.md")))
        .contains(Stream.of(FailureCode.values()).map(code -> "| `" + code + "` |").toList());
  }

  @Test
  void hasCodeOfEachFailedRequest() {
    assertThat(new RequestRefusedException("denied").code()).isEqualTo(FailureCode.KAFKA_REFUSED);
    assertThat(new BrokersUnavailableException("late", new TimeoutException()).code())
        .isEqualTo(FailureCode.TIMED_OUT);
    assertThat(new IncompleteOperationException("moving").code()).isEqualTo(FailureCode.TIMED_OUT);
  }
}
