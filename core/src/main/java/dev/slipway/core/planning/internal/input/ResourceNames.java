package dev.slipway.core.planning.internal.input;

import dev.slipway.core.internal.layout.NodeLayout;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.ServiceAccount;
import dev.slipway.core.plan.CompanionPlan;
import dev.slipway.core.plan.NodeRole;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;

/** Derives the names of all resources from the layouts and the ordinals. */
public final class ResourceNames {
  /**
   * The maximum length of a DNS label (RFC 1123), and therefore of the name of a Service or a pod
   * and of the value of a label.
   */
  public static final int LABEL_LENGTH = 63;

  /**
   * The maximum length of a StatefulSet's name. The label controller-revision-hash of its pods has
   * this name as its value, followed by a hyphen and a hash of up to ten characters.
   */
  public static final int STATEFUL_SET_LENGTH = LABEL_LENGTH - 11;

  private final ClusterSpec spec;
  private final Map<NodeRole, NodeLayout> layouts = new EnumMap<>(NodeRole.class);

  /** Creates the layouts in advance, since they are needed many times. */
  ResourceNames(ClusterSpec spec, boolean hasPods) {
    this.spec = spec;
    for (NodeRole role : NodeRole.values()) {
      layouts.put(role, hasPods ? NodeLayout.of(spec, role) : NodeLayout.ofProcesses(spec, role));
    }
  }

  public NodeLayout layout(NodeRole role) {
    return Objects.requireNonNull(layouts.get(role));
  }

  public String workload(NodeRole role) {
    return layout(role).statefulSet();
  }

  public String node(NodeRole role, int ordinal) {
    return layout(role).node(ordinal);
  }

  public String clientService(NodeRole role) {
    return layout(role).clientService();
  }

  public String externalService(int broker, String listener) {
    return node(NodeRole.BROKER, broker) + "-" + listener;
  }

  /**
   * Returns the name of a broker's Service with a load balancer. It differs from that of other
   * exposures, whose Service remains until the address of the load balancer is advertised.
   */
  public String loadBalancer(int broker, String listener) {
    return externalService(broker, listener) + layout(NodeRole.BROKER).loadBalancerSuffix();
  }

  public String sharedService(String listener) {
    return workload(NodeRole.BROKER) + "-" + listener;
  }

  public String namespace(NodeRole role) {
    return role == NodeRole.ZOOKEEPER ? spec.namespaces().zookeeper() : spec.namespaces().kafka();
  }

  /** Returns the common name of a monitoring workload, its Service and its ServiceAccount. */
  public String monitoringWorkload(CompanionPlan.Role role) {
    return spec.name() + "-" + role.word();
  }

  public ServiceAccount identity(CompanionPlan.Role role) {
    return new ServiceAccount(monitoringWorkload(role), namespace(NodeRole.BROKER));
  }

  public ServiceAccount identity(NodeRole role) {
    return new ServiceAccount(workload(role), namespace(role));
  }
}
