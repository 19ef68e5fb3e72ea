package dev.slipway.kubernetes.change;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ProgressTest {
  @Test
  void printsTimeAndCluster() {
    assertThat(event(54, "orders", Progress.Severity.INFO)).hasToString("0:54 orders: text");
    assertThat(event(3_723, "prod", Progress.Severity.WARNING))
        .hasToString("1:02:03 prod/orders: warning: text");
    assertThat(
            new Progress(
                "await",
                "text",
                Duration.ofMinutes(12),
                "",
                "",
                Optional.empty(),
                Progress.Severity.INFO))
        .hasToString("12:00 text");
  }

  private static Progress event(int seconds, String namespace, Progress.Severity severity) {
    return new Progress(
        "await",
        "text",
        Duration.ofSeconds(seconds),
        "orders",
        namespace,
        Optional.empty(),
        severity);
  }
}
