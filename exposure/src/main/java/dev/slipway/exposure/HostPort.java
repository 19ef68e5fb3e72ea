package dev.slipway.exposure;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.slipway.core.internal.builder.CheckReturnValue;
import dev.slipway.core.model.ExposureNeeds;
import dev.slipway.core.model.ExposureSpec;
import dev.slipway.core.model.NodeAddressType;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * An exposure with a host port on the Kubernetes node of each broker. Clients connect to the node
 * directly, without a Service or proxy.
 *
 * <p>The brokers are reachable wherever the addresses of the nodes are. Each broker advertises the
 * address of its node, which Kubernetes provides at every start ({@code status.hostIP}, of the
 * cluster's first address family). So the address is correct after the pod moves, without a running
 * Slipway process. This exposure costs no Service and no permission to read nodes. Brokers can
 * advertise another address of the node, such as an external one, with {@link #prefer} and its
 * restrictions.
 *
 * <p>The port is the same on every node, so each broker needs its own node. Namespaces with the Pod
 * Security level baseline or restricted refuse such pods; the plan reports that as a problem.
 * Networks without kube-proxy, such as Cilium as its replacement, can require that host ports are
 * enabled.
 *
 * <p>Objects are immutable: each option returns a copy, and can be set once.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/concepts/security/pod-security-standards/#baseline">Kubernetes:
 *     Pod Security Standards</a>
 */
@CheckReturnValue
@JsonAutoDetect(
    fieldVisibility = JsonAutoDetect.Visibility.NONE,
    getterVisibility = JsonAutoDetect.Visibility.NONE,
    isGetterVisibility = JsonAutoDetect.Visibility.NONE)
public final class HostPort implements ExposureSpec {
  /** The name of this kind of exposure. */
  public static final String KIND = "host-port";

  static final HostPort UNSPECIFIED = new HostPort(OptionalInt.empty(), Optional.empty());

  @JsonProperty("port")
  private final OptionalInt port;

  @JsonProperty("prefer")
  private final Optional<NodeAddressType> preferred;

  @JsonCreator
  private HostPort(
      @JsonProperty("port") OptionalInt port,
      @JsonProperty("prefer") Optional<NodeAddressType> preferred) {
    port.ifPresent(number -> ExposureValidation.requirePort("host port", number));
    this.port = port;
    this.preferred = preferred;
  }

  /**
   * Sets the host port. If unspecified, it is the port at which the brokers listen.
   *
   * @throws IllegalArgumentException if {@code port} is not a valid port
   * @throws IllegalStateException if it is already set
   */
  public HostPort port(int port) {
    ExposureValidation.requireUnset("host port", port, this.port);
    return new HostPort(OptionalInt.of(port), preferred);
  }

  /**
   * Sets the preferred type of the advertised node address. A node without such an address uses its
   * first address. Kubernetes does not provide this address to the broker, so the deployment sets
   * it, and needs the permission to {@code list} nodes. After the pod moves, the address is wrong
   * until the next deployment, unless Slipway follows such moves. If unspecified, the broker
   * advertises the address that Kubernetes provides.
   *
   * @throws IllegalStateException if it is already set
   */
  public HostPort prefer(NodeAddressType type) {
    preferred.ifPresent(before -> {
      throw new IllegalStateException(
          "prefer is set twice, to " + before + " and to " + type + ". Set it only once.");
    });
    return new HostPort(port, Optional.of(type));
  }

  @Override
  public String kind() {
    return KIND;
  }

  @Override
  public ExposureNeeds.PortOfOwnMachine needs() {
    return new ExposureNeeds.PortOfOwnMachine(port, preferred);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof HostPort that
        && port.equals(that.port)
        && preferred.equals(that.preferred);
  }

  @Override
  public int hashCode() {
    return Objects.hash(port, preferred);
  }

  /** Returns the kind and its options in the syntax of Java. */
  @Override
  public String toString() {
    return ExposureValidation.words(KIND)
        .number("port", port)
        .words(preferred.map(type -> "prefer(" + type + ")"))
        .toString();
  }
}
