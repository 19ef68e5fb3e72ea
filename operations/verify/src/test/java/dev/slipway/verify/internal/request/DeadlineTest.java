package dev.slipway.verify.internal.request;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/**
 * Tests repeated checks, which end when the result is good or the time is too short for another
 * check.
 */
class DeadlineTest {
  @Test
  void repeatsCheckUntilResultIsGood() {
    AtomicInteger checks = new AtomicInteger();

    int lastResult =
        new Countdown(Duration.ofMinutes(1))
            .deadline()
            .check(checks::incrementAndGet, result -> result == 3);

    assertThat(lastResult).isEqualTo(3);
  }

  @Test
  void checksOnceWithoutTimeLeft() {
    AtomicInteger checks = new AtomicInteger();

    int lastResult =
        Deadline.in(Duration.ofMillis(1)).check(checks::incrementAndGet, result -> false);

    assertThat(lastResult).isEqualTo(1);
  }

  @Test
  void leavesTimeForLastCheck() {
    Countdown countdown = new Countdown(Duration.ofMillis(500));
    Deadline deadline = countdown.deadline();

    Duration leftForLastCheck =
        deadline.check(
            () -> {
              Duration left = deadline.left();
              countdown.pass(Duration.ofMillis(20));
              return left;
            },
            left -> false);

    assertThat(leftForLastCheck).isGreaterThan(Duration.ofMillis(100));
    assertThat(deadline.passed()).isFalse();
  }

  /** Tests a check that runs out of time. Its result is ignored, since it contains only that. */
  @Test
  void ignoresResultOfTimedOutCheck() {
    AtomicInteger checks = new AtomicInteger();
    Countdown countdown = new Countdown(Duration.ofSeconds(3));
    Deadline deadline = countdown.deadline();

    int lastResult =
        deadline.check(
            () -> {
              if (checks.incrementAndGet() == 2) {
                countdown.pass(deadline.left());
              }
              return checks.get();
            },
            result -> false);

    assertThat(checks).hasValue(2);
    assertThat(lastResult).isEqualTo(1);
  }

  @Test
  void leavesAtLeastOneMillisecond() {
    Deadline passed = Deadline.in(Duration.ofSeconds(-1));

    assertThat(passed.passed()).isTrue();
    assertThat(passed.left()).isEqualTo(Duration.ofMillis(1));
  }

  @Test
  void stopsCheckingWhenInterrupted() {
    AtomicInteger checks = new AtomicInteger();
    Thread.currentThread().interrupt();

    int lastResult =
        Deadline.in(Duration.ofMinutes(1)).check(checks::incrementAndGet, result -> false);

    assertThat(Thread.interrupted()).isTrue();
    assertThat(lastResult).isEqualTo(1);
  }
}
