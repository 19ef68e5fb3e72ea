package dev.slipway.kubernetes.internal.step.listener;

import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.model.ExposureNeeds.ServiceType;
import dev.slipway.core.plan.Allotment;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.kubernetes.internal.call.observe.FactsReader;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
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
    await(
        plan,
        plan.lateServices(),
        "; waiting for its load balancer while the brokers run",
        "; the brokers run, and advertise their other addresses");
  }

  /** Waits until these Services have the addresses for which brokers will restart. */
  public void awaitBeforeRestart(ClusterPlan plan, List<String> services) {
    await(
        plan,
        services,
        "; waiting for its load balancer while the brokers run",
        "; no broker has restarted, so they keep their present addresses");
  }

  /** Waits for the addresses of brokers that don't run yet, and returns whether all are there. */
  public boolean awaitBeforeStart(ClusterPlan plan, List<String> services, Deadline limit) {
    tracker.report(
        "advertise",
        "new brokers wait for their load balancers, at most " + limit.limit().toSeconds() + " s");
    return services.stream().allMatch(service -> awaitAddress(plan, service, limit.left()));
  }

  /** Waits until the bootstrap load balancers and those behind DNS names have addresses. */
  public void awaitNamed(ClusterPlan plan) {
    await(plan, pendingNamed(plan), "", "");
  }

  /**
   * Returns the Services of bootstrap load balancers, and of those behind DNS names, that have no
   * address.
   */
  public List<String> pendingNamed(ClusterPlan plan) {
    List<String> pending = new ArrayList<>();
    for (ListenerPlan listener : plan.listeners()) {
      listener
          .allotment()
          .filter(given -> given.needs().hasServices(ServiceType.LOAD_BALANCER))
          .ifPresent(given ->
              pending.addAll(
                  given.needs().hostSource().isPresent()
                      ? listener.services()
                      : given.bootstrap().map(Allotment.Bootstrap::service).stream().toList()));
    }
    if (!pending.isEmpty()) {
      client
          .services()
          .inNamespace(PodNames.namespace(plan, NodeRole.BROKER))
          .withLabels(Ownership.selector(plan.name()))
          .list()
          .getItems()
          .stream()
          .filter(service -> !FactsReader.loadBalancerAddresses(service).isEmpty())
          .forEach(service -> pending.remove(service.getMetadata().getName()));
    }
    return pending;
  }

  private void await(ClusterPlan plan, List<String> services, String meanwhile, String afterwards) {
    for (String service : services) {
      tracker.report("advertise", "Service " + service + " has no address yet" + meanwhile);
      if (!awaitAddress(plan, service, tracker.left())) {
        throw new NotReadyException(
            FailureCode.ADDRESS_UNAVAILABLE,
            "Cluster '"
                + plan.name()
                + "': Service "
                + service
                + " has no address within "
                + tracker.limit().toSeconds()
                + " s, since no load balancer was assigned"
                + afterwards
                + "\n"
                + "  fix: check the events of the Service for the reason, then deploy again",
            List.of());
      }
    }
  }

  private boolean awaitAddress(ClusterPlan plan, String service, Duration limit) {
    try {
      client
          .services()
          .inNamespace(PodNames.namespace(plan, NodeRole.BROKER))
          .withName(service)
          .waitUntilCondition(
              there -> there != null && !FactsReader.loadBalancerAddresses(there).isEmpty(),
              limit.toMillis(),
              TimeUnit.MILLISECONDS);
      return true;
    } catch (KubernetesClientTimeoutException e) {
      return false;
    }
  }
}
