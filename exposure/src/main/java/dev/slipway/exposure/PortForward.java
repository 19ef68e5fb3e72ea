package dev.slipway.exposure;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.slipway.core.internal.builder.CheckReturnValue;
import dev.slipway.core.model.ExposureNeeds;
import dev.slipway.core.model.ExposureSpec;
import java.util.OptionalInt;

/**
 * An exposure with one local port for each broker, which is forwarded to the broker's pod through
 * the Kubernetes API server.
 *
 * <p>The brokers are reachable only from this machine, by all of its programs, as long as the
 * deployment object returned by {@code deploy} or {@code attach} is open. Slipway replaces the
 * brokers' addresses in their responses by the local ports, so that clients find every broker, also
 * after its pod was restarted or moved. The brokers themselves advertise their names inside the
 * Kubernetes cluster.
 *
 * <p>This exposure costs no Service, no port of a node and no permission to read nodes. It needs
 * the permission to {@code get} {@code pods/portforward}, and from Kubernetes 1.35 on also to
 * {@code create} it. All traffic passes the API server, which makes this the slowest exposure.
 * Every program that can open a port of this machine connects with the caller's permissions.
 *
 * <p>In a mesh the listener's port requires mTLS and allows no external client. Forwarded
 * connections bypass the sidecar, because they arrive at the pod's loopback interface, and so they
 * have no identity.
 *
 * <p>Objects are immutable: each option returns a copy, and can be set once.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/tasks/access-application-cluster/port-forward-access-application-cluster/">Kubernetes:
 *     port forwarding</a>
 */
@CheckReturnValue
@JsonAutoDetect(
    fieldVisibility = JsonAutoDetect.Visibility.NONE,
    getterVisibility = JsonAutoDetect.Visibility.NONE,
    isGetterVisibility = JsonAutoDetect.Visibility.NONE)
public final class PortForward implements ExposureSpec {
  /** The name of this kind of exposure. */
  public static final String KIND = "port-forward";

  private static final String FIRST = "first forwarded port";

  static final PortForward UNSPECIFIED = new PortForward(OptionalInt.empty());

  @JsonProperty("from")
  private final OptionalInt from;

  @JsonCreator
  private PortForward(@JsonProperty("from") OptionalInt from) {
    from.ifPresent(port -> ExposureValidation.requirePort(FIRST, port));
    this.from = from;
  }

  /**
   * Sets fixed local ports, for programs with a static configuration: {@code port} for broker 0 and
   * {@code port + i} for broker {@code i}. If unspecified, any free ports are used; the
   * deployment's {@code bootstrapServers} returns them.
   *
   * <p>Only one deployment can use the ports at a time. If another program uses them, {@code
   * deploy} fails before it changes the cluster, and {@code attach} uses other ports.
   *
   * @throws IllegalArgumentException if {@code port} is not a valid port
   * @throws IllegalStateException if the ports are already set
   */
  public PortForward from(int port) {
    ExposureValidation.requireUnset(FIRST, port, from);
    return new PortForward(OptionalInt.of(port));
  }

  @Override
  public String kind() {
    return KIND;
  }

  @Override
  public ExposureNeeds.ForwardedPort needs() {
    return new ExposureNeeds.ForwardedPort(from);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof PortForward that && from.equals(that.from);
  }

  @Override
  public int hashCode() {
    return from.hashCode();
  }

  /** Returns the kind and its options in the syntax of Java. */
  @Override
  public String toString() {
    return ExposureValidation.words(KIND).number("from", from).toString();
  }
}
