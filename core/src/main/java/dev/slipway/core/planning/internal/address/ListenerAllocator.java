package dev.slipway.core.planning.internal.address;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.internal.listener.ListenerNeeds;
import dev.slipway.core.internal.machine.KubernetesNodes;
import dev.slipway.core.model.ExposureNeeds;
import dev.slipway.core.model.ExposureNeeds.ServiceType;
import dev.slipway.core.model.HostSource;
import dev.slipway.core.model.NodeAddressType;
import dev.slipway.core.plan.AddressSource;
import dev.slipway.core.plan.Advertised;
import dev.slipway.core.plan.Allotment;
import dev.slipway.core.plan.Allotment.Share;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.planning.internal.input.ExposureServices;
import dev.slipway.core.planning.internal.input.PlanningContext;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Allocates ports, Services and advertised addresses to the listeners for external clients. */
public final class ListenerAllocator {
  private final PlanningContext inputs;
  private final AddressScheme addresses;
  private final Iterator<Integer> mappedAndFree;

  ListenerAllocator(PlanningContext inputs, AddressScheme addresses) {
    this.inputs = inputs;
    this.addresses = addresses;
    this.mappedAndFree = mappedAndFree(inputs).iterator();
  }

  /**
   * Returns the NodePorts that are mapped to other addresses, unused, and not requested by a
   * listener.
   */
  private static Set<Integer> mappedAndFree(PlanningContext inputs) {
    if (!(inputs.facts() instanceof KubernetesFacts facts) || facts.mappedNodePorts().isEmpty()) {
      return Set.of();
    }
    Set<Integer> free = new TreeSet<>(facts.mappedNodePorts().keySet());
    free.removeAll(facts.takenNodePorts());
    free.removeAll(facts.assignedNodePorts().values());
    free.removeAll(ListenerNeeds.of(inputs.spec()).namedNodePorts());
    return Collections.unmodifiableSet(free);
  }

  /**
   * Returns the allocation for one listener for external clients.
   *
   * @param listener the name of the listener
   * @param index the index of the listener among those of a broker
   * @param port the port of the listener in each pod on Kubernetes
   */
  Allotment allocate(String listener, int index, int port, ExposureNeeds needs) {
    return inputs.facts() instanceof KubernetesFacts facts
        ? new OnKubernetes(listener, index, port, needs, facts).allocate()
        : new Allotment(needs, onLoopback(index, needs), Optional.empty());
  }

  /**
   * Returns the allocation on the embedded target, where every broker has a port of its own: the
   * requested one or a reserved one.
   */
  private List<Share> onLoopback(int index, ExposureNeeds needs) {
    SortedSet<Integer> named = needs.namedPorts(inputs.brokers());
    AddressSource source = named.isEmpty() ? AddressSource.RESERVED_PORT : AddressSource.GIVEN_PORT;
    IntFunction<Optional<String>> given =
        needs
            .hostSource()
            .<IntFunction<Optional<String>>>map(
                hosts -> broker -> inputs.hostOfBroker(hosts, broker))
            .orElse(broker -> Optional.empty());
    return shares(broker -> {
      int port =
          named.isEmpty() ? addresses.broker(broker, index, 0).port() : named.first() + broker;
      String host = given.apply(broker).orElse(LoopbackAddresses.HOST);
      return new Share(
          Optional.empty(),
          OptionalInt.of(port),
          new Advertised.Known(new Endpoint(host, port), source));
    });
  }

  private List<Share> shares(IntFunction<Share> share) {
    return IntStream.range(0, inputs.brokers()).mapToObj(share).toList();
  }

  private static AddressSource source(HostSource source) {
    if (source instanceof HostSource.OfNodes) {
      return AddressSource.NODE_ADDRESS;
    }
    return source instanceof HostSource.Template
        ? AddressSource.TEMPLATE
        : AddressSource.GIVEN_HOST;
  }

