package dev.slipway.embedded;

import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.core.target.BrokerNetwork;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The folder and processes of a cluster, and how they are released when its deployment ends. */
interface ClusterRuntime {
  /** Returns the folder of configuration, logs and data. */
  Path folder();

  /** Checks whether the data outlives the cluster, so that nodes have to be stopped gracefully. */
  boolean isKept();

  /** Checks whether the cluster may end with this JVM without being closed. */
  boolean endsWithProcess();

  /** Checks whether other JVMs may use the cluster too. */
  boolean isReused();

  /**
   * Reserves the cluster for this JVM, so that no other JVM can use it.
   *
   * @throws NotReadyException if another JVM is using it
   */
  void claim();

  /** Ends the cluster, or disconnects from it if other JVMs may use it. */
  void close();

  /** Ends the cluster even if other JVMs are using it. */
  void delete();

  /** Ends the cluster, keeps its folder, and returns the path of the folder. */
  Path keep();

  /** Returns the proxy of a broker; empty if clients connect directly. */
  default Optional<BrokerNetwork> network(int broker) {
    return Optional.empty();
  }

  /** Returns the addresses that the brokers advertise to containers, if any. */
  default List<Endpoint> containerAddresses() {
    return List.of();
  }
}
