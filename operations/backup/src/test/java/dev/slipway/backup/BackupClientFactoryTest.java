package dev.slipway.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.problem.BackupException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.Test;

class BackupClientFactoryTest {

  @Test
  void retriesOnlyAfterOutageOrInterruption() {
    assertThat(isRetryable(new TimeoutException("late"))).isTrue();
    assertThat(isRetryable(new KafkaException(new InterruptedException()))).isTrue();
    assertThat(isRetryable(new BackupException("damaged"))).isFalse();
  }

  private static boolean isRetryable(RuntimeException cause) {
    return BackupClientFactory.failure("orders", cause).isRetryable();
  }
}
