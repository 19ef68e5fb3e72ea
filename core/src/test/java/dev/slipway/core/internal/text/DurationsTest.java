package dev.slipway.core.internal.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DurationsTest {
  @ParameterizedTest
  @CsvSource({
    "60s, PT1M, 1m",
    "7d, P7D, 7d",
    "500ms, PT0.5S, 500ms",
    "1h30m, PT90M, 1h30m",
    "1d2h3m4s5ms, P1DT2H3M4.005S, 1d2h3m4s5ms",
    "1m5ms, PT60.005S, 1m5ms",
    "0s, PT0S, 0s",
    "PT360H, P15D, 15d",
    "PT1.0001S, PT1.0001S, PT1.0001S",
    "-PT1S, -PT1S, PT-1S"
  })
  void parsesAndFormats(String text, Duration meaning, String formatted) {
    assertThat(Durations.parse(text)).contains(meaning);
    assertThat(Durations.format(meaning)).isEqualTo(formatted);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "60", "s", "6M", "30m1h", "1s1s", "-1s", "1.5h", "999999999999999999d"})
  void refusesOtherTexts(String text) {
    assertThat(Durations.parse(text)).isEmpty();
  }
}
