package dev.slipway.kubernetes.internal.engine;

import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.internal.admin.BrokersUnavailableException;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.kubernetes.internal.call.session.ClusterRef;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.step.RegisteredBrokers;
import dev.slipway.kubernetes.internal.step.restart.FailingClusterAdmin;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class WaitingForBrokersTest {
  private static final String REASON = "requests to the brokers failed: TimeoutException: timeout";

  @Test
  void reportsLastFailureAtTimeout() {
    assertThatThrownBy(() ->
            RegisteredBrokers.await(
                "c", 3, new FailingClusterAdmin(9, REASON).client(), shortTracker()))
        .isInstanceOf(NotReadyException.class)
        .satisfies(hasCode(FailureCode.NODES_NOT_READY))
        .hasMessageContainingAll("Cluster 'c'", REASON);
  }

  @Test
  void retriesUntilBrokersRespond() {
    Iterator<Boolean> unavailable = List.of(true, true, false).iterator();
    ProgressTracker longTracker =
        new ProgressTracker(ClusterRef.NONE, Deadline.exact(Duration.ofHours(1)), progress -> {});

    assertThat(longTracker.<String>whenBrokersRespond("await", () -> respond(unavailable.next())))
        .isEqualTo("response");
    assertThatThrownBy(() -> shortTracker().whenBrokersRespond("await", () -> respond(true)))
        .isInstanceOf(BrokersUnavailableException.class)
        .hasMessage(REASON);
  }

  private static String respond(boolean unavailable) {
    if (unavailable) {
      throw new BrokersUnavailableException(REASON, new TimeoutException());
    }
    return "response";
  }

  private static ProgressTracker shortTracker() {
    return new ProgressTracker(
        ClusterRef.NONE, Deadline.exact(Duration.ofMillis(100)), progress -> {});
  }
}
