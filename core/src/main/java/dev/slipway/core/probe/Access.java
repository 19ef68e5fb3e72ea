package dev.slipway.core.probe;

import dev.slipway.core.plan.CompanionPlan;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.EntrancePlan;
import dev.slipway.core.plan.ListenerSecurity;
import dev.slipway.core.plan.MetricsTarget;
import dev.slipway.core.plan.VoterPlan;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The addresses at which the caller reaches the nodes of a running cluster. */
public interface Access {
  /**
   * Returns the address of a ZooKeeper server's client port; empty if it can't be reached.
   *
   * @param id the id of the ZooKeeper server
   */
  Optional<Endpoint> server(int id);

  /**
   * Returns the address of a KRaft controller; empty if it can't be reached. By default, this is
   * the address that the other controllers use.
   */
  default Optional<Endpoint> controller(VoterPlan voter) {
    return Optional.of(voter.door());
  }

  /**
   * Returns the address of a server of an existing ZooKeeper. By default, this is the address that
   * brokers use.
   *
   * @throws IOException if the server can't be reached; the message has the reason
   */
  default Endpoint existing(Endpoint server) throws IOException {
    return server;
  }

  /**
   * Returns the address of a metrics endpoint; empty if it can't be reached, which is the default.
   *
   * @throws IOException if the address can't be determined; the message has the reason
   */
  default Optional<Endpoint> metrics(MetricsTarget target) throws IOException {
    return Optional.empty();
  }

  /**
   * Returns the address of a monitoring workload; empty if it can't be reached, which is the
   * default.
   *
   * @throws IOException if the address can't be determined; the message has the reason
   */
  default Optional<Endpoint> companion(CompanionPlan companion) throws IOException {
    return Optional.empty();
  }

  /**
   * Returns the addresses at which external clients reach an exposed port, one for each pod. By
   * default there are none.
   *
   * @throws IOException if an address is missing or can't be determined; the message has the reason
   */
  default List<Endpoint> exposedPortAddresses(EntrancePlan exposedPort) throws IOException {
    return List.of();
  }

  /** Returns the listeners that the caller can reach. */
  List<Door> doors();

  /**
   * A listener of all brokers, with the addresses at which the caller reaches it.
   *
   * @param listener the name of the listener in Kafka's settings
   * @param security the security of connections from the caller
   * @param brokers the address of each broker that the listener advertises to the caller, in the
   *     order of the ids
   */
  record Door(String listener, ListenerSecurity security, List<Endpoint> brokers) {
    /** Creates a listener with a copy of the list. */
    public Door {
      brokers = List.copyOf(brokers);
    }

    /** Returns the settings with which a Kafka client connects to this listener. */
    public Map<String, String> clientSettings() {
      Map<String, String> settings = new TreeMap<>(security.clientSettings());
      settings.put(
          "bootstrap.servers",
          brokers.stream().map(Endpoint::toString).collect(Collectors.joining(",")));
      return settings;
    }
  }
}
