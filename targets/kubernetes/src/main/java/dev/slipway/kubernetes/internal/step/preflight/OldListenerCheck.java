package dev.slipway.kubernetes.internal.step.preflight;

import dev.slipway.core.internal.advice.Operation;
import dev.slipway.core.internal.plan.LiveListeners;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import java.util.Optional;

/**
 * Refuses {@code keepOldListenersFor} if an old address stops working when its broker restarts. The
 * old Service can stay, but it needs the same listener and certificate in the new pod.
 */
public final class OldListenerCheck {
  private OldListenerCheck() {}

  /** Throws an {@link ApplyException} if the address of a deployed listener can't be kept. */
  public static void run(ClusterPlan deployed, ClusterPlan next) {
    for (ListenerPlan old : deployed.listeners()) {
      Optional<String> reason =
          old.opensOutside() && !LiveListeners.canChange(next)
              ? whyNotKept(old, deployed, next)
              : Optional.empty();
      if (reason.isPresent()) {
        throw new ApplyException(
            FailureCode.UNSUPPORTED_CHANGE,
            "Cluster '"
                + next.name()
                + "': "
                + Operation.KEEP_OLD_LISTENERS
                + " can't keep the addresses of listener "
                + old.name()
                + ", because the brokers restart "
                + reason.get()
                + "; nothing was changed"
                + "\n  fix: add the new exposure as a listener of another name, move the clients, then remove the old listener without "
                + Operation.KEEP_OLD_LISTENERS);
      }
    }
  }

  private static Optional<String> whyNotKept(
      ListenerPlan old, ClusterPlan deployed, ClusterPlan next) {
    Optional<ListenerPlan> same =
        next.listeners().stream()
            .filter(listener -> listener.name().equals(old.name()))
            .findFirst();
    if (same.isEmpty() || same.get().port() != old.port()) {
      return Optional.of("without port " + old.port());
    }
    if (hasHostPort(old) && !hasHostPort(same.get())) {
      return Optional.of("without the host port");
    }
    boolean keepsHosts =
        deployed.brokerIds().stream()
            .filter(next.brokerIds()::contains)
            .allMatch(id ->
                host(deployed, id, old).isEmpty()
                    || host(deployed, id, old).equals(host(next, id, old)));
    return Optional.of("with a certificate for the new hosts")
        .filter(reason -> old.security().encrypts() && !keepsHosts);
  }

  private static boolean hasHostPort(ListenerPlan listener) {
    return listener.allotment().filter(given -> given.needs().hostPort()).isPresent();
  }

  private static Optional<String> host(ClusterPlan plan, int broker, ListenerPlan listener) {
    return plan.broker(broker).listener(listener.kafkaName()).advertised().hostWhenKnown();
  }
}
