package dev.slipway.kubernetes.internal.forward;

import dev.slipway.core.internal.log.Loggers;
import dev.slipway.core.plan.Endpoint;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;
import org.slf4j.Logger;

/** Maps the addresses that brokers advertise to the local ports of a forwarder. */
final class ForwardedAddresses {
  private static final Logger LOG = Loggers.of(ForwardedAddresses.class);

  private final String listener;
  private final IntFunction<Optional<Endpoint>> brokers;
  private final Set<Integer> unknown = ConcurrentHashMap.newKeySet();

  /**
   * Creates the mapping for a listener.
   *
   * @param brokers returns the local address for a broker id; empty if the broker isn't forwarded
   */
  ForwardedAddresses(String listener, IntFunction<Optional<Endpoint>> brokers) {
    this.listener = listener;
    this.brokers = brokers;
  }

  /** Returns the address that replaces the broker's own; empty if the advertised address stays. */
  Optional<Endpoint> of(int broker, String host, int port) {
    Optional<Endpoint> endpoint = brokers.apply(broker);
    // Kafka uses negative ids if there is no broker.
    if (endpoint.isEmpty() && broker >= 0 && unknown.add(broker)) {
      LOG.warn(
          "Listener {}: no port is forwarded to broker {}. Clients get its advertised address {}:{}, which may be unreachable from this computer",
          listener,
          broker,
          host,
          port);
    }
    return endpoint;
  }
}
