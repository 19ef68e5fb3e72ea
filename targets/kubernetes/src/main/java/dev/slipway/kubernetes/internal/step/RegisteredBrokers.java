package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Waits for the registration of brokers. */
public final class RegisteredBrokers {
  private RegisteredBrokers() {}

  public static void await(
      String cluster, int brokers, ClusterAdmin admin, ProgressTracker tracker) {
    Optional<String> reason =
        tracker
            .deadline()
            .poll(Duration.ofMillis(200), () -> admin.whyNotComplete(brokers), Optional::isEmpty);
    if (reason.isPresent()) {
      throw new NotReadyException(
          FailureCode.NODES_NOT_READY,
          "Cluster '"
              + cluster
              + "': not every broker is registered within "
              + tracker.limit().toSeconds()
              + " s ("
              + reason.get()
              + ")\n  fix: check the logs of the missing brokers, then deploy again",
          List.of());
    }
    tracker.report("await", "all brokers are registered");
  }
}
