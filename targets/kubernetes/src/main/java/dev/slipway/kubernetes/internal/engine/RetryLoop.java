package dev.slipway.kubernetes.internal.engine;

import dev.slipway.core.problem.ApplyException;
import dev.slipway.kubernetes.internal.session.ApiServerError;
import dev.slipway.kubernetes.internal.session.ProgressTracker;
import dev.slipway.kubernetes.internal.session.TransientErrors;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.function.Supplier;

/** Repeats a change after transient errors. Each attempt skips the steps that are already done. */
public final class RetryLoop {
  private static final Duration PAUSE = Duration.ofMillis(500);

  /**
   * The number of retries with another port, after a port was taken by another Service meanwhile.
   */
  private static final int PORTS = 5;

  private RetryLoop() {}

  /**
   * Returns the result of the first successful attempt. Other errors are thrown, and so is any
   * error after the time limit.
   */
  public static <T> T of(ProgressTracker tracker, Supplier<T> attempt) {
    int ports = PORTS;
    while (true) {
      try {
        return attempt.get();
      } catch (KubernetesClientException | ApplyException e) {
        boolean passes =
            TransientErrors.isTransient(e) || (ApiServerError.isOfTakenPort(e) && ports-- > 0);
        if (!passes || !tracker.sleep(PAUSE)) {
          throw e;
        }
        tracker.report("again", String.valueOf(e.getMessage()));
      }
    }
  }
}
