package dev.slipway.kubernetes.internal.call.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.internal.text.Finding;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.core.problem.NotReadyException.NodeFailure;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests which parts of a message are stored in the state ConfigMap. */
class LastFailureTest {
  private static final String WITHOUT_LOGS =
      """
      not ready
        - broker-0: it has ended
          log: kubectl logs broker-0
        - broker-1: it has ended
          log: kubectl logs broker-1\
      """;

  private final NotReadyException failure =
      new NotReadyException(
          FailureCode.NODES_NOT_READY,
          "not ready",
          List.of(node("broker-0", "password=a", ""), node("broker-1", "two\nlines", "it")));

  private static NodeFailure node(String name, String... log) {
    return new NodeFailure(name, "it has ended", "kubectl logs " + name, List.of(log));
  }

  @Test
  void keepsBeginningAndFixOfLongMessage() {
    String fitting = "x".repeat(2_000);

    assertThat(LastFailure.shortened(fitting)).isEqualTo(fitting);
    assertThat(LastFailure.shortened("risks: " + fitting + "\n  fix: accept them"))
        .hasSameSizeAs(fitting)
        .matches("risks: x+ \\[shortened] x+\n  fix: accept them");
  }

  @Test
  void leavesOutLogs() {
    assertThat(LastFailure.withoutLogs(failure)).isEqualTo(WITHOUT_LOGS);
  }

  @Test
  void leavesOutLogsOfQuotedCause() {
    ApplyException quoting =
        new ApplyException(FailureCode.OTHER, "failed: " + failure.getMessage(), failure);

    assertThat(LastFailure.withoutLogs(quoting)).isEqualTo("failed: " + WITHOUT_LOGS);
  }

  @Test
  void keepsFixOfFinding() {
    String message = Finding.of("port", "0", "1-65535", "use 9092").toString();

    assertThat(LastFailure.withoutLogs(new ApplyException(FailureCode.OTHER, message)))
        .isEqualTo(message);
  }
}
