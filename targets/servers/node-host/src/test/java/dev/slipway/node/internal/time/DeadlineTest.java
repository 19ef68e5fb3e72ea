package dev.slipway.node.internal.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class DeadlineTest {
  private static final Duration LONGEST = Duration.ofSeconds(Long.MAX_VALUE);

  private final AtomicInteger checks = new AtomicInteger();

  @Test
  void waitsUntilConditionIsTrue() throws InterruptedException {
    assertThat(Deadline.in(LONGEST).await(Duration.ZERO, () -> checks.incrementAndGet() == 3))
        .isTrue();
    assertThat(checks).hasValue(3);
  }

  @Test
  void checksOnceAfterDeadline() throws InterruptedException {
    assertThat(Deadline.in(Duration.ZERO).await(LONGEST, () -> checks.incrementAndGet() == 3))
        .isFalse();
    assertThat(checks).hasValue(1);
  }
}
