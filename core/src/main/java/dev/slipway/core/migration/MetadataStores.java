package dev.slipway.core.migration;

import com.fasterxml.jackson.databind.JsonNode;
import dev.slipway.core.migration.KraftMetadata.State;
import dev.slipway.core.model.MigrationSpec;
import dev.slipway.core.model.MigrationSpec.Phase;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.ControllerPlan;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.ListenerSecurity;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.QuorumPlan;
import dev.slipway.core.plan.VoterPlan;
import dev.slipway.core.probe.Access;
import dev.slipway.core.probe.ControllerLook;
import dev.slipway.core.probe.MetadataLogClient;
import dev.slipway.core.probe.TimeLimit;
import dev.slipway.core.probe.ZooKeeperClient;
import dev.slipway.core.problem.NotReadyException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * Reads and compares the metadata in ZooKeeper and in the controllers of a running cluster. Each
 * method repeats failed requests, and throws a {@link NotReadyException} at the time limit.
 *
 * @param plan the plan of the cluster
 * @param access the access to its nodes
 * @param limit the time limit for all calls together
 * @hidden
 */
@API(status = API.Status.INTERNAL)
public record MetadataStores(ClusterPlan plan, Access access, TimeLimit limit) {
  private static final Duration INTERVAL = Duration.ofMillis(250);
  private static final Duration RESPONSE = Duration.ofSeconds(5);
  private static final int MOST_LINES = 20;

  /** Reads Kafka's znodes. */
  public ZooKeeperMetadata zookeeper() {
    return retrying("ZooKeeper can't be read", this::readZooKeeper);
  }

  private ZooKeeperMetadata readZooKeeper() throws IOException {
    try (ZooKeeperClient client = connect()) {
      return new ZooKeeperMetadata(client.readTrees(ZooKeeperMetadata.ROOTS));
    }
  }

  /** Writes znodes into a ZooKeeper that no broker has used yet. */
  public void restore(ZooKeeperMetadata metadata) {
    retrying(
        "ZooKeeper can't be written",
        () -> {
          try (ZooKeeperClient client = connect()) {
            SortedMap<String, String> missing = new TreeMap<>(metadata.znodes());
            missing.keySet().removeAll(client.readTrees(ZooKeeperMetadata.ROOTS).keySet());
            client.create(missing);
            return missing;
          }
        });
  }

  /**
   * Makes the brokers elect a controller among themselves. All KRaft controllers must have ended.
   * They have written their own epoch into the states of partitions, and a controller with a lower
   * one couldn't change the leaders.
   */
  public void returnToZooKeeper() {
    retrying(
        "ZooKeeper can't be reset for the rollback",
        () -> {
          try (ZooKeeperClient client = connect()) {
            ZooKeeperMetadata state =
                new ZooKeeperMetadata(
                    client.readTrees(
                        List.of(
                            ZooKeeperMetadata.CONTROLLER,
                            ZooKeeperMetadata.EPOCH,
                            ZooKeeperMetadata.MIGRATION)));
            if (state.hasKraftController()) {
              int highest =
                  Stream.of(
                          state.json(ZooKeeperMetadata.EPOCH),
                          state.json(ZooKeeperMetadata.MIGRATION).path("kraft_controller_epoch"),
                          state.json(ZooKeeperMetadata.CONTROLLER).path("kraftControllerEpoch"))
                      .mapToInt(JsonNode::asInt)
                      .max()
                      .orElseThrow();
              client.set(ZooKeeperMetadata.EPOCH, Integer.toString(highest + 1));
              client.delete(ZooKeeperMetadata.CONTROLLER);
            }
            client.delete(ZooKeeperMetadata.MIGRATION);
            return state;
          }
        });
  }

  /**
   * Waits until the phase of the plan is complete, and returns the metadata that the cluster uses.
   */
  public MetadataInventory awaitPhase() {
    Phase phase = MigrationSpec.phaseOf(plan.spec()).orElseThrow();
    return retrying(
        "phase " + phase + " of the migration is not complete",
        () ->
            switch (phase) {
              case CONTROLLERS -> {
                readKraft(State.PRE_MIGRATION);
                yield readZooKeeper().inventory();
              }
              case DUAL_WRITE, KRAFT_BROKERS -> compare();
              case BROKER_ROLLBACK -> readCurrentZooKeeper().inventory();
              case FINALIZATION -> readKraft(State.POST_MIGRATION);
              case CONTROLLER_REMOVAL -> readZooKeeper().inventory();
            });
  }

