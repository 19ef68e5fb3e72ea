package dev.slipway.exposure;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.slipway.core.internal.builder.CheckReturnValue;
import dev.slipway.core.model.ExposureNeeds;
import dev.slipway.core.model.ExposureSpec;
import dev.slipway.core.model.TextFormat;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;

/**
 * An exposure with one NodePort for all brokers and {@code externalTrafficPolicy: Local}. A
 * Kubernetes node forwards the port only to its own broker, and refuses connections if it has none.
 *
 * <p>The brokers are reachable wherever the addresses of the nodes are, but only from outside the
 * Kubernetes cluster: kube-proxy forwards connections from pods and nodes to any broker, whatever
 * the policy. Each broker advertises the address of its node, which Kubernetes provides at every
 * start ({@code status.hostIP}). So the address is correct after the pod moves, without a running
 * Slipway process. This exposure costs one Service of type NodePort and one port on every node. It
 * needs no permission to read nodes, and works with every Pod Security level.
 *
 * <p>The port is the same on every node, so each broker needs its own node. Brokers can be
 * restricted {@linkplain #on to nodes with a label}. If one of these nodes is lost, its broker
 * waits until another node has the label, or until the cluster is deployed without the label.
 *
 * <p>Objects are immutable: each option returns a copy.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/reference/networking/virtual-ips/#external-traffic-policy">Kubernetes:
 *     external traffic policy</a>
 */
@CheckReturnValue
@JsonAutoDetect(
    fieldVisibility = JsonAutoDetect.Visibility.NONE,
    getterVisibility = JsonAutoDetect.Visibility.NONE,
    isGetterVisibility = JsonAutoDetect.Visibility.NONE)
public final class SharedNodePort implements ExposureSpec {
  /** The name of this kind of exposure. */
  public static final String KIND = "shared-node-port";

  static final SharedNodePort UNSPECIFIED = new SharedNodePort(OptionalInt.empty(), Map.of());

  @JsonProperty("port")
  private final OptionalInt port;

  @JsonProperty("on")
  private final Map<String, String> machineLabels;

  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  private SharedNodePort(Draft draft) {
    this(draft.port, draft.on);
  }

  private SharedNodePort(OptionalInt port, Map<String, String> labels) {
    port.ifPresent(number -> ExposureValidation.requirePort("shared node port", number));
    this.port = port;
    this.machineLabels =
        Collections.unmodifiableMap(
            new TreeMap<>(
                TextFormat.normalize(labels, TextFormat.LABEL_KEY, TextFormat.LABEL_VALUE)));
  }

  /**
   * Sets a fixed port. If unspecified, Kubernetes selects the port. The default range of Kubernetes
   * is 30000-32767.
   *
   * @throws IllegalArgumentException if {@code port} is not a valid port
   * @throws IllegalStateException if the port is already set
   */
  public SharedNodePort port(int port) {
    ExposureValidation.requireUnset("shared node port", port, this.port);
    return new SharedNodePort(OptionalInt.of(port), machineLabels);
  }

  /**
   * Restricts the brokers to Kubernetes nodes with this label. Several labels must all match. If
   * unspecified, brokers run on any node.
   *
   * @throws IllegalStateException if the label is already set
   */
  public SharedNodePort on(String label, String value) {
    Map<String, String> labels = new TreeMap<>(machineLabels);
    String before = labels.put(label, value);
    if (before != null) {
      throw new IllegalStateException(
          "node label "
              + label
              + " is set twice, to "
              + before
              + " and to "
              + value
              + ". Set it only once.");
    }
    return new SharedNodePort(port, labels);
  }

  @Override
  public String kind() {
    return KIND;
  }

  @Override
  public ExposureNeeds.SharedNodePort needs() {
    return new ExposureNeeds.SharedNodePort(port, machineLabels);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof SharedNodePort that
        && port.equals(that.port)
        && machineLabels.equals(that.machineLabels);
  }

  @Override
  public int hashCode() {
    return Objects.hash(port, machineLabels);
  }

  /** Returns the kind and its options in the syntax of Java. */
  @Override
  public String toString() {
    ExposureValidation words = ExposureValidation.words(KIND).number("port", port);
    machineLabels.forEach(
        (label, value) -> words.words(Optional.of("on(" + label + ", " + value + ")")));
    return words.toString();
  }

  /** The options as read from JSON. Missing options are unspecified. */
  private static final class Draft {
    @JsonProperty("port")
    private OptionalInt port = OptionalInt.empty();

    @JsonProperty("on")
    private Map<String, String> on = Map.of();
  }
}
