package dev.slipway.exposure;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.slipway.core.internal.builder.CheckReturnValue;
import dev.slipway.core.model.ExposureNeeds;
import dev.slipway.core.model.ExposureSpec;
import dev.slipway.core.model.HostSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * An exposure at addresses that Slipway does not manage: a proxy, a load balancer or DNS names in
 * front of the brokers. The brokers advertise them unchanged, and no Kubernetes object is created
 * for them.
 *
 * <p>The proxy or load balancer must forward to the listener's port of the broker's pod. The
 * headless Service gives the pod a name such as {@code orders-broker-0.orders-broker.orders.svc}.
 * If all brokers have the same host, use {@linkplain #from one port for each broker}. The brokers
 * are reachable wherever these addresses are; {@code verify()} tests this from the caller's
 * machine. This exposure has no cost.
 *
 * <p>Objects are immutable: each option returns a copy.
 */
@CheckReturnValue
@JsonAutoDetect(
    fieldVisibility = JsonAutoDetect.Visibility.NONE,
    getterVisibility = JsonAutoDetect.Visibility.NONE,
    isGetterVisibility = JsonAutoDetect.Visibility.NONE)
public final class GivenAddress implements ExposureSpec {
  /** The name of this kind of exposure. */
  public static final String KIND = "given";

  @JsonProperty("host")
  private final HostSource host;

  @JsonProperty("port")
  private final OptionalInt port;

  @JsonProperty("from")
  private final OptionalInt from;

  @JsonCreator
  private GivenAddress(
      @JsonProperty("host") HostSource host,
      @JsonProperty("port") OptionalInt port,
      @JsonProperty("from") OptionalInt from) {
    port.ifPresent(number -> ExposureValidation.requirePort("given port", number));
    from.ifPresent(number -> ExposureValidation.requirePort("first given port", number));
    this.host = host;
    this.port = port;
    this.from = from;
  }

  static GivenAddress at(HostSource host) {
    return new GivenAddress(host, OptionalInt.empty(), OptionalInt.empty());
  }

  static GivenAddress at(List<String> hosts) {
    return at(
        hosts.size() == 1 ? new HostSource.OneForAll(hosts.get(0)) : new HostSource.OneEach(hosts));
  }

  /**
   * Sets the port for all hosts. If unspecified, it is the port at which the brokers listen.
   *
   * @throws IllegalArgumentException if {@code port} is not a valid port
   * @throws IllegalStateException if the port is already set, here or by {@link #from}
   */
  public GivenAddress port(int port) {
    requireUnset("given port", port);
    return new GivenAddress(host, OptionalInt.of(port), from);
  }

  /**
   * Sets one port for each broker: {@code port} for broker 0 and {@code port + i} for broker {@code
   * i}. If unspecified, all brokers have the same port.
   *
   * @throws IllegalArgumentException if {@code port} is not a valid port
   * @throws IllegalStateException if the port is already set, here or by {@link #port}
   */
  public GivenAddress from(int port) {
    requireUnset("first given port", port);
    return new GivenAddress(host, this.port, OptionalInt.of(port));
  }

  private void requireUnset(String what, int value) {
    ExposureValidation.requireUnset(what, value, port);
    ExposureValidation.requireUnset(what, value, from);
  }

  @Override
  public String kind() {
    return KIND;
  }

  @Override
  public ExposureNeeds.GivenAddress needs() {
    return from.isPresent()
        ? new ExposureNeeds.GivenAddress(host, from, 1)
        : new ExposureNeeds.GivenAddress(host, port, 0);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof GivenAddress that
        && host.equals(that.host)
        && port.equals(that.port)
        && from.equals(that.from);
  }

  @Override
  public int hashCode() {
    return Objects.hash(host, port, from);
  }

  /** Returns the kind and its options in the syntax of Java. */
  @Override
  public String toString() {
    return ExposureValidation.words(KIND)
        .words(Optional.of(HostOptions.describe(host)))
        .number("port", port)
        .number("from", from)
        .toString();
  }
}
