package dev.slipway.exposure;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.builder.CheckReturnValue;
import dev.slipway.core.model.ExposureNeeds;
import dev.slipway.core.model.ExposureSpec;
import dev.slipway.core.model.HostSource;
import dev.slipway.core.model.NodeAddressType;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * An exposure with one NodePort for each broker. Clients connect to any Kubernetes node, and the
 * port selects the broker.
 *
 * <p>The brokers are reachable wherever the addresses of the nodes are, if firewalls allow the
 * ports. This exposure costs one Service of type NodePort and one port on every node for each
 * broker. Reading the addresses of the nodes needs the cluster-wide permission to {@code list
 * nodes}. With {@link #host}, {@link #hosts} or {@link #hostTemplate} it is not needed.
 *
 * <p>If no host is specified, a broker advertises the address of a node. The {@linkplain #prefer
 * preferred} address type is used if a node has it. Otherwise it is the first available type of
 * ExternalDNS, ExternalIP, InternalDNS, InternalIP and Hostname, which is the order of Strimzi's
 * {@code NodeUtils.findAddress}. All brokers use the same type. Nodes that are not ready, cordoned
 * or virtual are ignored. A broker keeps its advertised address as long as a node has it.
 *
 * <p>Brokers are assigned in turn to the Kubernetes nodes that match their placement, so that the
 * loss of one Kubernetes node doesn't make all brokers unreachable. In a new cluster with volumes,
 * and with racks or a spread, each broker then gets the address of its own Kubernetes node, so that
 * the loss of a zone affects only the brokers there. With KRaft or in a secured cluster, this takes
 * one more rolling restart. If an advertised Kubernetes node is gone, the next deployment assigns
 * the broker's own Kubernetes node, or else one in the broker's zone.
 *
 * <p>Objects are immutable: each option returns a copy. An option can be set once, and only one of
 * {@link #host}, {@link #hosts}, {@link #hostTemplate} and {@link #prefer}.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/concepts/services-networking/service/#type-nodeport">Kubernetes:
 *     type NodePort</a>
 */
@CheckReturnValue
@JsonAutoDetect(
    fieldVisibility = JsonAutoDetect.Visibility.NONE,
    getterVisibility = JsonAutoDetect.Visibility.NONE,
    isGetterVisibility = JsonAutoDetect.Visibility.NONE)
public final class NodePortPerBroker implements ExposureSpec {
  /** The name of this kind of exposure. */
  public static final String KIND = "node-port-per-broker";

  private static final String FIRST = "first node port";
  private static final String BOOTSTRAP = "bootstrap port";

  static final NodePortPerBroker UNSPECIFIED =
      new NodePortPerBroker(OptionalInt.empty(), Optional.empty(), OptionalInt.empty());

  @JsonProperty("from")
  private final OptionalInt from;

  @JsonProperty("host")
  private final Optional<HostSource> host;

  @JsonProperty("bootstrapPort")
  private final OptionalInt bootstrapPort;

  @JsonCreator
  private NodePortPerBroker(
      @JsonProperty("from") OptionalInt from,
      @JsonProperty("host") Optional<HostSource> host,
      @JsonProperty("bootstrapPort") OptionalInt bootstrapPort) {
    bootstrapPort.ifPresent(port -> ExposureValidation.requirePort(BOOTSTRAP, port));
    from.ifPresent(port -> ExposureValidation.requirePort(FIRST, port));
    this.from = from;
    this.host = host;
    this.bootstrapPort = bootstrapPort;
  }

  /**
   * Sets fixed ports: {@code port} for broker 0 and {@code port + i} for broker {@code i}. If
   * unspecified, Kubernetes selects the ports. The default range of Kubernetes is 30000-32767.
   *
   * @throws IllegalArgumentException if {@code port} is not a valid port
   * @throws IllegalStateException if the ports are already set
   */
  public NodePortPerBroker from(int port) {
    ExposureValidation.requirePort(FIRST, port);
    if (from.isPresent()) {
      throw new IllegalStateException(
          FIRST
              + " is set twice, to "
              + from.getAsInt()
              + " and to "
              + port
              + ". Set it only once.");
    }
    return new NodePortPerBroker(OptionalInt.of(port), host, bootstrapPort);
  }

  /**
   * Adds a NodePort that leads to any ready broker, so that the bootstrap port of clients stays the
   * same when brokers are added or removed. If unspecified, clients bootstrap from the brokers'
   * addresses.
   *
   * <p>Clients use it at any host that a broker advertises. A port below that of {@link #from}
   * stays free when brokers are added. An embedded cluster doesn't open it.
   *
   * @throws IllegalArgumentException if {@code port} is not a valid port
   * @throws IllegalStateException if it is already set
   */
  public NodePortPerBroker bootstrapPort(int port) {
    ExposureValidation.requireUnset(BOOTSTRAP, port, bootstrapPort);
    return new NodePortPerBroker(from, host, OptionalInt.of(port));
  }

  /**
   * Sets one advertised host for all brokers, such as a load balancer or one node. If unspecified,
   * the address of a node is advertised.
   *
   * @throws IllegalStateException if another option has already set the hosts
   */
  public NodePortPerBroker host(String host) {
    return hostsFrom(new HostSource.OneForAll(host));
  }

  /**
   * Sets one advertised host for each broker, in the order of their ids. If unspecified, the
   * address of a node is advertised.
   *
   * @throws IllegalStateException if another option has already set the hosts
   */
  public NodePortPerBroker hosts(String... hosts) {
    return hostsFrom(new HostSource.OneEach(List.of(hosts)));
  }

  /**
   * Sets a template for the advertised hosts, where {@value HostSource.Template#ID} stands for the
   * broker's id, such as {@code broker-{id}.example.com}. If unspecified, the address of a node is
   * advertised.
   *
   * @throws IllegalArgumentException if {@value HostSource.Template#ID} is missing
   * @throws IllegalStateException if another option has already set the hosts
   */
  public NodePortPerBroker hostTemplate(String template) {
    return hostsFrom(new HostSource.Template(template));
  }

  /**
   * Sets the preferred type of node address to advertise. If unspecified, {@link
   * NodeAddressType#EXTERNAL_DNS}.
   *
   * @throws IllegalStateException if another option has already set the hosts
   */
  public NodePortPerBroker prefer(NodeAddressType type) {
    return hostsFrom(new HostSource.OfNodes(type));
  }

  private NodePortPerBroker hostsFrom(HostSource source) {
    host.ifPresent(given -> {
      throw new IllegalStateException(
          "host is set twice, to "
              + HostOptions.describe(given)
              + " and to "
              + HostOptions.describe(source)
              + ". Call only one of "
              + Option.HOST
              + ", "
              + Option.HOSTS
              + ", "
              + Option.HOST_TEMPLATE
              + " and "
              + Option.PREFER
              + ", and only once.");
    });
    return new NodePortPerBroker(from, Optional.of(source), bootstrapPort);
  }

  @Override
  public String kind() {
    return KIND;
  }

  @Override
  public ExposureNeeds.PortOnEveryMachine needs() {
    return new ExposureNeeds.PortOnEveryMachine(
        from,
        host.orElseGet(() -> new HostSource.OfNodes(NodeAddressType.EXTERNAL_DNS)),
        bootstrapPort);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof NodePortPerBroker that
        && from.equals(that.from)
        && host.equals(that.host)
        && bootstrapPort.equals(that.bootstrapPort);
  }

  @Override
  public int hashCode() {
    return Objects.hash(from, host, bootstrapPort);
  }

  /** Returns the kind and its options in the syntax of Java. */
  @Override
  public String toString() {
    return ExposureValidation.words(KIND)
        .number("from", from)
        .words(host.map(HostOptions::describe))
        .number("bootstrapPort", bootstrapPort)
        .toString();
  }
}
