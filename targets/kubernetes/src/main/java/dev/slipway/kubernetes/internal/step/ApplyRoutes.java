package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.plan.Advertised;
import dev.slipway.core.plan.BrokerPlan;
import dev.slipway.core.plan.ListenerEndpoints;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.change.Step.Kind;
import dev.slipway.kubernetes.internal.difference.Difference;
import dev.slipway.kubernetes.internal.listener.LoadBalancerAwaiter;
import dev.slipway.kubernetes.internal.observe.BrokerConfigFiles;
import dev.slipway.kubernetes.internal.observe.BrokerListeners;
import dev.slipway.kubernetes.internal.pods.PodHealth;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Applies the routes of exposures. A running cluster is changed further only when they are
 * accepted. If its brokers restart for new addresses, these must be there and lead to them. So no
 * broker gives up an address for one that doesn't work. A new cluster starts meanwhile.
 */
final class ApplyRoutes implements DeploymentStep {
  @Override
  public List<Step> changes(Difference difference) {
    return DeploymentSteps.objects(Kind.ROUTES, difference);
  }

  @Override
  public void run(Rollout rollout) {
    rollout.apply(Kind.ROUTES);
    if (rollout.difference().pods().isEmpty()) {
      return;
    }
    DeployContext context = rollout.context();
    List<String> late = lateServices(rollout);
    if (!late.isEmpty()
        || rollout.difference().listeners().restartsForAddresses()
        || AwaitExposures.isPending(context, rollout.difference())) {
      UpdateRunningBrokers.update(rollout);
      UpdatePermissions.update(rollout);
      new AwaitExposures().run(rollout);
    }
    if (!late.isEmpty()) {
      context
          .requests()
          .run(
              () ->
                  new LoadBalancerAwaiter(context.client(), context.tracker())
                      .awaitBeforeRestart(rollout.plan(), late));
      // This plans again, with the addresses.
      new ApplyServices().run(rollout);
    }
    if (rollout.difference().listeners().restartsForAddresses() && rollout.serving().isPresent()) {
      rollout.access().updatePlan(rollout.plan());
      context.listeners().requireNewAddresses(rollout.access());
    }
  }

  /**
   * Returns the Services without an address, of running brokers that would lose an address in a
   * restart. Other brokers start without theirs, since some load balancers wait for a running pod.
   */
  private static List<String> lateServices(Rollout rollout) {
    if (rollout.plan().listenersChangeLive()) {
      return List.of();
    }
    Map<String, Pod> pods = rollout.difference().pods();
    Map<String, BrokerListeners> files =
        BrokerConfigFiles.listeners(rollout.difference().observed().light().toList());
    List<String> services = new ArrayList<>();
    for (BrokerPlan broker : rollout.plan().brokers()) {
      Pod pod = pods.get(broker.name());
      BrokerListeners file = files.get(broker.name());
      List<String> known =
          broker.listeners().stream()
              .filter(listener -> !listener.advertised().comesLater())
              .map(ListenerEndpoints::listener)
              .toList();
      if (pod != null
          && PodHealth.runs(pod)
          && file != null
          && !known.containsAll(file.advertised().keySet())) {
        broker.listeners().stream()
            .map(ListenerEndpoints::advertised)
            .filter(Advertised::comesLater)
            .forEach(late -> late.awaitedService().ifPresent(services::add));
      }
    }
    return services;
  }
}
