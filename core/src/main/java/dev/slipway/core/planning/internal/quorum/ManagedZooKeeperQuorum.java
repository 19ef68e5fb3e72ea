package dev.slipway.core.planning.internal.quorum;

import dev.slipway.core.internal.layout.NodeLayout;
import dev.slipway.core.model.PortSpec.Use;
import dev.slipway.core.model.ZooKeeperSpec;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.Party;
import dev.slipway.core.plan.PortPlan;
import dev.slipway.core.plan.QuorumPlan;
import dev.slipway.core.plan.TrafficEdge;
import dev.slipway.core.plan.TrafficEdge.Reason;
import dev.slipway.core.planning.internal.address.AddressScheme;
import dev.slipway.core.planning.internal.input.PlanningContext;
import dev.slipway.core.planning.internal.setting.ConfigBuilder;
import dev.slipway.core.planning.internal.setting.ZooKeeperTlsSettings;
import java.util.EnumSet;
import java.util.List;

/** A quorum of ZooKeeper servers that Slipway starts together with the brokers. */
public final class ManagedZooKeeperQuorum implements Quorum {
  private final PlanningContext inputs;
  private final ZooKeeperSpec spec;
  private final NodeLayout layout;
  private final QuorumPlan.Launched plan;

  /** The connect string, which is equal for all brokers. */
  private final String connect;

  ManagedZooKeeperQuorum(PlanningContext inputs, ZooKeeperSpec spec, AddressScheme addresses) {
    this.inputs = inputs;
    this.spec = spec;
    this.layout = inputs.names().layout(NodeRole.ZOOKEEPER);
    this.plan =
        new QuorumPlan.Launched(
            new ZooKeeperServerPlanner(inputs, spec, addresses).servers(), spec.chroot());
    this.connect = plan.zookeeperConnect().orElseThrow();
  }

  @Override
  public QuorumPlan plan() {
    return plan;
  }

  @Override
  public void configure(ConfigBuilder broker) {
    broker.topology("zookeeper.connect", connect, "every server, then the chroot");
    ZooKeeperTlsSettings.addToBroker(broker, inputs);
  }

  @Override
  public List<NodeGroup> groups() {
    return List.of(
        new NodeGroup(
            EnumSet.of(NodeRole.ZOOKEEPER),
            spec,
            spec.image().orElse("zookeeper:" + spec.version()),
            plan.servers(),
            ports()));
  }

  private List<PortPlan> ports() {
    return List.of(
        new PortPlan(layout.portName(Use.CLIENT), layout.port(Use.CLIENT), "brokers and probes"),
        new PortPlan(layout.portName(Use.PEER), layout.port(Use.PEER), "followers of the leader"),
        new PortPlan(layout.portName(Use.ELECTION), layout.port(Use.ELECTION), "leader election"));
  }

  @Override
  public List<TrafficEdge> traffic(Party brokers) {
    Party servers =
        new Party.Nodes(NodeRole.ZOOKEEPER, inputs.names().identity(NodeRole.ZOOKEEPER));
    int client = layout.port(Use.CLIENT);
    return List.of(
        new TrafficEdge(servers, servers, layout.port(Use.PEER), Reason.PEER),
        new TrafficEdge(servers, servers, layout.port(Use.ELECTION), Reason.ELECTION),
        new TrafficEdge(brokers, servers, client, Reason.CLIENT),
        new TrafficEdge(new Party.Machine(), servers, client, Reason.PROBE));
  }
}
