package dev.slipway.core.probe;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class TimeLimitTest {
  private static final Duration MAX_DURATION = Duration.ofSeconds(Long.MAX_VALUE, 999_999_999);

  @Test
  void sleepsForTheInterval() {
    TimeLimit limit = TimeLimit.in(Duration.ofHours(1));

    assertThat(limit.sleep(Duration.ofMillis(1))).isTrue();
    assertThat(limit.left()).isLessThanOrEqualTo(limit.limit().minusMillis(1));
  }

  @Test
  void doesNotSleepAfterTheDeadline() {
    assertThat(TimeLimit.in(Duration.ZERO).sleep(MAX_DURATION)).isFalse();
  }

  @Test
  void doesNotSleepWhenInterrupted() {
    Thread.currentThread().interrupt();

    assertThat(TimeLimit.in(MAX_DURATION).sleep(MAX_DURATION)).isFalse();
    assertThat(Thread.interrupted()).isTrue();
  }
}
