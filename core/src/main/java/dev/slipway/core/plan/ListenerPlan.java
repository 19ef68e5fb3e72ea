package dev.slipway.core.plan;

import dev.slipway.core.model.ExposureSpec;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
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
  /** The number of brokers at whose hosts clients get a bootstrap NodePort. */
  private static final int MAX_BOOTSTRAP_HOSTS = 3;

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

  /**
   * Returns the address that leads to all brokers; empty if the exposure has none, or it isn't
   * assigned yet.
   */
  public Optional<Endpoint> bootstrapAddress() {
    return allotment
        .flatMap(Allotment::bootstrap)
        .map(Allotment.Bootstrap::address)
        .filter(address -> !address.host().isEmpty());
  }

  /**
   * Returns the {@linkplain #bootstrapAddress bootstrap address} and its alternatives. A NodePort
   * is listed with the hosts of the first three brokers, so that clients can start while a
   * Kubernetes node is down.
   */
  public List<Endpoint> bootstrapAddresses() {
    return Stream.concat(
            bootstrapAddress().stream(), allotment.stream().flatMap(ListenerPlan::atHostsOfBrokers))
        .distinct()
        .toList();
  }

  private static Stream<Endpoint> atHostsOfBrokers(Allotment given) {
    OptionalInt port = given.needs().bootstrapNodePort();
    return given.shares().stream()
        .limit(port.isPresent() ? MAX_BOOTSTRAP_HOSTS : 0)
        .map(Allotment.Share::advertised)
        // The host of a mapped port has no other NodePorts.
        .filter(advertised -> advertised.source() != AddressSource.MAPPED_PORT)
        .flatMap(advertised -> advertised.hostWhenKnown().stream())
        .map(host -> new Endpoint(host, port.orElseThrow()));
  }

  /** Returns the bootstrap Service if its address isn't assigned yet. */
  public Optional<String> awaitedBootstrapService() {
    return allotment
        .flatMap(Allotment::bootstrap)
        .filter(any -> bootstrapAddress().isEmpty())
        .map(Allotment.Bootstrap::service);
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