  /**
   * Compares ZooKeeper with the controllers before and after it was read. Entries that clients have
   * changed meanwhile match one of the two.
   */
  private MetadataInventory compare() throws IOException {
    MetadataInventory before = readKraft(State.MIGRATION);
    ZooKeeperMetadata znodes = readCurrentZooKeeper();
    if (plan.usesKraft(NodeRole.BROKER) && !znodes.underReplicated().isEmpty()) {
      throw new IOException(
          "partitions are under-replicated: "
              + znodes.underReplicated().stream().limit(MOST_LINES).toList());
    }
    MetadataInventory zookeeper = znodes.inventory();
    MetadataInventory after = readKraft(State.MIGRATION);
    List<String> differences =
        zookeeper.differences(after).stream()
            .filter(Set.copyOf(zookeeper.differences(before))::contains)
            .limit(MOST_LINES)
            .toList();
    if (!differences.isEmpty()) {
      throw new IOException(
          "KRaft has "
              + after
              + " (expected: as in ZooKeeper, "
              + zookeeper
              + ")\n  - "
              + String.join("\n  - ", differences)
              + "\n  A restart of the leading controller overwrites ZooKeeper with the metadata of KRaft.");
    }
    return after;
  }

  /**
   * Waits until ZooKeeper has all changes of the controllers, so that a rollback loses none.
   * Controllers without a leader aren't awaited.
   */
  public void awaitDualWrite() {
    retrying("the controllers can't be removed yet", this::readCurrentZooKeeper);
  }

  private ZooKeeperMetadata readCurrentZooKeeper() throws IOException {
    ControllerLook status = quorum();
    KraftMetadata kraft = new KraftMetadata();
    long committed = status.leader().isPresent() ? read(status, kraft) : -1;
    TimeLimit delay = TimeLimit.in(RESPONSE);
    try (ZooKeeperClient client = connect()) {
      while (kraft.state() == State.MIGRATION
          && new ZooKeeperMetadata(client.readTrees(List.of(ZooKeeperMetadata.MIGRATION)))
                  .kraftOffset()
              < committed) {
        if (!delay.sleep(INTERVAL)) {
          throw new IOException(
              "ZooKeeper lacks the controllers' changes up to offset " + committed);
        }
      }
      return new ZooKeeperMetadata(client.readTrees(ZooKeeperMetadata.ROOTS));
    }
  }

  private ControllerLook quorum() {
    return ControllerLook.at(plan.voters(), access::controller, security(), RESPONSE);
  }

  private long read(ControllerLook status, KraftMetadata metadata) throws IOException {
    VoterPlan leader = plan.voters().get(status.leader().orElseThrow() - ControllerPlan.FIRST_ID);
    return MetadataLogClient.read(access.controller(leader).orElseThrow(), security(), metadata);
  }

  private MetadataInventory readKraft(State expected) throws IOException {
    ControllerLook status = quorum();
    Optional<String> incomplete = status.whyNotWhole();
    if (incomplete.isPresent()) {
      throw new IOException(incomplete.get());
    }
    KraftMetadata metadata = new KraftMetadata();
    read(status, metadata);
    if (metadata.state() != expected) {
      throw new IOException(
          "the controllers are in state " + metadata.state() + " (expected: " + expected + ")");
    }
    return metadata.inventory();
  }

  private ListenerSecurity security() {
    return access
        .secured()
        .map(secured -> secured.as(ListenerSecurity.MutualTls.ADMIN, plan.interBrokerListener()))
        .orElseGet(plan.interBrokerListener()::security);
  }

  private ZooKeeperClient connect() throws IOException {
    String chroot = plan.quorum().zookeeperConnect().orElseThrow().replaceFirst("^[^/]*", "");
    List<Attempt<Endpoint>> servers = new ArrayList<>();
    plan.servers().forEach(server -> servers.add(() -> access.server(server.id()).orElseThrow()));
    plan.quorum()
        .find(QuorumPlan.Existing.class)
        .ifPresent(
            existing ->
                existing.servers().forEach(server -> servers.add(() -> access.existing(server))));
    List<IOException> failures = new ArrayList<>();
    for (Attempt<Endpoint> server : servers) {
      try {
        return ZooKeeperClient.open(server.get(), security(), chroot);
      } catch (IOException e) {
        failures.add(e);
      }
    }
    throw new IOException("no ZooKeeper server responds: " + failures);
  }

  private <T> T retrying(String failure, Attempt<T> attempt) {
    while (true) {
      try {
        return attempt.get();
      } catch (IOException e) {
        if (!limit.sleep(INTERVAL)) {
          throw new NotReadyException(
              "Cluster '"
                  + plan.name()
                  + "': "
                  + failure
                  + ": "
                  + Objects.requireNonNullElse(e.getMessage(), e)
                  + "\n  fix: check the logs of the nodes, then deploy again; before the finalization, the specification with ZooKeeper rolls back",
              List.of(),
              e);
        }
      }
    }
  }

  private interface Attempt<T> {
    T get() throws IOException;
  }
}
