package dev.slipway.core.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.slipway.core.internal.text.InvalidValueException;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedSet;
import java.util.TreeMap;

/**
 * The requirements of an exposure, such as a NodePort for each broker. The planner meets them with
 * an {@linkplain dev.slipway.core.plan.Allotment allocation} of ports and names. On a target whose
 * nodes share one machine, every broker gets a port of its own, whatever the requirements are.
 *
 * <p>The planner and the targets read only the methods of this interface, and never test for a
 * variant. A variant is a combination of these properties.
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "is")
@JsonSubTypes({
  @JsonSubTypes.Type(value = ExposureNeeds.PortOnEveryMachine.class, name = "PortOnEveryMachine"),
  @JsonSubTypes.Type(value = ExposureNeeds.PortOfOwnMachine.class, name = "PortOfOwnMachine"),
  @JsonSubTypes.Type(value = ExposureNeeds.SharedNodePort.class, name = "SharedNodePort"),
  @JsonSubTypes.Type(value = ExposureNeeds.ServiceOfOwn.class, name = "ServiceOfOwn"),
  @JsonSubTypes.Type(value = ExposureNeeds.AliasOfOwn.class, name = "AliasOfOwn"),
  @JsonSubTypes.Type(value = ExposureNeeds.GivenAddress.class, name = "GivenAddress"),
  @JsonSubTypes.Type(value = ExposureNeeds.LoadBalancerOfOwn.class, name = "LoadBalancerOfOwn"),
  @JsonSubTypes.Type(value = ExposureNeeds.ForwardedPort.class, name = "ForwardedPort"),
  @JsonSubTypes.Type(value = ExposureNeeds.ServerNameRouting.class, name = "ServerNameRouting"),
  @JsonSubTypes.Type(value = ExposureNeeds.PortRouting.class, name = "PortRouting")
})
public sealed interface ExposureNeeds {

  /** The types of Services that lead to brokers. */
  enum ServiceType {
    /** An address inside the Kubernetes cluster. */
    CLUSTER_IP,
    /** A port on every Kubernetes node. */
    NODE_PORT,
    /** An address that a load balancer assigns. */
    LOAD_BALANCER,
    /** An alias in DNS. */
    EXTERNAL_NAME
  }

  /** Returns the type of the Services that lead to the pods. It is empty if there are none. */
  default Optional<ServiceType> serviceType() {
    return Optional.empty();
  }

  /** Checks whether Services of this type lead to the pods. */
  default boolean hasServices(ServiceType type) {
    return serviceType().equals(Optional.of(type));
  }

  /**
   * Returns the port that clients connect to. It is empty if the target chooses it.
   *
   * @param ordinal the index of the pod, from 0 on
   * @param podPort the port on which the pod listens
   */
  default OptionalInt clientPort(int ordinal, int podPort) {
    return OptionalInt.of(podPort);
  }

  /** Checks whether the pods open a port of their Kubernetes nodes, without a Service. */
  default boolean hostPort() {
    return false;
  }

  /**
   * Returns the type of address to advertise for the Kubernetes node on which a broker runs. It is
   * empty if brokers advertise no such address, or the one that they read at their start.
   */
  default Optional<NodeAddressType> ownNodeAddress() {
    return Optional.empty();
  }

  /**
   * Checks whether an additional Service leads to all brokers. Without one, clients bootstrap from
   * the addresses of the brokers.
   */
  default boolean hasBootstrapService() {
    return bootstrapHost().isPresent() || bootstrapNodePort().isPresent();
  }

  /** Returns the host name of the bootstrap Service, if one is specified. */
  default Optional<String> bootstrapHost() {
    return Optional.empty();
  }

  /** Returns the NodePort of the bootstrap Service, if one is requested by number. */
  default OptionalInt bootstrapNodePort() {
    return OptionalInt.empty();
  }

  /**
   * Checks whether a proxy selects the broker by the host name in the TLS handshake (SNI). The
   * listener then needs TLS, and each broker a DNS name.
   */
  default boolean routedByServerName() {
    return false;
  }

  /**
   * Returns the source of the host that brokers advertise. It is empty if the exposure doesn't
   * configure a host.
   */
  default Optional<HostSource> hostSource() {
    return Optional.empty();
  }

  /**
   * Returns the ports that are requested by number so that each broker has its own, for all brokers
   * together. It is empty if the target chooses the ports. A target whose nodes share one machine
   * uses the same numbers as any other target.
   */
  default SortedSet<Integer> namedPorts(int brokers) {
    return Collections.emptySortedSet();
  }

  /**
   * Returns the brokers' NodePorts that are requested by number. It is empty if the API server
   * chooses them.
   */
  default SortedSet<Integer> namedNodePorts(int brokers) {
    return Collections.emptySortedSet();
  }

  /** Returns how many NodePorts are needed, whether they are requested by number or not. */
  default int nodePorts(int brokers) {
    return 0;
  }

  /**
   * Checks whether the advertised addresses are reliably reachable only from inside the Kubernetes
   * cluster.
   */
  default boolean insideOnly() {
    return false;
  }

  /**
   * Checks whether clients connect only through local ports that are forwarded by the API server,
   * and not through the network.
   */
  default boolean forwarded() {
    return false;
  }

  /**
   * Checks whether brokers are distinguished by their Kubernetes nodes, so that no two of them may
   * run on the same one.
   */
  default boolean machineOfOwn() {
    return false;
  }

  /**
   * Returns the namespace of client applications in which DNS aliases for the brokers are created.
   * It is empty if no aliases are needed.
   */
  default Optional<String> clientNamespace() {
    return Optional.empty();
  }

  /** Returns the DNS aliases in {@link #clientNamespace()} that resolve to all brokers. */
  default List<BootstrapAlias> bootstraps() {
    return List.of();
  }

  /** Returns the labels that a Kubernetes node must have to run a broker. */
  default Map<String, String> machineLabels() {
    return Map.of();
  }

  /** Calls the method of {@code cases} for this variant, and returns its result. */
  default <T> T match(Cases<T> cases) {
    return ExposureCases.match(this, cases);
  }

  /**
   * A function for each variant, for use with {@link ExposureNeeds#match}. A later variant has a
   * default method, which throws an {@link UnsupportedOperationException}.
   *
   * @param <T> the type of the result
   */
  interface Cases<T> {
    /** Handles a NodePort for each broker, which is open on every Kubernetes node. */
    T portOnEveryMachine(PortOnEveryMachine needs);

    /** Handles a host port, which is open only on the Kubernetes node of the broker. */
    T portOfOwnMachine(PortOfOwnMachine needs);

    /** Handles one NodePort for all brokers, which leads to the broker on its Kubernetes node. */
    T sharedNodePort(SharedNodePort needs);

    /** Handles a Service for each broker, which is reached by its DNS name. */
    T serviceOfOwn(ServiceOfOwn needs);

    /** Handles a DNS alias for each broker in a namespace of client applications. */
    T aliasOfOwn(AliasOfOwn needs);

    /** Handles a fixed address that isn't managed by Slipway. */
    T givenAddress(GivenAddress needs);

    /** Handles a load balancer for each broker. */
    T loadBalancerOfOwn(LoadBalancerOfOwn needs);

    /** Handles a forwarded local port for each broker. */
    T forwardedPort(ForwardedPort needs);

    /** Handles one port for all brokers, which a proxy routes by host name. */
    default T serverNameRouting(ServerNameRouting needs) {
      throw ExposureCases.unsupported(needs, this);
    }

    /** Handles a port for each broker at a proxy. */
    default T portRouting(PortRouting needs) {
      throw ExposureCases.unsupported(needs, this);
    }
  }

  /**
   * A NodePort for each broker, which is open on every Kubernetes node.
   *
   * @param firstPort the port that clients connect to for broker 0; broker {@code i} gets {@code
   *     firstPort + i}. If unspecified, the target chooses.
   * @param host the source of the advertised host
   * @param bootstrapNodePort a further NodePort for all brokers. If unspecified, there is none.
   */
  record PortOnEveryMachine(OptionalInt firstPort, HostSource host, OptionalInt bootstrapNodePort)
      implements ExposureNeeds {
    /** Rejects a port outside 1-65535. */
    public PortOnEveryMachine {
      firstPort.ifPresent(port -> Require.port("first port of the exposure", port));
      bootstrapNodePort.ifPresent(port -> Require.port("bootstrap port", port));
    }

    /** Creates the requirements of NodePorts without a bootstrap Service. */
    public PortOnEveryMachine(OptionalInt firstPort, HostSource host) {
      this(firstPort, host, OptionalInt.empty());
    }

    @Override
    public Optional<HostSource> hostSource() {
      return Optional.of(host);
    }

    @Override
    public SortedSet<Integer> namedPorts(int brokers) {
      return ConsecutivePorts.from(firstPort, brokers);
    }

    @Override
    public SortedSet<Integer> namedNodePorts(int brokers) {
      return namedPorts(brokers);
    }

    @Override
    public int nodePorts(int brokers) {
      return brokers + (hasBootstrapService() ? 1 : 0);
    }

    @Override
    public Optional<ServiceType> serviceType() {
      return Optional.of(ServiceType.NODE_PORT);
    }

    @Override
    public OptionalInt clientPort(int ordinal, int podPort) {
      return ConsecutivePorts.at(firstPort, ordinal);
    }
  }

  /**
   * A host port: a port of the Kubernetes node on which the broker runs. The number is the same on
   * every Kubernetes node, so no two brokers may run on the same one.
   *
   * @param port the port. If unspecified, the port of the listener.
   * @param preferred the type of the Kubernetes node's address to advertise. If unspecified, the
   *     address that Kubernetes passes to the broker when it starts.
   */
  record PortOfOwnMachine(OptionalInt port, Optional<NodeAddressType> preferred)
      implements ExposureNeeds {
    /** Rejects a port outside 1-65535. */
    public PortOfOwnMachine {
      port.ifPresent(number -> Require.port("host port", number));
    }

    @Override
    public boolean machineOfOwn() {
      return true;
    }

    @Override
    public OptionalInt clientPort(int ordinal, int podPort) {
      return OptionalInt.of(port.orElse(podPort));
    }

    @Override
    public boolean hostPort() {
      return true;
    }

    @Override
    public Optional<NodeAddressType> ownNodeAddress() {
      return preferred;
    }
  }

  /**
   * One NodePort for all brokers. Each Kubernetes node forwards it to the broker that runs there,
   * so no two brokers may run on the same Kubernetes node.
   *
   * @param port the port. If unspecified, the API server chooses.
   * @param machineLabels the labels that a Kubernetes node must have to run a broker. If
   *     unspecified, brokers may run on every Kubernetes node.
   */
  record SharedNodePort(
      OptionalInt port,
      @Format(keys = TextFormat.LABEL_KEY, value = TextFormat.LABEL_VALUE) Map<String, String> machineLabels)
      implements ExposureNeeds {
    /** Rejects a port outside 1-65535, normalizes the labels and copies the map. */
    public SharedNodePort {
      port.ifPresent(number -> Require.port("shared node port", number));
      machineLabels =
          Collections.unmodifiableMap(
              new TreeMap<>(
                  TextFormat.normalize(
                      machineLabels, TextFormat.LABEL_KEY, TextFormat.LABEL_VALUE)));
    }

    @Override
    public boolean machineOfOwn() {
      return true;
    }

    @Override
    public SortedSet<Integer> namedNodePorts(int brokers) {
      return ConsecutivePorts.from(port, 1);
    }

    @Override
    public int nodePorts(int brokers) {
      return 1;
    }

    @Override
    public Optional<ServiceType> serviceType() {
      return Optional.of(ServiceType.NODE_PORT);
    }

    @Override
    public OptionalInt clientPort(int ordinal, int podPort) {
      return port;
    }
  }

  /** A Service for each broker. Clients connect to its DNS name and the port of the listener. */
  record ServiceOfOwn() implements ExposureNeeds {
    @Override
    public boolean insideOnly() {
      return true;
    }

    @Override
    public Optional<ServiceType> serviceType() {
      return Optional.of(ServiceType.CLUSTER_IP);
    }
  }

  /**
   * A DNS alias for each broker in a namespace of client applications. It resolves to the broker's
   * own DNS name, so clients use the ports on which the broker listens.
   *
   * @param namespace the existing namespace; Slipway never creates, labels or deletes it
   * @param bootstraps the aliases in that namespace that resolve to all brokers
   */
  record AliasOfOwn(@Format(TextFormat.NAMESPACE) String namespace, List<BootstrapAlias> bootstraps)
      implements ExposureNeeds {
    /** Copies the aliases, sorted by name. */
    public AliasOfOwn {
      namespace = TextFormat.NAMESPACE.normalize(namespace);
      bootstraps = bootstraps.stream().sorted(Comparator.comparing(BootstrapAlias::name)).toList();
    }

    @Override
    public boolean insideOnly() {
      return true;
    }

    @Override
    public Optional<String> clientNamespace() {
      return Optional.of(namespace);
    }

    @Override
    public Optional<ServiceType> serviceType() {
      return Optional.of(ServiceType.EXTERNAL_NAME);
    }
  }

  /**
   * A fixed address that isn't managed by Slipway, such as that of a proxy in front of the brokers.
   *
   * @param host the source of the host; not {@link HostSource.OfNodes}
   * @param firstPort the port that clients connect to for broker 0. If unspecified, the port of the
   *     listener.
   * @param step the difference between the ports of consecutive brokers: 0 if the brokers have
   *     different hosts, or else 1
   */
  record GivenAddress(HostSource host, OptionalInt firstPort, int step) implements ExposureNeeds {
    /** Rejects a port outside 1-65535, and a step that is neither 0 nor 1. */
    public GivenAddress {
      firstPort.ifPresent(port -> Require.port("first port of the exposure", port));
      ConsecutivePorts.requireStep(step);
    }

    @Override
    public Optional<HostSource> hostSource() {
      return Optional.of(host);
    }

    @Override
    public SortedSet<Integer> namedPorts(int brokers) {
      return step == 1 ? ConsecutivePorts.from(firstPort, brokers) : Collections.emptySortedSet();
    }

    @Override
    public OptionalInt clientPort(int ordinal, int podPort) {
      return OptionalInt.of(firstPort.orElse(podPort) + ordinal * step);
    }
  }

  /**
   * A load balancer for each broker. Its address is assigned some time after its creation. Brokers
   * start without the address, and advertise it as soon as it is known.
   *
   * @param firstPort the port that clients connect to for broker 0. If unspecified, the port of the
   *     listener.
   * @param step the difference between the ports of consecutive brokers: 0 if their addresses are
   *     certain to differ, or else 1
   * @param withNodePorts whether the Service of the load balancer also allocates a NodePort
   * @param host the source of the DNS names that lead to the load balancers, which brokers
   *     advertise from their start. If unspecified, they advertise the assigned addresses.
   * @param bootstrap the DNS name of a further load balancer for all brokers. If unspecified, there
   *     is none with a name.
   * @param unnamedBootstrap whether there is such a load balancer without a DNS name, whose clients
   *     use its assigned address
   */
  record LoadBalancerOfOwn(
      OptionalInt firstPort,
      int step,
      boolean withNodePorts,
      Optional<HostSource> host,
      @Format(TextFormat.HOST) Optional<String> bootstrap,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean unnamedBootstrap)
      implements ExposureNeeds {
    /** Rejects a port outside 1-65535, and a step that is neither 0 nor 1. */
    public LoadBalancerOfOwn {
      firstPort.ifPresent(port -> Require.port("first port of the load balancers", port));
      ConsecutivePorts.requireStep(step);

      bootstrap = bootstrap.map(TextFormat.HOST::normalize);
      if ((bootstrap.isPresent() || unnamedBootstrap) && firstPort.isPresent()) {
        Require.port("port of the bootstrap load balancer", firstPort.getAsInt() - step);
      }
    }

    /**
     * Creates the requirements of load balancers whose bootstrap load balancer, if any, has a name.
     */
    public LoadBalancerOfOwn(
        OptionalInt firstPort,
        int step,
        boolean withNodePorts,
        Optional<HostSource> host,
        Optional<String> bootstrap) {
      this(firstPort, step, withNodePorts, host, bootstrap, false);
    }

    /** Creates the requirements of load balancers without DNS names. */
    public LoadBalancerOfOwn(OptionalInt firstPort, int step, boolean withNodePorts) {
      this(firstPort, step, withNodePorts, Optional.empty(), Optional.empty());
    }

    @Override
    public Optional<HostSource> hostSource() {
      return host;
    }

    @Override
    public boolean hasBootstrapService() {
      return bootstrap.isPresent() || unnamedBootstrap;
    }

    @Override
    public Optional<String> bootstrapHost() {
      return bootstrap;
    }

    @Override
    public SortedSet<Integer> namedPorts(int brokers) {
      return step == 1 ? ConsecutivePorts.from(firstPort, brokers) : Collections.emptySortedSet();
    }

    @Override
    public int nodePorts(int brokers) {
      return withNodePorts ? brokers + (hasBootstrapService() ? 1 : 0) : 0;
    }

    @Override
    public Optional<ServiceType> serviceType() {
      return Optional.of(ServiceType.LOAD_BALANCER);
    }

    @Override
    public OptionalInt clientPort(int ordinal, int podPort) {
      return OptionalInt.of(firstPort.orElse(podPort) + ordinal * step);
    }
  }

  /**
   * A local port for each broker on the caller's machine. It is forwarded to the broker until the
   * caller closes the deployment. The configuration of the brokers doesn't contain it.
   *
   * @param firstPort the port that clients connect to for broker 0; broker {@code i} gets {@code
   *     firstPort + i}. If unspecified, any free ports.
   */
  record ForwardedPort(OptionalInt firstPort) implements ExposureNeeds {
    /** Rejects a port outside 1-65535. */
    public ForwardedPort {
      firstPort.ifPresent(port -> Require.port("first forwarded port", port));
    }

    @Override
    public SortedSet<Integer> namedPorts(int brokers) {
      return ConsecutivePorts.from(firstPort, brokers);
    }

    @Override
    public boolean insideOnly() {
      return true;
    }

    @Override
    public boolean forwarded() {
      return true;
    }

    @Override
    public OptionalInt clientPort(int ordinal, int podPort) {
      return ConsecutivePorts.at(firstPort, ordinal);
    }
  }

  /**
   * One port for all brokers, at a proxy that selects the Service of a broker by the host name in
   * the TLS handshake.
   *
   * @param host the source of the brokers' DNS names
   * @param bootstrap the DNS name that leads to any broker
   * @param port the port of the proxy
   */
  record ServerNameRouting(HostSource host, @Format(TextFormat.HOST) String bootstrap, int port)
      implements ExposureNeeds {
    /** Normalizes the name, and rejects a port outside 1-65535. */
    public ServerNameRouting {
      bootstrap = TextFormat.HOST.normalize(bootstrap);
      Require.port("port of the proxy", port);
    }

    @Override
    public Optional<HostSource> hostSource() {
      return Optional.of(host);
    }

    @Override
    public Optional<ServiceType> serviceType() {
      return Optional.of(ServiceType.CLUSTER_IP);
    }

    @Override
    public OptionalInt clientPort(int ordinal, int podPort) {
      return OptionalInt.of(port);
    }

    @Override
    public Optional<String> bootstrapHost() {
      return Optional.of(bootstrap);
    }

    @Override
    public boolean routedByServerName() {
      return true;
    }
  }

  /**
   * A port for each broker, at a proxy that forwards it to the broker's Service of type ClusterIP.
   *
   * @param host the source of the proxy's host; not {@link HostSource.OfNodes}
   * @param firstPort the port of the proxy for broker 0; broker {@code i} gets {@code firstPort +
   *     i}
   */
  record PortRouting(HostSource host, int firstPort) implements ExposureNeeds {
    /** Rejects addresses of Kubernetes nodes, and a port outside 1-65535. */
    public PortRouting {
      if (host instanceof HostSource.OfNodes) {
        throw new InvalidValueException(
            "host of the proxy",
            "addresses of Kubernetes nodes",
            "a host, a list of hosts or a template");
      }
      Require.port("first port of the proxy", firstPort);
    }

    @Override
    public Optional<HostSource> hostSource() {
      return Optional.of(host);
    }

    @Override
    public SortedSet<Integer> namedPorts(int brokers) {
      return ConsecutivePorts.from(OptionalInt.of(firstPort), brokers);
    }

    @Override
    public Optional<ServiceType> serviceType() {
      return Optional.of(ServiceType.CLUSTER_IP);
    }

    @Override
    public OptionalInt clientPort(int ordinal, int podPort) {
      return OptionalInt.of(firstPort + ordinal);
    }
  }
}
