package dev.slipway.kubernetes.internal.step.restart;

import dev.slipway.core.internal.protocol.ControllerLook;
import dev.slipway.core.plan.NodePlan;
import dev.slipway.kubernetes.internal.call.session.NameList;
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

  @Override
  public Last last() {
    ControllerLook now = status.get();
    return now.leader().isPresent()
        ? Last.of(now.leader().getAsInt())
        : Last.unknown(now.whyNotWhole().orElse("the KRaft quorum has no leader"));
  }

  @Override
  public Optional<String> whyNotNow(NodePlan controller) {
    ControllerLook now = status.get();
    return now.whyNotWhole()
        .filter(reason -> !now.behind().equals(List.of(controller.id())))
        .or(() ->
            Optional.of(
                    "the KRaft quorum does not include "
                        + NameList.of("controller", now.strangers())
                        + " yet")
                .filter(reason -> !now.strangers().isEmpty()));
  }
}
