package dev.slipway.kubernetes.internal.call.session;

import dev.slipway.core.problem.FailureCode;
import io.fabric8.kubernetes.client.KubernetesClientException;

/**
 * Distinguishes transient errors from refusals. The Kubernetes client itself retries status 429,
 * 5xx and some connection errors for a while. It doesn't retry if the server closes the connection
 * in the middle of a response.
 */
public final class TransientErrors {
  private static final int TOO_MANY_REQUESTS = 429;
  private static final int SERVER_ERRORS = 500;

  private TransientErrors() {}

  public static boolean isTransient(RuntimeException failure) {
    KubernetesClientException refusal =
        failure instanceof KubernetesClientException own
            ? own
            : failure.getCause() instanceof KubernetesClientException cause ? cause : null;
    if (refusal == null || Thread.currentThread().isInterrupted()) {
      return false;
    }
    boolean withoutAnswer = refusal.getCode() <= 0 && refusal.getCause() != null;
    return withoutAnswer
        || refusal.getCode() == TOO_MANY_REQUESTS
        || (refusal.getCode() >= SERVER_ERRORS
            && ApiServerError.code(refusal) != FailureCode.API_SERVER_REFUSED);
  }
}
