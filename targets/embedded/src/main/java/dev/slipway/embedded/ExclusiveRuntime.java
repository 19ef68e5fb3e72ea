package dev.slipway.embedded;

import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.target.BrokerNetwork;
import dev.slipway.embedded.internal.folder.ClusterDirectory;
import dev.slipway.embedded.internal.network.ClusterProxies;
import dev.slipway.embedded.internal.port.PortReservations;
import dev.slipway.embedded.internal.process.NodeProcessSupervisor;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The folder, ports and processes of a cluster that only this JVM uses. */
record ExclusiveRuntime(
    ClusterDirectory run,
    PortReservations ports,
    Set<NodeProcessSupervisor> hosts,
    ClusterProxies proxies)
    implements ClusterRuntime {
  @Override
  public Path folder() {
    return run.path();
  }

  @Override
  public boolean isKept() {
    return !run.isTemporary();
  }

  /**
   * Returns true for a temporary folder. With a folder of the user's, the nodes have to be stopped
   * gracefully.
   */
  @Override
  public boolean endsWithProcess() {
    return run.isTemporary();
  }

  @Override
  public boolean isReused() {
    return false;
  }

  /** Does nothing, since no other JVM can use the cluster. */
  @Override
  public void claim() {}

  @Override
  public void close() {
    hosts.forEach(NodeProcessSupervisor::release);
    proxies.close();
    run.close();
    ports.close();
  }

  @Override
  public void delete() {
    close();
  }

  @Override
  public Path keep() {
    hosts.forEach(NodeProcessSupervisor::close);
    proxies.close();
    Path kept = run.keep();
    ports.close();
    return kept;
  }

  @Override
  public Optional<BrokerNetwork> network(int broker) {
    return proxies.of(broker);
  }

  @Override
  public List<Endpoint> containerAddresses() {
    return proxies.ofContainers();
  }
}
