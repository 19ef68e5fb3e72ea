package dev.slipway.core.migration;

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
    brokers();
    replicas();
    listeners();
    formerMigration();
    return problems;
  }

  private void add(String place, Object value, String expectation, String fix) {
    problems.add(MigrationChecks.problem(place, value, expectation, fix));
  }

  private void brokers() {
    Set<Integer> registered = new TreeSet<>();
    metadata.forEach(
        "/brokers/ids/(\\d+)", (path, broker) -> registered.add(Integer.valueOf(path.group(1))));

    if (!List.copyOf(registered).equals(planned)) {
      add(
          "registered brokers",
          registered,
          planned + ", since the controllers wait for all of them",
          "deploy the specification with ZooKeeper first");
    }
  }

  private void replicas() {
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
                "existing brokers only, since the controllers would wait for the others",
                "reassign its partitions");
          }
        });
  }

  private void listeners() {
    metadata.forEach(
        "/config/brokers/([^/]+)",
        (path, broker) -> {
          if (Stream.of("listeners", "advertised.listeners", "listener.security.protocol.map")
              .anyMatch(broker.path("config")::has)) {
            add(
                "broker " + path.group(1),
                "dynamic listeners",
                "none, since it would ignore all of its dynamic settings in KRaft mode",
                "run 'kubectl rollout restart' on the brokers' StatefulSet and deploy the specification with ZooKeeper, or delete the settings with kafka-configs.sh");
          }
        });
  }

  private void formerMigration() {
    if (metadata.has(ZooKeeperMetadata.MIGRATION)) {
      add(
          "znode " + ZooKeeperMetadata.MIGRATION,
          "exists",
          "none, since the controllers would skip the copy and overwrite ZooKeeper's metadata",
          "delete it, if no controller of an earlier migration runs");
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
              + ", the epoch in the states of partitions, which can't get new leaders otherwise",
          "set it to " + epochs.last() + ", then delete " + ZooKeeperMetadata.CONTROLLER);
    }
  }
}
