package dev.slipway.embedded;

import dev.slipway.core.facts.BrokerProtocol;
import dev.slipway.core.internal.layout.NodeLayout;
import dev.slipway.core.internal.migration.KraftMigration;
import dev.slipway.core.internal.settings.ProtocolSetting;
import dev.slipway.core.internal.text.Quantities;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.CombinedKraft;
import dev.slipway.core.model.KraftSpec;
import dev.slipway.core.model.MetadataQuorum;
import dev.slipway.core.model.ZooKeeperSpec;
import dev.slipway.core.plan.NodeRole;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Checks whether a cluster can use the data of an earlier one.
 *
 * @param previous the specification of the earlier cluster
 */
record DataCompatibility(ClusterSpec previous) {
  /**
   * Returns the reasons why a cluster of this specification can't use the data; empty if it can.
   */
  List<String> obstacles(ClusterSpec next) {
    List<String> obstacles = new ArrayList<>();
    if (!next.name().equals(previous.name())) {
      obstacles.add("name: " + next.name() + " (expected: " + previous.name() + ")");
    }
    if (!KraftMigration.mayFollow(previous, next)
        && !KraftMigration.skipsBrokerRollback(previous, next)) {
      obstacles.add(
          "migration: The data is in another phase of the migration to KRaft. Another deployment may have used the folder meanwhile.");
    } else if (previous.migration().isEmpty() && !hasSameQuorum(previous, next)) {
      obstacles.add(
          "metadata quorum: "
              + describeQuorum(next)
              + " (expected: "
              + describeQuorum(previous)
              + ", as when the data was written)");
    }
    if (next.kafka().brokers() < previous.kafka().brokers()) {
      obstacles.add(
          "brokers: "
              + next.kafka().brokers()
              + " (expected: at least "
              + previous.kafka().brokers()
              + ", since each has data)");
    }
    for (NodeRole role : NodeRole.values()) {
      int before = NodeLayout.of(previous, role).firstId();
      int now = NodeLayout.of(next, role).firstId();
      if (before != now
          && NodeLayout.nodes(previous, role).isPresent()
          && NodeLayout.nodes(next, role).isPresent()) {
        obstacles.add(role.program() + ".layout.firstId: " + now + " (expected: " + before + ")");
      }
    }
    Optional<BrokerProtocol> wrote = ProtocolSetting.effective(previous.kafka());
    ProtocolSetting.effective(next.kafka())
        .filter(reads -> wrote.isPresent() && reads.compareTo(wrote.get()) < 0)
        .ifPresent(reads ->
            obstacles.add(
                "Kafka: "
                    + reads
                    + " (expected: at least "
                    + wrote.get()
                    + ", which wrote the data)"));
    return obstacles;
  }

  /** Compares two quorums. Members identify each other by number, so their number can't change. */
  private static boolean hasSameQuorum(ClusterSpec previous, ClusterSpec next) {
    MetadataQuorum quorum = next.quorum();
    if (previous.quorum() instanceof ZooKeeperSpec before) {
      return quorum instanceof ZooKeeperSpec now && now.servers() == before.servers();
    }
    if (previous.quorum() instanceof KraftSpec before) {
      return quorum instanceof KraftSpec now && now.controllers() == before.controllers();
    }
    return previous.quorum() instanceof CombinedKraft
        ? quorum instanceof CombinedKraft && next.kafka().brokers() == previous.kafka().brokers()
        : quorum.equals(previous.quorum());
  }

  private static String describeQuorum(ClusterSpec spec) {
    MetadataQuorum quorum = spec.quorum();
    if (quorum instanceof ZooKeeperSpec servers) {
      return Quantities.count(servers.servers(), "ZooKeeper server");
    }
    if (quorum instanceof KraftSpec controllers) {
      return Quantities.count(controllers.controllers(), "controller");
    }
    return quorum instanceof CombinedKraft
        ? Quantities.count(spec.kafka().brokers(), "broker") + " in combined mode"
        : quorum.toString();
  }
}
