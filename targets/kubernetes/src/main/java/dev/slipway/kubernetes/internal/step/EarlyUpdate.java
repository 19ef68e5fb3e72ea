package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.model.UserSpec;
import dev.slipway.core.plan.ClusterPlan;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Changes topics, dynamic settings and permissions through the running brokers, so that they don't
 * depend on a long wait of the deployment.
 */
final class EarlyUpdate {
  private static final Duration MAX_SHORT_WAIT = Duration.ofMinutes(1);

  private final Rollout rollout;
  private final Predicate<String> isReady;
  private final Deadline shortWait;
  private Object awaited = "";
  private boolean isDone;

  EarlyUpdate(Rollout rollout, Predicate<String> isReady) {
    this.isReady = isReady;
    this.rollout = rollout;
    this.shortWait = shortWait(rollout);
    // A restart without a change has nothing to update.
    this.isDone = rollout.difference().isOnlyRestart();
  }

  /** Returns the limit after which a wait counts as long. */
  static Deadline shortWait(Rollout rollout) {
    return Deadline.exact(
        Collections.min(List.of(MAX_SHORT_WAIT, rollout.context().tracker().limit().dividedBy(4))));
  }

  /**
   * Makes the changes before credentials are issued, if the cluster serves. Permissions stay if a
   * user is added, since that user may replace another one and has no credentials yet.
   */
  static void run(Rollout rollout) {
    UpdateRunningBrokers.update(rollout);
    if (rollout
        .serving()
        .filter(now -> users(now).containsAll(users(rollout.plan())))
        .isPresent()) {
      UpdatePermissions.update(rollout);
    }
  }

  private static Set<String> users(ClusterPlan plan) {
    return plan.spec().security().stream()
        .flatMap(security -> security.users().stream())
        .map(UserSpec::name)
        .collect(Collectors.toSet());
  }

  /**
   * Makes the changes once, when a wait has become long.
   *
   * @param what the subject of the wait; another one begins a new wait
   */
  void runIfWaitIsLong(Object what) {
    if (!what.equals(awaited)) {
      awaited = what;
      shortWait.restart();
    } else if (!isDone && shortWait.passed() && rollout.serving(isReady).isPresent()) {
      isDone = true;

      UpdateRunningBrokers.update(rollout);
      UpdatePermissions.update(rollout);
    }
  }
}
