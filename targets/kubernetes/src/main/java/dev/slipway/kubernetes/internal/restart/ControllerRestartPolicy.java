package dev.slipway.kubernetes.internal.restart;

import dev.slipway.core.plan.NodePlan;
import dev.slipway.core.probe.ControllerLook;
import dev.slipway.kubernetes.internal.access.KubernetesAccess;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The policy for KRaft controllers: the leader is the last, and a controller restarts only while
 * all others are members of the quorum and have caught up. The status is requested from the
 * controllers themselves, since the restart may be necessary to repair the brokers.
 *
 * @param status returns the current status of the quorum
 */
record ControllerRestartPolicy(Supplier<ControllerLook> status) implements RestartPolicy {
  private static final Duration ANSWER = Duration.ofSeconds(2);

  static ControllerRestartPolicy of(KubernetesAccess access) {
    return new ControllerRestartPolicy(() -> access.quorum(access.plan().voters(), ANSWER));
  }

  @Override
  public Last last() {
    ControllerLook now = status.get();
    return now.leader().isPresent()
        ? Last.of(now.leader().getAsInt())
        : Last.unknown(now.whyNotWhole().orElse("no controller leads"));
  }

  @Override
  public Optional<String> whyNotNow(NodePlan controller) {
    ControllerLook now = status.get();
    return now.whyNotWhole()
        .filter(reason -> !now.behind().equals(List.of(controller.id())))
        .or(
            () ->
                Optional.of("controllers " + now.strangers() + " have not joined the quorum yet")
                    .filter(reason -> !now.strangers().isEmpty()));
  }

  @Override
  public void close() {}
}
