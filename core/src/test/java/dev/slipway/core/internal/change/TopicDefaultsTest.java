package dev.slipway.core.internal.change;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class TopicDefaultsTest {
  @Test
  void prefersSmallestUnit() {
    TopicDefaults defaults = new TopicDefaults("3.9.2");

    assertThat(defaults.inherited("retention.ms", Map.of())).contains("604800000");
    assertThat(defaults.inherited("retention.ms", Map.of("log.retention.hours", " 2")))
        .contains("7200000");
    assertThat(defaults.inherited("retention.ms", Map.of("log.retention.hours", "-1")))
        .contains("-1");
    assertThat(
            defaults.inherited(
                "retention.ms", Map.of("log.retention.hours", "2", "log.retention.minutes", "1")))
        .contains("60000");
    assertThat(
            defaults.inherited(
                "retention.ms", Map.of("log.retention.ms", "5", "log.retention.minutes", "1")))
        .contains("5");
  }
}