  /** Returns the host of a listener in a value of the setting {@code advertised.listeners}. */
  static Optional<String> advertisedHost(String kafkaName, String setting) {
    String begin = kafkaName + "://";
    return Stream.of(setting.split(",", -1))
        .map(String::strip)
        .filter(entry -> entry.startsWith(begin) && entry.lastIndexOf(':') >= begin.length())
        .map(entry -> entry.substring(begin.length(), entry.lastIndexOf(':')))
        .map(host -> host.startsWith("[") ? host.substring(1, host.length() - 1) : host)
        .filter(host -> !host.isEmpty())
        .findFirst();
  }

  /** Allocates one listener on Kubernetes. */
  private final class OnKubernetes {
    private final String listener;
    private final int index;
    private final int listenerPort;
    private final ExposureNeeds needs;
    private final KubernetesFacts facts;

    /** The address of a Kubernetes node for each broker; empty if the exposure advertises none. */
    private final List<String> nodeAddresses;

    private OnKubernetes(
        String listener, int index, int listenerPort, ExposureNeeds needs, KubernetesFacts facts) {
      this.listener = listener;
      this.index = index;
      this.listenerPort = listenerPort;
      this.needs = needs;
      this.facts = facts;
      this.nodeAddresses =
          needs.hasServices(ServiceType.NODE_PORT)
                  && needs.hostSource().orElse(null) instanceof HostSource.OfNodes nodes
              ? ofKubernetesNodes(nodes)
              : List.of();
    }

    private Allotment allocate() {
      return new Allotment(needs, shares(this::share), bootstrap());
    }

    private Share share(int broker) {
      Optional<String> service = ExposureServices.ofBroker(inputs.names(), listener, needs, broker);
      OptionalInt port = port(broker, service);
      return new Share(service, port, advertised(broker, service, port));
    }

    private Optional<Allotment.Bootstrap> bootstrap() {
      if (!needs.hasBootstrapService()) {
        return Optional.empty();
      }
      String service = ExposureServices.ofBootstrap(inputs.names(), listener, needs);
      return Optional.of(new Allotment.Bootstrap(service, bootstrapAddress(service)));
    }

    /**
     * Returns a NodePort at the host of the first broker. Any other bootstrap address is allocated
     * as that of a broker before the first one. So its port stays the same when brokers are added,
     * and differs from theirs if these differ from each other.
     */
    private Endpoint bootstrapAddress(String service) {
      if (needs.bootstrapNodePort().isPresent()) {
        return atHost(
                0,
                needs.hostSource().orElseThrow(),
                Optional.of(service),
                needs.bootstrapNodePort())
            .whenKnown()
            .orElseThrow();
      }
      String host =
          needs
              .bootstrapHost()
              .or(() -> facts.loadBalancers().getOrDefault(service, List.of()).stream().findFirst())
              .orElse("");
      return new Endpoint(host, needs.clientPort(-1, listenerPort).orElseThrow());
    }

    private Advertised advertised(int broker, Optional<String> service, OptionalInt port) {
      if (needs.forwarded()) {
        return new Advertised.Known(
            addresses.broker(broker, index, listenerPort), addresses.source());
      }
      if (needs.machineOfOwn()) {
        return needs
            .ownNodeAddress()
            .map(type -> atItsNode(broker, type, port.orElseThrow()))
            .orElseGet(() -> new Advertised.OfMachine(port, service));
      }
      if (needs.hostSource().isPresent()) {
        return atHost(broker, needs.hostSource().get(), service, port);
      }
      return needs.hasServices(ServiceType.LOAD_BALANCER)
          ? atLoadBalancer(broker, service.orElseThrow(), port.orElseThrow())
          : atService(service.orElseThrow(), port.orElseThrow());
    }

    /** Returns the address at a specified host, or at any Kubernetes node. */
    private Advertised atHost(
        int broker, HostSource hosts, Optional<String> service, OptionalInt port) {
      String host =
          nodeAddresses.isEmpty()
              ? inputs.hostOfBroker(hosts, broker).orElse("")
              : nodeAddresses.get(broker);
      if (port.isEmpty()) {
        return new Advertised.PortOfService(host, service.orElseThrow(), source(hosts));
      }
      String mapped = nodeAddresses.isEmpty() ? null : facts.mappedNodePorts().get(port.getAsInt());
      return mapped == null
          ? new Advertised.Known(new Endpoint(host, port.getAsInt()), source(hosts))
          : new Advertised.Known(Endpoint.parse(mapped), AddressSource.MAPPED_PORT);
    }

