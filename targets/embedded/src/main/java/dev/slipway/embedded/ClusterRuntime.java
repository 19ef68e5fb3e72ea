package dev.slipway.embedded;

import dev.slipway.embedded.internal.folder.ClusterDirectory;
import dev.slipway.embedded.internal.network.ClusterProxies;
import dev.slipway.embedded.internal.port.PortReservations;
import dev.slipway.embedded.internal.process.NodeProcessSupervisor;
import dev.slipway.embedded.internal.process.WarmServerClient;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;

/**
 * The folder, ports and processes of a cluster, which are released when its deployment ends.
 *
 * @param server the connection to the warm server, if that hosts the nodes or keeps their address
 * @param isReused whether the server keeps the address for the next run
 */
record ClusterRuntime(
    ClusterDirectory run,
    PortReservations ports,
    Set<NodeProcessSupervisor> hosts,
    ClusterProxies proxies,
    Optional<WarmServerClient> server,
    boolean isReused) {
  /** Returns the folder of configuration, logs and data. */
  Path folder() {
    return run.path();
  }

  /** Checks whether the data outlives the cluster, so that nodes have to be stopped gracefully. */
  boolean isKept() {
    return !run.isTemporary();
  }

  /** Gives up the address of a reused cluster, so that no cluster waits there. */
  void forgetAddress() {
    server.filter(its -> isReused).ifPresent(WarmServerClient::forget);
  }

  /** Ends the cluster. */
  void close() {
    hosts.forEach(NodeProcessSupervisor::release);
    proxies.close();
    run.close();
    releasePorts();
  }

  /** Ends the cluster, keeps its folder, and returns the path of the folder. */
  Path keep() {
    hosts.forEach(NodeProcessSupervisor::close);
    proxies.close();
    try {
      return run.keep();
    } finally {
      releasePorts();
    }
  }

  private void releasePorts() {
    ports.close();
    server.ifPresent(WarmServerClient::leave);
  }
}
