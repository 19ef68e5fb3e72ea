package dev.slipway.kubernetes.internal.listener;

import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.kubernetes.internal.observe.FactsReader;
import dev.slipway.kubernetes.internal.session.PodNames;
import dev.slipway.kubernetes.internal.session.ProgressTracker;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientTimeoutException;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Waits for the addresses of load balancers, which are assigned some time after their Services are
 * created.
 */
public final class LoadBalancerAwaiter {
  private final KubernetesClient client;
  private final ProgressTracker tracker;

  public LoadBalancerAwaiter(KubernetesClient client, ProgressTracker tracker) {
    this.client = client;
    this.tracker = tracker;
  }

  /** Waits until every Service of the plan that needs an address has one. */
  public void await(ClusterPlan plan) {
    for (String service : plan.lateServices()) {
      tracker.report(
          "advertise", "Service " + service + " has no address yet; brokers run without it");
      try {
        client
            .services()
            .inNamespace(PodNames.namespace(plan, NodeRole.BROKER))
            .withName(service)
            .waitUntilCondition(
                there -> there != null && !FactsReader.loadBalancerAddresses(there).isEmpty(),
                tracker.left().toMillis(),
                TimeUnit.MILLISECONDS);
      } catch (KubernetesClientTimeoutException e) {
        throw new NotReadyException(
            FailureCode.ADDRESS_UNAVAILABLE,
            "Cluster '"
                + plan.name()
                + "': Service "
                + service
                + " has no address within "
                + tracker.limit().toSeconds()
                + " s (expected: one from a load balancer); the brokers run, and advertise their"
                + " other addresses\n"
                + "  fix: check the events of the Service for the reason, then deploy again",
            List.of(),
            e);
      }
    }
  }
}
