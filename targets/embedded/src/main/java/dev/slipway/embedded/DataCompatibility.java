package dev.slipway.embedded;

import dev.slipway.core.facts.BrokerProtocol;
import dev.slipway.core.internal.layout.NodeLayout;
import dev.slipway.core.migration.KraftMigration;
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
 * @param left the specification of the earlier cluster
 */
record DataCompatibility(ClusterSpec left) {
  /**
   * Returns the reasons why a cluster of this specification can't use the data; empty if it can.
   */
  List<String> obstacles(ClusterSpec next) {
    List<String> obstacles = new ArrayList<>();
    if (!next.name().equals(left.name())) {
      obstacles.add("name: " + next.name() + " (expected: " + left.name() + ")");
    }
    if (!KraftMigration.mayFollow(left, next) && !KraftMigration.skipsBrokerRollback(left, next)) {
      obstacles.add(
          "migration: in another phase (expected: no other deployment of the folder meanwhile)");
    } else if (left.migration().isEmpty() && !keepers(next).equals(keepers(left))) {
      obstacles.add("metadata: kept by " + keepers(next) + " (expected: by " + keepers(left) + ")");
    }
    if (next.kafka().brokers() < left.kafka().brokers()) {
      obstacles.add(
          "brokers: "
              + next.kafka().brokers()
              + " (expected: at least "
              + left.kafka().brokers()
              + ", since each has data)");
    }
    for (NodeRole role : NodeRole.values()) {
      int before = NodeLayout.of(left, role).firstId();
      int now = NodeLayout.of(next, role).firstId();
      if (before != now
          && NodeLayout.nodes(left, role).isPresent()
          && NodeLayout.nodes(next, role).isPresent()) {
        obstacles.add(role.program() + ".layout.firstId: " + now + " (expected: " + before + ")");
      }
    }
    Optional<BrokerProtocol> wrote = BrokerProtocol.of(left.kafka());
    BrokerProtocol.of(next.kafka())
        .filter(reads -> wrote.isPresent() && reads.compareTo(wrote.get()) < 0)
        .ifPresent(
            reads ->
                obstacles.add(
                    "Kafka: "
                        + reads
                        + " (expected: at least "
                        + wrote.get()
                        + ", which wrote the data)"));
    return obstacles;
  }

  /**
   * Describes the metadata quorum. Its members identify each other by number, so their number can't
   * change.
   */
  private static String keepers(ClusterSpec spec) {
    MetadataQuorum quorum = spec.quorum();
    if (quorum instanceof ZooKeeperSpec servers) {
      return servers.servers() + " ZooKeeper servers";
    }
    if (quorum instanceof KraftSpec controllers) {
      return controllers.controllers() + " controllers";
    }
    return quorum instanceof CombinedKraft
        ? spec.kafka().brokers() + " brokers"
        : quorum.toString();
  }
}
