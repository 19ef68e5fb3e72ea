package dev.slipway.monitoring.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PrometheusDurationsTest {
  @ParameterizedTest
  @CsvSource({
    "PT1S, 1s",
    "PT1.5S, 1500ms",
    "PT90S, 90s",
    "PT5M, 5m",
    "PT36H, 36h",
    "P15D, 15d",
    "PT2562047788015215H30M7.999999999S, 36500d"
  })
  void formatsDurationsForPrometheus(Duration duration, String text) {
    assertThat(PrometheusDurations.text(duration)).isEqualTo(text);
  }
}
