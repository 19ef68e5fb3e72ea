package dev.slipway.kubernetes.internal.step.restart;

import dev.slipway.core.plan.NodePlan;
import dev.slipway.core.plan.ServerPlan;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The policy for ZooKeeper servers: the leader is the last, and a server restarts only while all
 * other servers serve in the quorum.
 */
final class ZooKeeperRestartPolicy implements RestartPolicy {

  private final List<ServerPlan> servers;
  private final Supplier<ZooKeeperQuorumStatus> status;

  /**
   * Creates the policy.
   *
   * @param status returns the current status of the servers
   */
  ZooKeeperRestartPolicy(List<ServerPlan> servers, Supplier<ZooKeeperQuorumStatus> status) {
    this.servers = servers;
    this.status = status;
  }

  /** {@inheritDoc} A leader without a majority is about to step down, so it isn't returned. */
  @Override
  public Last last() {
    if (servers.size() == 1) {
      return Last.of(servers.get(0).id());
    }
    ZooKeeperQuorumStatus now = status.get();
    Optional<String> broken = now.whyNotWhole();
    return 2 * now.silent().size() < servers.size() && now.leader().isPresent()
        ? Last.of(now.leader().getAsInt())
        : Last.unknown(broken.orElse("no ZooKeeper server leads"));
  }

  @Override
  public Optional<String> whyNotNow(NodePlan server) {
    ZooKeeperQuorumStatus now = status.get();
    return now.whyNotWhole()
        .filter(reason ->
            now.leader().isEmpty() || !now.silent().keySet().equals(Set.of(server.name())));
  }
}
