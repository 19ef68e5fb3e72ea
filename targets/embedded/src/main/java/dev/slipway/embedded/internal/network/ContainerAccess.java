package dev.slipway.embedded.internal.network;

import dev.slipway.core.internal.sasl.SaslUsers;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.model.ClusterSpec;
import java.net.InetAddress;
import java.util.Optional;

/**
 * A listener for clients in containers.
 *
 * @param host the name or address at which containers reach this machine
 * @param address the address of this machine at which the ports are opened too, if any
 */
public record ContainerAccess(String host, Optional<InetAddress> address) {
  static final String LISTENER = "CONTAINERS";

  public ContainerAccess {
    if (!host.matches("[A-Za-z0-9]([A-Za-z0-9._-]{0,251}[A-Za-z0-9])?")) {
      throw new IllegalArgumentException(
          "host of reachableFromContainers: '"
              + PrintableText.of(host)
              + "' (expected: a name or an IPv4 address without a port, such as host.docker.internal)");
    }
    if (address.filter(InetAddress::isAnyLocalAddress).isPresent()) {
      throw new IllegalArgumentException(
          "address of reachableFromContainers: "
              + address.get().getHostAddress()
              + " (expected: the address of one interface, such as Docker's bridge 172.17.0.1)");
    }
  }

  /** Refuses a cluster whose clients have to log in, since this listener has no authentication. */
  public void requirePossible(ClusterSpec spec) {
    if (spec.security().isPresent()
        || spec.kafka().sasl().isPresent()
        || SaslUsers.isInSettings(spec)) {
      throw new IllegalArgumentException(
          "Cluster '"
              + spec.name()
              + "' is secured, but the listener for containers has neither TLS nor authentication.\n  fix: remove reachableFromContainers(...), or use a cluster without security and SASL");
    }
    if (spec.listeners().stream()
        .anyMatch(listener -> listener.name().equalsIgnoreCase(LISTENER))) {
      throw new IllegalArgumentException(
          "Cluster '"
              + spec.name()
              + "' has a listener named 'containers', but reachableFromContainers(...) needs that name.\n  fix: rename the listener");
    }
  }
}
