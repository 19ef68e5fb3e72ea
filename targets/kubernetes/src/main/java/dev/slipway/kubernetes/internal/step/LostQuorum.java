package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.kubernetes.internal.call.access.KubernetesAccess;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import java.time.Duration;

/**
 * Detects a KRaft quorum that needs removed controllers for its majority. Brokers stay ready
 * without a quorum, but can't change anything.
 */
final class LostQuorum {
  private static final Duration ELECTION = Duration.ofSeconds(15);
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(2);

  private LostQuorum() {}

  /** Checks whether a plan adds controllers to a quorum that elects no leader. */
  static boolean awaits(ClusterPlan planned, ClusterPlan deployed, TargetContext target) {
    if (!UpdateVoters.canChangeMembers(deployed)
        || planned.voters().size() <= deployed.voters().size()) {
      return false;
    }
    try (KubernetesAccess access = new KubernetesAccess(target, deployed)) {
      return !Deadline.adaptive(ELECTION)
          .until(
              Duration.ofMillis(200),
              () -> access.quorum(deployed.voters(), RESPONSE_TIMEOUT).leader().isPresent());
    }
  }
}
