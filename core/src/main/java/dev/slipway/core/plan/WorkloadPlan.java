package dev.slipway.core.plan;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.slipway.core.model.NodeSpec;
import dev.slipway.core.model.ServiceAccount;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The group of all ZooKeeper servers, all controllers or all brokers. On Kubernetes it is a
 * StatefulSet.
 *
 * @param roles the roles of each node: one, or two if brokers are controllers too
 * @param name the name of the StatefulSet
 * @param clientService the name of the Service to which clients inside the cluster connect first
 * @param identity the ServiceAccount of the pods
 * @param uid the user id of the processes
 * @param spec the specification of the nodes. On Kubernetes, it has the default volumes in place of
 *     unspecified storage.
 * @param nodes the nodes, by ordinal
 * @param minAvailable the number of nodes that must run before any of them can serve requests
 * @param ports the ports of each node
 * @param image the container image
 */
public record WorkloadPlan(
    Set<NodeRole> roles,
    String name,
    String clientService,
    ServiceAccount identity,
    int uid,
    @JsonProperty("asked") NodeSpec spec,
    List<NodePlan> nodes,
    @JsonProperty("fewest") int minAvailable,
    List<PortPlan> ports,
    String image) {
  /** Copies the collections. */
  public WorkloadPlan {
    roles = Collections.unmodifiableSet(EnumSet.copyOf(roles));
    nodes = List.copyOf(nodes);
    ports = List.copyOf(ports);
  }

  /**
   * Returns the role after which the nodes are named. It is {@link NodeRole#BROKER} if brokers are
   * controllers too.
   */
  public NodeRole role() {
    return Collections.max(roles);
  }

  /** Returns the workload as an end of a connection. */
  public Party.Nodes party() {
    return new Party.Nodes(role(), identity);
  }

  /** Returns the name of the headless Service, in which the pods have their DNS names. */
  public String headlessService() {
    return spec.layout().headlessService().orElse(name);
  }

  /** Returns the number of nodes. */
  public int replicas() {
    return nodes.size();
  }

  /** Returns the port with the given name, if there is one. */
  public Optional<PortPlan> port(String portName) {
    return ports.stream().filter(port -> port.name().equals(portName)).findFirst();
  }
}
