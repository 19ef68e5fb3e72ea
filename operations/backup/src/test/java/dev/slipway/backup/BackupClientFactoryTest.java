package dev.slipway.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.problem.BackupException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.Test;

class BackupClientFactoryTest {

  @Test
  void retriesOnlyAfterOutageOrInterruption() {
    assertThat(isRetryable(new TimeoutException("late"))).isTrue();
    assertThat(isRetryable(new InterruptException("poll"))).isTrue();
    // That constructor has interrupted this thread.
    assertThat(Thread.interrupted()).isTrue();
    assertThat(isRetryable(new BackupException("damaged"))).isFalse();
  }

  private static boolean isRetryable(RuntimeException cause) {
    return BackupClientFactory.failure("orders", cause).isRetryable();
  }
}
