package dev.slipway.kubernetes.internal.call.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.internal.time.Deadline;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ProgressTrackerTest {
  private static final Duration MAX_DURATION = Duration.ofSeconds(Long.MAX_VALUE, 999_999_999);

  @Test
  void acceptsLongestTimeLimit() {
    ProgressTracker tracker =
        new ProgressTracker(ClusterRef.NONE, Deadline.exact(MAX_DURATION), progress -> {});

    assertThat(tracker.left().toMillis()).isPositive();
    assertThat(tracker.left().toNanos()).isPositive();
    assertThat(tracker.limit()).isEqualTo(MAX_DURATION);
  }

  @Test
  void expiresAfterNanosecond() {
    ProgressTracker tracker =
        new ProgressTracker(ClusterRef.NONE, Deadline.exact(Duration.ofNanos(1)), progress -> {});
    long begin = System.nanoTime();
    while (System.nanoTime() - begin < 2) {
      Thread.onSpinWait();
    }

    assertThat(tracker.left()).isZero();
  }
}
