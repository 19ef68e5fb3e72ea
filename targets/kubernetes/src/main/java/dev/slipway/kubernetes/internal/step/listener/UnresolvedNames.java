package dev.slipway.kubernetes.internal.step.listener;

import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.model.ExposureNeeds.ServiceType;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.call.session.RequestExecutor;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Finds the DNS names of load balancers and routes that have no record yet. */
public final class UnresolvedNames {
  private static final int MAX_NAMES = 5;

  private UnresolvedNames() {}

  /**
   * Warns of names that don't resolve on this computer. A deployment doesn't wait for them, since
   * they may be in a zone that only the clients see.
   */
  public static void report(ClusterPlan plan, RequestExecutor requests, ProgressTracker tracker) {
    for (ListenerPlan listener : plan.listeners()) {
      List<String> unresolved =
          requests
              .atOnce(
                  hosts(listener)
                      .<Supplier<Optional<String>>>map(
                          host -> () -> Optional.of(host).filter(UnresolvedNames::isUnresolved))
                      .toList())
              .stream()
              .flatMap(Optional::stream)
              .toList();
      if (!unresolved.isEmpty()) {
        tracker.warn(
            "dns",
            "listener "
                + listener.name()
                + ": these names don't resolve from here yet: "
                + ShortList.of(unresolved, MAX_NAMES)
                + "; clients need DNS records that lead to "
                + (listener.allotment().orElseThrow().needs().hasServices(ServiceType.CLUSTER_IP)
                    ? "the ingress or gateway controller"
                    : "the load balancers"));
      }
    }
  }

  private static Stream<String> hosts(ListenerPlan listener) {
    return Stream.concat(
            listener.allotment().flatMap(given -> given.needs().bootstrapHost()).stream(),
            listener.allotment().stream()
                .filter(given -> given.needs().hostSource().isPresent())
                .filter(given ->
                    given.needs().hasServices(ServiceType.CLUSTER_IP)
                        || given.needs().hasServices(ServiceType.LOAD_BALANCER))
                .flatMap(given -> given.shares().stream())
                .flatMap(share -> share.advertised().hostWhenKnown().stream()))
        .distinct();
  }

  private static boolean isUnresolved(String host) {
    return new InetSocketAddress(host, 0).isUnresolved();
  }
}
