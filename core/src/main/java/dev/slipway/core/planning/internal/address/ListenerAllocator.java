package dev.slipway.core.planning.internal.address;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.facts.ListenerNeeds;
import dev.slipway.core.model.ExposureNeeds;
import dev.slipway.core.model.ExposureNeeds.AliasOfOwn;
import dev.slipway.core.model.ExposureNeeds.ForwardedPort;
import dev.slipway.core.model.ExposureNeeds.GivenAddress;
import dev.slipway.core.model.ExposureNeeds.LoadBalancerOfOwn;
import dev.slipway.core.model.ExposureNeeds.PortOfOwnMachine;
import dev.slipway.core.model.ExposureNeeds.PortOnEveryMachine;
import dev.slipway.core.model.ExposureNeeds.ServiceOfOwn;
import dev.slipway.core.model.ExposureNeeds.SharedNodePort;
import dev.slipway.core.model.HostSource;
import dev.slipway.core.model.NodeAddressType;
import dev.slipway.core.plan.AddressSource;
import dev.slipway.core.plan.Advertised;
import dev.slipway.core.plan.Allotment;
import dev.slipway.core.plan.Allotment.Share;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.planning.internal.input.PlanningContext;
import java.util.ArrayList;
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
    return free;
  }

  /**
   * Returns the allocation for one listener for external clients.
   *
   * @param listener the name of the listener
   * @param index the index of the listener among those of a broker
   * @param port the port of the listener in each pod on Kubernetes
   */
  Allotment allocate(String listener, int index, int port, ExposureNeeds needs) {
    List<Share> shares =
        inputs.facts() instanceof KubernetesFacts facts
            ? needs.match(new OnKubernetes(listener, index, port, facts))
            : onLoopback(index, needs);
    return new Allotment(needs, shares);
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
    return shares(
        broker -> {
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
  private final class OnKubernetes implements ExposureNeeds.Cases<List<Share>> {
    private final String listener;
    private final int index;
    private final int listenerPort;
    private final KubernetesFacts facts;

    private OnKubernetes(String listener, int index, int listenerPort, KubernetesFacts facts) {
      this.listener = listener;
      this.index = index;
      this.listenerPort = listenerPort;
      this.facts = facts;
    }

    @Override
    public List<Share> portOnEveryMachine(PortOnEveryMachine needs) {
      IntFunction<Optional<String>> given = broker -> inputs.hostOfBroker(needs.host(), broker);
      IntFunction<String> hosts =
          needs.host() instanceof HostSource.OfNodes nodes
              ? ofKubernetesNodes(nodes)::get
              : broker -> given.apply(broker).orElse("");
      AddressSource source = source(needs.host());
      return shares(
          broker -> {
            String service = inputs.names().externalService(broker, listener);
            OptionalInt port = port(needs, broker, service);
            String host = hosts.apply(broker);
            return new Share(
                Optional.of(service),
                port,
                port.isPresent()
                    ? atNodePort(needs, host, port.getAsInt())
                    : new Advertised.PortOfService(host, service, source));
          });
    }

    private Advertised atNodePort(PortOnEveryMachine needs, String host, int port) {
      String mapped =
          needs.host() instanceof HostSource.OfNodes ? facts.mappedNodePorts().get(port) : null;
      return mapped == null
          ? new Advertised.Known(new Endpoint(host, port), source(needs.host()))
          : new Advertised.Known(Endpoint.parse(mapped), AddressSource.MAPPED_PORT);
    }

    @Override
    public List<Share> portOfOwnMachine(PortOfOwnMachine needs) {
      OptionalInt port = OptionalInt.of(needs.port().orElse(listenerPort));
      return shares(
          broker ->
              new Share(
                  Optional.empty(),
                  port,
                  needs
                      .preferred()
                      .map(kind -> atItsNode(broker, kind, port.getAsInt()))
                      .orElseGet(() -> new Advertised.OfMachine(port, Optional.empty()))));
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
          .flatMap(there -> there.addressPreferring(preferred).stream())
          .findFirst()
          .<Advertised>map(
              host -> new Advertised.Known(new Endpoint(host, port), AddressSource.MACHINE_ADDRESS))
          .orElseGet(() -> new Advertised.OfPlacement(port));
    }

    @Override
    public List<Share> sharedNodePort(SharedNodePort needs) {
      Optional<String> service = Optional.of(inputs.names().sharedService(listener));
      OptionalInt port = needs.port().isPresent() ? needs.port() : assigned(service.get());
      return shares(broker -> new Share(service, port, new Advertised.OfMachine(port, service)));
    }

    @Override
    public List<Share> serviceOfOwn(ServiceOfOwn needs) {
      return servicesIn(inputs.names().namespace(NodeRole.BROKER));
    }

    @Override
    public List<Share> aliasOfOwn(AliasOfOwn needs) {
      return servicesIn(needs.namespace());
    }

    /**
     * Allocates a Service for each broker. Clients connect to its DNS name and the listener's port.
     */
    private List<Share> servicesIn(String namespace) {
      return shares(
          broker -> {
            String service = inputs.names().externalService(broker, listener);
            return new Share(
                Optional.of(service),
                OptionalInt.of(listenerPort),
                new Advertised.Known(
                    new Endpoint(
                        service + "." + namespace + ".svc." + facts.clusterDomain(), listenerPort),
                    AddressSource.SERVICE_NAME));
          });
    }

    @Override
    public List<Share> givenAddress(GivenAddress needs) {
      IntFunction<Optional<String>> given = broker -> inputs.hostOfBroker(needs.host(), broker);
      AddressSource source = source(needs.host());
      return shares(
          broker -> {
            int port = needs.firstPort().orElse(listenerPort) + broker * needs.step();
            return new Share(
                Optional.empty(),
                OptionalInt.of(port),
                new Advertised.Known(new Endpoint(given.apply(broker).orElse(""), port), source));
          });
    }

    @Override
    public List<Share> loadBalancerOfOwn(LoadBalancerOfOwn needs) {
      return shares(
          broker -> {
            String service = inputs.names().loadBalancer(broker, listener);
            int port = needs.firstPort().orElse(listenerPort) + broker * needs.step();
            List<String> given = facts.loadBalancers().getOrDefault(service, List.of());
            Advertised advertised =
                advertisedHost(broker)
                    .filter(given::contains)
                    .or(() -> given.stream().findFirst())
                    .<Advertised>map(
                        host ->
                            new Advertised.Known(
                                new Endpoint(host, port), AddressSource.LOAD_BALANCER))
                    .orElseGet(() -> new Advertised.OfLoadBalancer(service, port));
            return new Share(Optional.of(service), OptionalInt.of(port), advertised);
          });
    }

    @Override
    public List<Share> forwardedPort(ForwardedPort needs) {
      return shares(
          broker ->
              new Share(
                  Optional.empty(),
                  needs.firstPort().isPresent()
                      ? OptionalInt.of(needs.firstPort().getAsInt() + broker)
                      : OptionalInt.empty(),
                  new Advertised.Known(
                      addresses.broker(broker, index, listenerPort), addresses.source())));
    }

    /** Returns the host that the running broker advertises for this listener. */
    private Optional<String> advertisedHost(int broker) {
      String kafkaName = ListenerPlanner.kafkaName(listener);
      return Optional.ofNullable(
              facts.advertisedListeners().get(inputs.names().node(NodeRole.BROKER, broker)))
          .flatMap(setting -> ListenerAllocator.advertisedHost(kafkaName, setting));
    }

    /**
     * Returns the NodePort of a broker: the requested one, otherwise the one that the Service has,
     * otherwise an unused one from the mapped NodePorts, if there are any. Without a port, the API
     * server would choose any, which might not be mapped.
     */
    private OptionalInt port(PortOnEveryMachine needs, int broker, String service) {
      if (needs.firstPort().isPresent()) {
        return OptionalInt.of(needs.firstPort().getAsInt() + broker);
      }
      OptionalInt assigned = assigned(service);
      return assigned.isEmpty() && mappedAndFree.hasNext()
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
      for (int broker = 0; broker < inputs.brokers(); broker++) {
        advertised.add(advertisedHost(broker).filter(host -> asBefore));
      }
      return new NodeAddresses(facts.machines()).allocate(advertised, nodes.preferred());
    }
  }
}
