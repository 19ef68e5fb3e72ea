package dev.slipway.it.kubernetes;

import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.testing.Until;
import java.time.Duration;
import java.util.function.Consumer;
import org.assertj.core.api.AbstractThrowableAssert;

/** Checks the error of a deployment that can only end at its time limit. */
final class TimedOut {
  private static final Duration FIRST_LIMIT = Duration.ofSeconds(14);

  private TimedOut() {}

  /** Deploys with a doubling time limit until the error is as expected. */
  static void assertError(
      KubernetesTarget target,
      ClusterSpec spec,
      FailureCode code,
      Consumer<AbstractThrowableAssert<?, ?>> expectation) {
    assertError(target, limited -> limited.deploy(spec).close(), code, expectation);
  }

  /** Runs an operation with a doubling time limit until the error is as expected. */
  static void assertError(
      KubernetesTarget target,
      Consumer<KubernetesTarget> operation,
      FailureCode code,
      Consumer<AbstractThrowableAssert<?, ?>> expectation) {
    Until.expected(
        FIRST_LIMIT,
        limit -> assertThatThrownBy(() -> operation.accept(target.readyWithin(limit))),
        error ->
            expectation.accept(
                error.isInstanceOf(NotReadyException.class).satisfies(hasCode(code))));
  }
}
