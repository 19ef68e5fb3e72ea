package dev.slipway.kubernetes.internal.engine;

import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.internal.call.session.ApiServerError;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.call.session.TransientErrors;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/** Repeats a change after transient errors. Each attempt skips the steps that are already done. */
public final class RetryLoop {
  private static final Duration PAUSE = Duration.ofMillis(500);

  /**
   * The number of retries with another port, after a port was taken by another Service meanwhile.
   */
  private static final int MAX_PORT_RETRIES = 5;

  private RetryLoop() {}

  /**
   * Returns the result of the first successful attempt. Other errors are thrown, and so is any
   * error after the time limit.
   */
  public static <T> T of(ProgressTracker tracker, Supplier<T> attempt) {
    AtomicInteger ports = new AtomicInteger(MAX_PORT_RETRIES);
    try {
      return tracker.retry("again", PAUSE, attempt, e -> ifTransient(e, ports));
    } catch (KubernetesClientException e) {
      if (!TransientErrors.isTransient(e)) {
        throw e;
      }
      throw new ApplyException(
          FailureCode.API_SERVER_ERROR,
          "The API server fails, and has not recovered within "
              + tracker.limit().toSeconds()
              + " s: "
              + ApiServerError.withRootCause(e)
              + "\n  fix: check the API server and the connection to it, then repeat the call; applied changes remain",
          e);
    }
  }

  private static Optional<String> ifTransient(Exception failure, AtomicInteger ports) {
    if (!(failure instanceof KubernetesClientException || failure instanceof ApplyException)) {
      return Optional.empty();
    }
    RuntimeException e = (RuntimeException) failure;
    return TransientErrors.isTransient(e)
            || (ApiServerError.isOfTakenPort(e) && ports.getAndDecrement() > 0)
        ? Optional.of("retrying a request to the API server: " + ApiServerError.withRootCause(e))
        : Optional.empty();
  }
}
