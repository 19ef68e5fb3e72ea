package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.internal.plan.LiveListeners;
import dev.slipway.core.plan.Advertised;
import dev.slipway.core.plan.BrokerPlan;
import dev.slipway.core.plan.ListenerEndpoints;
import dev.slipway.kubernetes.change.Step.Kind;
import dev.slipway.kubernetes.internal.call.changeset.ChangeStep;
import dev.slipway.kubernetes.internal.call.observe.BrokerConfigFiles;
import dev.slipway.kubernetes.internal.call.observe.BrokerListeners;
import dev.slipway.kubernetes.internal.call.pods.PodHealth;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import dev.slipway.kubernetes.internal.step.listener.LoadBalancerAwaiter;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/**
 * Applies the routes of exposures. A running cluster is changed further only when they are
 * accepted. If its brokers restart for new addresses, these must be there and lead to them. So no
 * broker gives up an address for one that doesn't work. A new cluster starts meanwhile.
 */
final class ApplyRoutes implements DeploymentStep {
  @Override
  public Kind kind() {
    return Kind.ROUTES;
  }

  @Override
  public List<ChangeStep> changes(Difference difference) {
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
      EarlyUpdate.run(rollout);
      new AwaitExposures().run(rollout);
    }
    if (!late.isEmpty()) {
      context
          .requests()
          .run(() ->
              new LoadBalancerAwaiter(context.client(), context.tracker())
                  .awaitBeforeRestart(rollout.plan(), late));
      // This plans again, with the addresses.
      new ApplyServices().run(rollout);
    }
    if (rollout.serving().isPresent()) {
      awaitAddressesOfNewBrokers(rollout);
      if (rollout.difference().listeners().restartsForAddresses()) {
        rollout.access().updatePlan(rollout.plan());
        context.listeners().requireNewAddresses(rollout.access());
      }
    }
  }

  /**
   * Waits a short time for the load balancers of added brokers. If these brokers have to start
   * without addresses, new partitions are created first, since no client could reach them there.
   */
  private static void awaitAddressesOfNewBrokers(Rollout rollout) {
    List<String> services =
        rollout.plan().brokers().stream()
            .filter(broker -> !rollout.difference().pods().containsKey(broker.name()))
            .flatMap(ApplyRoutes::lateServices)
            .toList();
    if (services.isEmpty()) {
      return;
    }
    DeployContext context = rollout.context();
    LoadBalancerAwaiter loadBalancers =
        new LoadBalancerAwaiter(context.client(), context.tracker());
    AtomicBoolean haveAddresses = new AtomicBoolean();
    context
        .requests()
        .run(() ->
            haveAddresses.set(
                loadBalancers.awaitBeforeStart(
                    rollout.plan(), services, EarlyUpdate.shortWait(rollout))));
    if (haveAddresses.get()) {
      new ApplyServices().run(rollout);
    } else {
      EarlyUpdate.run(rollout);
    }
  }

  /**
   * Returns the Services without an address, of running brokers that would lose an address in a
   * restart. Other brokers start without theirs, since some load balancers wait for a running pod.
   */
  private static List<String> lateServices(Rollout rollout) {
    if (LiveListeners.canChange(rollout.plan())) {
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
        lateServices(broker).forEach(services::add);
      }
    }
    return Collections.unmodifiableList(services);
  }

  private static Stream<String> lateServices(BrokerPlan broker) {
    return broker.listeners().stream()
        .map(ListenerEndpoints::advertised)
        .filter(Advertised::comesLater)
        .flatMap(late -> late.awaitedService().stream());
  }
}