    /**
     * Returns the address of the broker's Kubernetes node, of the preferred type if the node has
     * one.
     */
    private Advertised atItsNode(int broker, NodeAddressType preferred, int port) {
      String nodeName =
          facts.placement().getOrDefault(inputs.names().node(NodeRole.BROKER, broker), "");
      return facts.machines().stream()
          .filter(there -> there.name().equals(nodeName))
          .flatMap(there -> KubernetesNodes.addressPreferring(there, preferred).stream())
          .findFirst()
          .<Advertised>map(
              host -> new Advertised.Known(new Endpoint(host, port), AddressSource.MACHINE_ADDRESS))
          .orElseGet(() -> new Advertised.OfPlacement(port));
    }

    private Advertised atLoadBalancer(int broker, String service, int port) {
      List<String> given = facts.loadBalancers().getOrDefault(service, List.of());
      return advertisedHost(broker)
          .filter(given::contains)
          .or(() -> given.stream().findFirst())
          .<Advertised>map(
              host -> new Advertised.Known(new Endpoint(host, port), AddressSource.LOAD_BALANCER))
          .orElseGet(() -> new Advertised.OfLoadBalancer(service, port));
    }

    private Advertised atService(String service, int port) {
      String namespace =
          needs.clientNamespace().orElseGet(() -> inputs.names().namespace(NodeRole.BROKER));
      return new Advertised.Known(
          new Endpoint(service + "." + namespace + ".svc." + facts.clusterDomain(), port),
          AddressSource.SERVICE_NAME);
    }

    /** Returns the host that the running broker advertises for this listener. */
    private Optional<String> advertisedHost(int broker) {
      String kafkaName = ListenerPlanner.kafkaName(listener);
      return Optional.ofNullable(
              facts.advertisedListeners().get(inputs.names().node(NodeRole.BROKER, broker)))
          .flatMap(setting -> ListenerAllocator.advertisedHost(kafkaName, setting));
    }

    /**
     * Returns the port that clients connect to: the requested one, otherwise the NodePort that the
     * Service has, otherwise an unused one from the mapped NodePorts, if there are any. Without a
     * port, the API server would choose any, which might not be mapped.
     */
    private OptionalInt port(int broker, Optional<String> service) {
      OptionalInt requested = needs.clientPort(broker, listenerPort);
      if (requested.isPresent() || service.isEmpty()) {
        return requested;
      }
      OptionalInt assigned = assigned(service.get());
      return assigned.isEmpty() && !needs.machineOfOwn() && mappedAndFree.hasNext()
          ? OptionalInt.of(mappedAndFree.next())
          : assigned;
    }

    private OptionalInt assigned(String service) {
      Integer assigned = facts.assignedNodePorts().get(service);
      return assigned == null ? OptionalInt.empty() : OptionalInt.of(assigned);
    }

    private List<String> ofKubernetesNodes(HostSource.OfNodes nodes) {
      // With another source of hosts, the current hosts are replaced.
      boolean asBefore =
          facts.deployed().flatMap(deployed -> ListenerNeeds.of(deployed).of(listener)).stream()
              .allMatch(before -> before.hostSource().equals(Optional.of(nodes)));
      List<Optional<String>> advertised = new ArrayList<>();
      List<Optional<String>> running = new ArrayList<>();
      for (int broker = 0; broker < inputs.brokers(); broker++) {
        advertised.add(advertisedHost(broker).filter(host -> asBefore));
        running.add(
            Optional.ofNullable(
                facts.placement().get(inputs.names().layout(NodeRole.BROKER).node(broker))));
      }
      return new NodeAddresses(facts.machines())
          .allocate(advertised, running, inputs.spec().kafka(), nodes.preferred());
    }
  }
}
