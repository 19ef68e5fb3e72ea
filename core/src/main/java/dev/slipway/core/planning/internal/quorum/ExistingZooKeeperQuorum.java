package dev.slipway.core.planning.internal.quorum;

import dev.slipway.core.model.ExistingZooKeeper;
import dev.slipway.core.plan.Party;
import dev.slipway.core.plan.QuorumPlan;
import dev.slipway.core.plan.TrafficEdge;
import dev.slipway.core.plan.TrafficEdge.Reason;
import dev.slipway.core.planning.internal.input.ConnectString;
import dev.slipway.core.planning.internal.input.ProblemList;
import dev.slipway.core.planning.internal.setting.ConfigBuilder;
import java.util.List;

/** A quorum of existing ZooKeeper servers, which Slipway doesn't start. */
public final class ExistingZooKeeperQuorum implements Quorum {
  private final ExistingZooKeeper existing;
  private final QuorumPlan.Existing plan;

  ExistingZooKeeperQuorum(ExistingZooKeeper existing) {
    this.existing = existing;
    this.plan =
        new QuorumPlan.Existing(
            ConnectString.parse(existing.connect(), ConnectString.SILENT), existing.chroot());
  }

  @Override
  public QuorumPlan plan() {
    return plan;
  }

  @Override
  public void check(ProblemList problems) {
    QuorumChecks.checkConnectString(existing.connect(), problems);
  }

  @Override
  public void configure(ConfigBuilder broker) {
    broker.topology(
        "zookeeper.connect",
        plan.zookeeperConnect().orElseThrow(),
        "every server, then the chroot");
  }

  @Override
  public List<NodeGroup> groups() {
    return List.of();
  }

  @Override
  public List<TrafficEdge> traffic(Party brokers) {
    return plan.servers().stream()
        .map(server ->
            new TrafficEdge(
                brokers, new Party.Elsewhere(server.host()), server.port(), Reason.CLIENT))
        .toList();
  }
}
