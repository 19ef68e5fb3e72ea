package dev.slipway.core.plan;

import dev.slipway.core.model.ExposureSpec;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A listener of all brokers.
 *
 * @param name the name in the specification, such as {@code external}
 * @param kafkaName the name in Kafka's settings, such as {@code EXTERNAL}
 * @param port the port of each broker on Kubernetes; 0 if each broker has a different one
 * @param audience the clients that use the listener
 * @param exposure the exposure by which external clients reach the listener; empty for an internal
 *     listener
 * @param allotment the ports and names that are allocated for the exposure; empty for an internal
 *     listener
 * @param security the security protocol of the connections
 */
public record ListenerPlan(
    String name,
    String kafkaName,
    int port,
    Audience audience,
    Optional<ExposureSpec> exposure,
    Optional<Allotment> allotment,
    ListenerSecurity security) {
  /** Returns the names of the Services that expose the listener. */
  public List<String> services() {
    return allotment.stream()
        .flatMap(given ->
            Stream.concat(
                given.shares().stream().flatMap(share -> share.service().stream()),
                given.bootstrap().map(Allotment.Bootstrap::service).stream()))
        .distinct()
        .toList();
  }

  /** Returns the address that leads to all brokers; empty if the exposure has none. */
  public Optional<Endpoint> bootstrapAddress() {
    return allotment.flatMap(Allotment::bootstrap).map(Allotment.Bootstrap::address);
  }

  /**
   * Returns whether the listener is for external clients, and its advertised addresses can be
   * reached from outside the Kubernetes cluster.
   */
  public boolean opensOutside() {
    return allotment.map(given -> !given.needs().insideOnly()).orElse(false);
  }

  /**
   * Returns whether clients connect only through local ports that are forwarded by the API server,
   * and not through the network.
   */
  public boolean forwarded() {
    return allotment.map(given -> given.needs().forwarded()).orElse(false);
  }

  /** The clients that use a listener. */
  public enum Audience {
    /** Clients inside the cluster. */
    CLIENTS("clients inside the cluster"),
    /** The brokers of the cluster. */
    BROKERS("the brokers among themselves"),
    /** Clients outside the cluster. */
    OUTSIDERS("clients outside the cluster");

    private final String words;

    Audience(String words) {
      this.words = words;
    }

    /** Returns a description of the clients for messages. */
    public String words() {
      return words;
    }
  }
}
