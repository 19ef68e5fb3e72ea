package dev.slipway.kubernetes.internal.engine;

import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.internal.call.session.ClusterRef;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class RetryLoopTest {
  private final List<String> messages = new ArrayList<>();
  private final Deque<RuntimeException> failures = new ArrayDeque<>();

  @Test
  void retriesTransientErrors() {
    failures.add(
        new ApplyException(
            FailureCode.API_SERVER_ERROR, "apply Service s: busy", apiError("busy", 503)));

    assertThat(runWithin(Duration.ofSeconds(20))).isEqualTo("done");
    assertThat(messages)
        .containsExactly("retrying a request to the API server: apply Service s: busy");
  }

  @Test
  void retriesAllocatedNodePort() {
    failures.add(
        new ApplyException(
            FailureCode.API_SERVER_ERROR,
            "apply Service s: 30000: provided port is already allocated"));

    assertThat(runWithin(Duration.ofSeconds(20))).isEqualTo("done");
  }

  @Test
  void stopsAtPermanentError() {
    failures.add(apiError("forbidden", 403));

    assertThatThrownBy(() -> runWithin(Duration.ofSeconds(20))).hasMessage("forbidden");
    assertThat(messages).isEmpty();
  }

  @Test
  void stopsAtTimeLimit() {
    AtomicInteger attempts = new AtomicInteger();

    Throwable last =
        catchThrowable(() ->
            RetryLoop.of(
                new ProgressTracker(
                    ClusterRef.NONE,
                    Deadline.exact(Duration.ofMillis(400)),
                    progress -> messages.add(progress.message())),
                () -> {
                  throw apiError("busy " + attempts.incrementAndGet(), 503);
                }));

    assertThat(last)
        .isInstanceOf(ApplyException.class)
        .satisfies(hasCode(FailureCode.API_SERVER_ERROR))
        .hasMessageContaining("busy " + attempts);
    assertThat(messages).hasSize(attempts.get() - 1);
  }

  private String runWithin(Duration limit) {
    return RetryLoop.of(
        new ProgressTracker(
            ClusterRef.NONE, Deadline.exact(limit), progress -> messages.add(progress.message())),
        () -> {
          RuntimeException failure = failures.poll();
          if (failure != null) {
            throw failure;
          }
          return "done";
        });
  }

  private static KubernetesClientException apiError(String message, int code) {
    return new KubernetesClientException(message, code, null);
  }
}
