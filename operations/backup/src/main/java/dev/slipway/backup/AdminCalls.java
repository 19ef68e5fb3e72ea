package dev.slipway.backup;

import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.problem.BackupException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Waits for the results of admin client requests. */
final class AdminCalls {
  private static final long SECONDS = 60;
  private static final Duration RETRY_LIMIT = Duration.ofSeconds(10);
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(50);

  private AdminCalls() {}

  /**
   * Waits for a result, and converts errors to {@link BackupException}.
   *
   * @param what the failed action for the error message, such as {@code topics can't be listed}
   */
  static <T> T of(String what, KafkaFuture<T> future) {
    try {
      return answer(what + ": ", future);
    } catch (ExecutionException e) {
      throw new BackupException(what + ": " + e.getCause(), e);
    }
  }

  /**
   * Like {@link #of(String, KafkaFuture)}, but repeats the request while the broker does not have a
   * new topic yet.
   */
  static <T> T ofNewTopics(String what, Supplier<KafkaFuture<T>> request) {
    try {
      return Deadline.adaptive(RETRY_LIMIT)
          .retry(
              CHECK_INTERVAL,
              () -> answer(what + ": ", request.get()),
              e ->
                  e instanceof ExecutionException
                      && e.getCause() instanceof UnknownTopicOrPartitionException);
    } catch (ExecutionException e) {
      throw new BackupException(what + ": " + e.getCause(), e);
    }
  }

  /**
   * Like {@link #of(String, KafkaFuture)}, but throws the broker's error for the caller to handle.
   */
  static <T> T of(KafkaFuture<T> future) throws ExecutionException {
    return answer("", future);
  }

  private static <T> T answer(String what, KafkaFuture<T> future) throws ExecutionException {
    try {
      return future.get(SECONDS, TimeUnit.SECONDS);
    } catch (TimeoutException e) {
      throw new BackupException(what + "no response from the brokers within " + SECONDS + " s", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new BackupException("interrupted; repeat the call to continue", e);
    }
  }
}
