package dev.slipway.core.model;

import java.util.Objects;
import java.util.OptionalInt;

/**
 * The name and the number of a port of each node.
 *
 * @param use the use of the port
 * @param name its name in the pod and in the Services
 * @param number its number; empty for the default
 */
public record PortSpec(Use use, @Format(TextFormat.PORT_NAME) String name, OptionalInt number) {
  /** Normalizes the name and checks the number. */
  public PortSpec {
    Objects.requireNonNull(use, "use");
    name = TextFormat.PORT_NAME.normalize(name);
    number.ifPresent(port -> Require.port("number of the port " + use, port));
  }

  /** The uses of ports. */
  public enum Use {
    /** The port of brokers or ZooKeeper servers for their clients. */
    CLIENT,
    /** The port of brokers for each other. */
    INTERNAL,
    /** The port of KRaft controllers, also of brokers that are controllers. */
    CONTROLLER,
    /** The port of the ZooKeeper leader for its followers. */
    PEER,
    /** The port for ZooKeeper's leader election. */
    ELECTION
  }
}
