package dev.slipway.core.planning.internal.address;

import dev.slipway.core.internal.layout.NodeLayout;
import dev.slipway.core.model.ListenerSpec;
import dev.slipway.core.plan.Advertised;
import dev.slipway.core.plan.Allotment;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.ListenerEndpoints;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.ListenerSecurity;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.planning.internal.input.KubernetesPorts;
import dev.slipway.core.planning.internal.input.ListenerProtocols;
import dev.slipway.core.planning.internal.input.PlanningContext;
import dev.slipway.core.planning.internal.input.SecurityStage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Plans the listeners with their ports, and the addresses at which each broker binds and advertises
 * them.
 */
public final class ListenerPlanner {
  /** The index of the listener for clients in the cluster. */
  public static final int CLIENT = 0;

  /** The index of the listener for connections between brokers. */
  public static final int INTERNAL = 1;

  /** The index of the first specified listener. */
  public static final int FIRST_EXTERNAL = 2;

  private final PlanningContext inputs;
  private final AddressScheme addresses;

  public ListenerPlanner(PlanningContext inputs, AddressScheme addresses) {
    this.inputs = inputs;
    this.addresses = addresses;
  }

  public List<ListenerPlan> listeners() {
    List<ListenerPlan> listeners = new ArrayList<>();
    ListenerProtocols protocols = new ListenerProtocols(inputs);
    NodeLayout layout = inputs.names().layout(NodeRole.BROKER);
    listeners.add(
        inside(
            ListenerProtocols.CLIENT,
            layout.clientListener(),
            addresses.commonPort(inputs.spec().kafka().clientPort()),
            ListenerPlan.Audience.CLIENTS,
            protocols.of(ListenerProtocols.CLIENT)));
    listeners.add(
        inside(
            "internal",
            layout.internalListener(),
            addresses.commonPort(inputs.internalPort()),
            ListenerPlan.Audience.BROKERS,
            protocols.ofBrokers()));
    List<Integer> ports = externalPorts();
    List<ListenerSpec> external = inputs.spec().listeners();
    ListenerAllocator allocator = new ListenerAllocator(inputs, addresses);
    for (int i = 0; i < external.size(); i++) {
      ListenerSpec listener = external.get(i);
      if (!listener.hasExposure()) {
        listeners.add(
            inside(
                listener.name(),
                kafkaName(listener.name()),
                addresses.commonPort(ports.get(i)),
                ListenerPlan.Audience.CLIENTS,
                protocols.of(listener.name())));
        continue;
      }
      listeners.add(
          new ListenerPlan(
              listener.name(),
              kafkaName(listener.name()),
              addresses.commonPort(ports.get(i)),
              ListenerPlan.Audience.OUTSIDERS,
              Optional.of(listener.exposure()),
              Optional.of(
                  allocator.allocate(
                      listener.name(),
                      FIRST_EXTERNAL + i,
                      ports.get(i),
                      inputs.needs().needs().get(i))),
              protocols.of(listener.name())));
    }
    if (SecurityStage.of(inputs).hasTemporaryListeners()) {
      listeners.add(
          inside(
              SecurityStage.TEMPORARY_LISTENER,
              kafkaName(SecurityStage.TEMPORARY_LISTENER),
              KubernetesPorts.MIGRATION,
              ListenerPlan.Audience.BROKERS,
              protocols.mutualTls()));
    }
    return listeners;
  }

  /** Returns the addresses of every listener of one broker. */
  public List<ListenerEndpoints> endpoints(int broker, List<ListenerPlan> listeners) {
    List<ListenerEndpoints> endpoints = new ArrayList<>(listeners.size());
    for (int i = 0; i < listeners.size(); i++) {
      int place = i;
      ListenerPlan listener = listeners.get(i);
      endpoints.add(
          listener
              .allotment()
              .map(given -> outside(broker, place, listener, given.shares().get(broker)))
              .orElseGet(() -> inside(broker, place, listener)));
    }
    return endpoints;
  }

  /** Returns the listener at which brokers connect to each other. */
  public static ListenerPlan interBroker(PlanningContext inputs, List<ListenerPlan> listeners) {
    return listeners.get(
        SecurityStage.of(inputs).usesTemporaryListeners() ? listeners.size() - 1 : INTERNAL);
  }

  /** Returns the name that a listener of the specification has in Kafka's settings. */
  public static String kafkaName(String name) {
    return name.toUpperCase(Locale.ROOT).replace('-', '_');
  }

  /**
   * Returns the port of each specified listener: the specified one, otherwise the current one,
   * otherwise the first free one. The port of a listener that is being removed isn't reused yet.
   */
  private List<Integer> externalPorts() {
    Map<String, Integer> running = addresses.listenerPorts();
    Set<Integer> used = new HashSet<>();
    used.add(inputs.spec().kafka().clientPort());
    used.add(inputs.internalPort());
    if (inputs.measuresNodes()) {
      used.add(KubernetesPorts.KAFKA_METRICS);
    }
    inputs.rules().ifPresent(rules -> used.addAll(rules.reservedPorts()));
    inputs.spec().listeners().forEach(listener -> listener.port().ifPresent(used::add));
    Map<String, Integer> kept = new HashMap<>(running);
    kept.values().removeIf(used::contains);
    used.addAll(running.values());
    List<Integer> ports = new ArrayList<>();
    for (ListenerSpec listener : inputs.spec().listeners()) {
      int port =
          listener
              .port()
              .orElseGet(() ->
                  Optional.ofNullable(kept.get(kafkaName(listener.name())))
                      .orElseGet(() -> free(used)));
      used.add(port);
      ports.add(port);
    }
    return ports;
  }

  private static int free(Set<Integer> used) {
    return IntStream.iterate(KubernetesPorts.FIRST_EXTERNAL, candidate -> candidate + 1)
        .filter(candidate -> !used.contains(candidate))
        .findFirst()
        .orElseThrow();
  }

  private ListenerPlan inside(
      String name,
      String kafkaName,
      int port,
      ListenerPlan.Audience audience,
      ListenerSecurity security) {
    return new ListenerPlan(
        name, kafkaName, port, audience, Optional.empty(), Optional.empty(), security);
  }

  private ListenerEndpoints inside(int broker, int index, ListenerPlan listener) {
    Endpoint reached = addresses.broker(broker, index, listener.port());
    return new ListenerEndpoints(
        listener.kafkaName(),
        new Endpoint(addresses.bindHost(), reached.port()),
        reached,
        new Advertised.Known(reached, addresses.source()));
  }

  /**
   * Returns the addresses of a listener for external clients. On the embedded target, clients
   * connect directly to the port that the broker binds.
   */
  private ListenerEndpoints outside(
      int broker, int index, ListenerPlan listener, Allotment.Share share) {
    Endpoint reached = addresses.exposed(broker, index, listener.port(), share.port());
    return new ListenerEndpoints(
        listener.kafkaName(),
        new Endpoint(addresses.bindHost(), reached.port()),
        reached,
        share.advertised());
  }
}
