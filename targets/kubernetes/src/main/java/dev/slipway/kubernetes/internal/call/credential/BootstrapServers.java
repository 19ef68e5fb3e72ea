package dev.slipway.kubernetes.internal.call.credential;

import dev.slipway.core.plan.Advertised;
import dev.slipway.core.plan.BrokerPlan;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.ListenerPlan.Audience;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.call.session.PagedList;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the addresses at which applications first connect to each listener. */
public final class BootstrapServers {
  /** The number of brokers in an address. Further brokers then change no Secret of a user. */
  private static final int MAX_BROKERS = 3;

  private final Supplier<Collection<Pod>> reader;
  private final ClusterPlan plan;
  private final Map<String, Optional<String>> byListener = new HashMap<>();
  private @Nullable Collection<Pod> pods;

  BootstrapServers(KubernetesClient client, ClusterPlan plan) {
    this(
        plan,
        () ->
            PagedList.of(
                client
                    .pods()
                    .inNamespace(PodNames.namespace(plan, NodeRole.BROKER))
                    .withLabels(Ownership.selector(plan.name()))));
  }

  /**
   * Creates the addresses of a plan.
   *
   * @param reader reads the pods of the brokers, if an address depends on them
   */
  public BootstrapServers(ClusterPlan plan, Supplier<Collection<Pod>> reader) {
    this.reader = reader;
    this.plan = plan;
  }

  /** Returns the value of {@code bootstrap.servers}; empty while an address is unknown. */
  public Optional<String> of(ListenerPlan listener) {
    return byListener.computeIfAbsent(listener.name(), name -> find(listener));
  }

  /** Checks whether a Service of a listener has yet to get its port or address. */
  boolean awaitsService(ListenerPlan listener) {
    return listener.awaitedBootstrapService().isPresent()
        || brokers()
            .anyMatch(broker ->
                broker.listener(listener.kafkaName()).advertised().awaitedService().isPresent());
  }

  private Stream<BrokerPlan> brokers() {
    return plan.brokers().stream().limit(MAX_BROKERS);
  }

  private Optional<String> find(ListenerPlan listener) {
    if (listener.audience() == Audience.CLIENTS) {
      // The host of a broker is <pod>.<headless Service>.<namespace>.svc.<domain>.
      return Optional.of(
          plan.workload(NodeRole.BROKER).orElseThrow().clientService()
              + "."
              + plan.brokers().get(0).host().split("\\.", 3)[2]
              + ":"
              + listener.port());
    }
    if (listener.awaitedBootstrapService().isPresent()) {
      return Optional.empty();
    }
    if (listener.bootstrapAddress().isPresent()) {
      return Optional.of(
          listener.bootstrapAddresses().stream()
              .map(Endpoint::toString)
              .collect(Collectors.joining(",")));
    }
    List<Optional<Endpoint>> addresses =
        brokers().map(broker -> address(broker, listener)).toList();
    return addresses.stream().allMatch(Optional::isPresent)
        ? Optional.of(
            addresses.stream()
                .flatMap(Optional::stream)
                .map(Endpoint::toString)
                .sorted()
                .distinct()
                .collect(Collectors.joining(",")))
        : Optional.empty();
  }

  private Optional<Endpoint> address(BrokerPlan broker, ListenerPlan listener) {
    Advertised advertised = broker.listener(listener.kafkaName()).advertised();
    if (advertised.portOfMachine().isEmpty()) {
      return advertised.whenKnown();
    }
    if (pods == null) {
      pods = reader.get();
    }
    return pods.stream()
        .filter(pod -> pod.getMetadata().getName().equals(broker.name()))
        .flatMap(pod -> Stream.ofNullable(pod.getStatus().getHostIP()))
        .map(host -> new Endpoint(host, advertised.portOfMachine().getAsInt()))
        .findFirst();
  }
}
