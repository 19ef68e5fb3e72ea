package dev.slipway.kubernetes.internal.call.pods;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class LogRecoveryTest {
  private static final String LOADED =
      "INFO Completed load of Log(dir=/logs/orders-3) with 2 segments in 9ms (4/900 completed in /logs)";

  @Test
  void findsRecoveryThatGoesOn() {
    assertThat(
            LogRecovery.in(
                List.of(
                    "INFO Loading logs from log dirs ArrayBuffer(/logs)",
                    LOADED,
                    "INFO Session expired")))
        .contains(LOADED);
  }

  @Test
  void ignoresRecoveryThatIsOver() {
    assertThat(
            LogRecovery.in(
                List.of(LOADED, "INFO Loaded 900 logs in 4000ms", "WARN Connection refused")))
        .isEmpty();
    assertThat(LogRecovery.in(List.of("WARN Connection refused"))).isEmpty();
  }
}
