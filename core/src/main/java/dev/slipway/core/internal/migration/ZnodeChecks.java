package dev.slipway.core.internal.migration;

import dev.slipway.core.problem.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Finds metadata in ZooKeeper with which a migration would hang or lose data. An instance is for
 * one run.
 */
final class ZnodeChecks {
  private final ZooKeeperMetadata metadata;
  private final List<Integer> planned;
  private final List<Problem> problems = new ArrayList<>();

  ZnodeChecks(ZooKeeperMetadata metadata, List<Integer> planned) {
    this.metadata = metadata;
    this.planned = planned;
  }

  List<Problem> run() {
    checkBrokers();
    checkReplicas();
    checkListeners();
    checkFormerMigration();
    return problems;
  }

  private void add(String place, Object value, String expectation, String fix) {
    problems.add(MigrationChecks.problem(place, value, expectation, fix));
  }

  private void checkBrokers() {
    Set<Integer> registered = new TreeSet<>();
    metadata.forEach(
        "/brokers/ids/(\\d+)", (path, broker) -> registered.add(Integer.valueOf(path.group(1))));

    if (!List.copyOf(registered).equals(planned)) {
      add(
          "registered brokers",
          registered,
          "The brokers "
              + registered
              + " are registered in ZooKeeper, but the migration to KRaft needs exactly the brokers "
              + planned
              + ".",
          "deploy the specification with ZooKeeper first, which starts all brokers");
    }
  }

  private void checkReplicas() {
    metadata.forEach(
        ZooKeeperMetadata.TOPIC,
        (path, topic) -> {
          Set<Integer> missing = new TreeSet<>();
          topic
              .path("partitions")
              .forEach(replicas -> replicas.forEach(broker -> missing.add(broker.asInt())));
          missing.removeIf(planned::contains);
          if (!missing.isEmpty()) {
            add(
                "topic " + path.group(1),
                "replicas on brokers " + missing,
                "The topic has replicas on brokers "
                    + missing
                    + ", which don't exist. The migration to KRaft would wait for these brokers.",
                "reassign the topic's partitions to existing brokers");
          }
        });
  }

  private void checkListeners() {
    metadata.forEach(
        "/config/brokers/([^/]+)",
        (path, broker) -> {
          if (Stream.of("listeners", "advertised.listeners", "listener.security.protocol.map")
              .anyMatch(broker.path("config")::has)) {
            add(
                "broker " + path.group(1),
                "dynamic listeners",
                "The broker has dynamic listeners. In KRaft mode, they would make the broker ignore all of its dynamic settings.",
                "run 'kubectl rollout restart' on the brokers' StatefulSet and deploy the specification with ZooKeeper, or delete the dynamic listener settings with kafka-configs.sh");
          }
        });
  }

  private void checkFormerMigration() {
    if (metadata.has(ZooKeeperMetadata.MIGRATION)) {
      add(
          "znode " + ZooKeeperMetadata.MIGRATION,
          "exists",
          "This znode exists from an earlier migration. New controllers would skip the copy and overwrite ZooKeeper's metadata.",
          "deleting this znode loses the state of the earlier migration; if none of its controllers runs, delete only this znode");
    }
    NavigableSet<Integer> epochs = new TreeSet<>(Set.of(0));
    metadata.forEach(
        ZooKeeperMetadata.TOPIC + "/partitions/\\d+/state",
        (path, state) -> epochs.add(state.path("controller_epoch").asInt()));
    int epoch = metadata.json(ZooKeeperMetadata.EPOCH).asInt();
    if (epochs.last() > epoch) {
      add(
          "znode " + ZooKeeperMetadata.EPOCH,
          epoch,
          ">= "
              + epochs.last()
              + ", the controller epoch in the partition states; with a lower epoch, partitions can't get new leaders",
          "set this znode to "
              + epochs.last()
              + ", then delete the znode "
              + ZooKeeperMetadata.CONTROLLER);
    }
  }
}
