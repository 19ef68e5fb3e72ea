package dev.slipway.core.internal.migration;

import com.fasterxml.jackson.databind.JsonNode;
import dev.slipway.core.internal.advice.Operation;
import dev.slipway.core.internal.migration.KraftMetadata.State;
import dev.slipway.core.internal.migration.StoreComparison.Difference;
import dev.slipway.core.internal.protocol.ZooKeeperClient;
import dev.slipway.core.internal.quorum.Migrations;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.migration.MetadataInventory;
import dev.slipway.core.model.MigrationSpec.Phase;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.probe.Access;
import dev.slipway.core.probe.TimeLimit;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads and compares the metadata in ZooKeeper and in the controllers of a running cluster. Each
 * method repeats failed requests, and throws a {@link NotReadyException} at the time limit.
 *
 * @param plan the plan of the cluster
 * @param access the access to its nodes
 * @param limit the time limit for all calls together
 * @param discardsDifferences whether a migration or its rollback goes on although the stores differ
 */
public record MetadataStores(
    ClusterPlan plan, Access access, TimeLimit limit, boolean discardsDifferences) {
  private static final Duration INTERVAL = Duration.ofMillis(250);

  /** Reads Kafka's znodes. */
  public ZooKeeperMetadata zookeeper() {
    return retry("ZooKeeper can't be read", reader()::readZooKeeper);
  }

  /** Writes znodes into a ZooKeeper that no broker has used yet. */
  public void restore(ZooKeeperMetadata metadata) {
    retry(
        "ZooKeeper can't be written",
        () -> {
          try (ZooKeeperClient client = reader().connect()) {
            SortedMap<String, String> missing = new TreeMap<>(metadata.znodes());
            missing.keySet().removeAll(client.readTrees(ZooKeeperMetadata.ROOTS).keySet());
            new ZnodeWriter(client, access).create(missing);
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
    retry(
        "ZooKeeper can't be reset for the rollback",
        () -> {
          try (ZooKeeperClient client = reader().connect()) {
            ZooKeeperMetadata state =
                new ZooKeeperMetadata(
                    client.readTrees(
                        List.of(
                            ZooKeeperMetadata.CONTROLLER,
                            ZooKeeperMetadata.EPOCH,
                            ZooKeeperMetadata.MIGRATION)));
            ZnodeWriter writer = new ZnodeWriter(client, access);
            if (state.hasKraftController()) {
              int highest =
                  Stream.of(
                          state.json(ZooKeeperMetadata.EPOCH),
                          state.json(ZooKeeperMetadata.MIGRATION).path("kraft_controller_epoch"),
                          state.json(ZooKeeperMetadata.CONTROLLER).path("kraftControllerEpoch"))
                      .mapToInt(JsonNode::asInt)
                      .max()
                      .orElseThrow();
              writer.set(ZooKeeperMetadata.EPOCH, Integer.toString(highest + 1));
              writer.delete(ZooKeeperMetadata.CONTROLLER);
            }
            writer.delete(ZooKeeperMetadata.MIGRATION);
            return state;
          }
        });
  }

  /**
   * Waits until the phase of the plan is complete, and returns the metadata that the cluster uses.
   */
  public MetadataInventory awaitPhase() {
    Phase phase = Migrations.phaseOf(plan.spec()).orElseThrow();
    return retry(
        "phase " + phase + " of the migration is not complete",
        () ->
            switch (phase) {
              case CONTROLLERS -> {
                reader().readKraft(State.PRE_MIGRATION);
                yield reader().readZooKeeper().inventory();
              }
              case DUAL_WRITE, KRAFT_BROKERS -> requireCopied();
              case FINALIZATION -> reader().readKraft(State.POST_MIGRATION);
              case BROKER_ROLLBACK, CONTROLLER_REMOVAL -> reader().readZooKeeper().inventory();
            });
  }

  /** Checks that the controllers have everything of ZooKeeper, and write to it if they can. */
  private MetadataInventory requireCopied() throws IOException {
    StoreComparison stores = reader().compare(plan.usesKraft(NodeRole.BROKER));
    StoreReader.require(stores.kraft(), State.MIGRATION);
    if (plan.usesKraft(NodeRole.BROKER) && !stores.kraft().underReplicated().isEmpty()) {
      throw new IOException(
          "partitions are under-replicated:"
              + StoreComparison.lines(stores.kraft().underReplicated()));
    }
    // A controller that restarts stops at an ACL that ZooKeeper can't store. KRaft loses nothing by
    // that.
    boolean lags = stores.lags() && stores.differences(one -> one.entry().isUnstorable()).isEmpty();
    List<Difference> missing = stores.differences(Difference::isOnlyInZooKeeper);
    if (!discardsDifferences && (lags || !missing.isEmpty())) {
      throw new IOException(
          (lags
                  ? "ZooKeeper lacks changes that the KRaft controllers have made"
                      + stores.describe(stores.differences())
                  : "KRaft lacks metadata that ZooKeeper has" + StoreComparison.lines(missing))
              + "\n  A topic that is created again loses its records. Create the other missing entries with an admin client. To continue and lose the metadata that only ZooKeeper has, including topics with their records, use "
              + Operation.DISCARD_METADATA_DIFFERENCES
              + ".");
    }
    return MetadataEntry.inventory(stores.kraft().values().keySet());
  }

  /** Waits until ZooKeeper has the same metadata as the controllers. */
  public void awaitDualWrite() {
    retry(
        "the controllers can't be removed yet",
        () -> {
          Optional<StoreComparison> stores = compareForRollback();
          if (stores.isPresent()) {
            requireNone(stores.get(), stores.get().differences());
          }
          return true;
        });
  }

  /**
   * Checks that the controllers write their changes to ZooKeeper, without which they don't serve
   * brokers that use it, and that a rollback would lose nothing.
   */
  public void awaitRollback() {
    retry(
        "the rollback can't begin",
        () -> {
          Optional<StoreComparison> stores = compareForRollback();
          if (stores.isPresent() && !discardsDifferences) {
            requireNone(stores.get(), stores.get().differences(one -> !one.canBeCopied()));
          }
          if (stores.isPresent() && stores.get().lags()) {
            throw new IOException(
                "the controllers don't write to ZooKeeper"
                    + StoreComparison.lines(stores.get().differences())
                    + "\n  Restart the active controller. To roll back anyway, which restarts all brokers at once and can lose metadata that only KRaft has, including topics with their records, use "
                    + Operation.DISCARD_METADATA_DIFFERENCES
                    + ".");
          }
          return true;
        });
  }

  /**
   * Copies to ZooKeeper what it lacks of the controllers' metadata, so that they can be removed.
   *
   * @return what differed, as lines that each begin with a line break; empty if the stores were
   *     equal, and the controllers go on writing their changes to ZooKeeper
   */
  public Optional<String> copyToZooKeeper() {
    Set<String> report = new LinkedHashSet<>();
    Set<Difference> before = new HashSet<>();
    AtomicBoolean hasLagged = new AtomicBoolean();
    try {
      retry(
          "the controllers can't be removed yet",
          () -> {
            Optional<StoreComparison> stores = compareForRollback();
            if (stores.isPresent()) {
              copy(stores.get(), before, report);
              noteLag(stores.get(), hasLagged, report);
            }
            return true;
          });
    } catch (NotReadyException e) {
      if (!discardsDifferences || Thread.currentThread().isInterrupted()) {
        throw e;
      }
      report.add(
          "discarded: all metadata that only KRaft has, since "
              + Objects.requireNonNullElse(e.getCause(), e).getMessage());
    }
    return report.isEmpty()
        ? Optional.empty()
        : Optional.of(StoreComparison.lines(List.copyOf(report)));
  }

  /**
   * Copies only differences seen in two consecutive comparisons. A controller may still write the
   * others. Throws until nothing is left to copy.
   */
  private void copy(StoreComparison stores, Set<Difference> before, Set<String> report)
      throws IOException {
    List<Difference> lost = stores.differences(one -> !one.canBeCopied());
    if (!discardsDifferences) {
      requireNone(stores, lost);
    }
    List<Difference> open = stores.differences(Difference::canBeCopied);
    if (open.isEmpty()) {
      lost.forEach(one -> report.add("reverted to the state in ZooKeeper: " + one));
      return;
    }
    // A topic is written with its partitions, since brokers refuse one without.
    Set<String> changing =
        open.stream()
            .filter(one -> !before.contains(one))
            .flatMap(one -> one.entry().topic().stream())
            .collect(Collectors.toSet());
    List<Difference> lasting =
        open.stream()
            .filter(before::contains)
            .filter(one -> one.entry().topic().filter(changing::contains).isEmpty())
            .toList();
    before.clear();
    before.addAll(open);
    ZnodeChanges changes = new ZnodeChanges(stores.zookeeper());
    for (Difference one : lasting) {
      changes.put(one.entry(), one.inKraft());
      report.add("copied: " + one);
    }
    try (ZooKeeperClient client = reader().connect()) {
      changes.write(new ZnodeWriter(client, access));
    }
    throw new IOException(
        "the metadata in ZooKeeper and KRaft still differs" + stores.describe(open));
  }

  /**
   * Reports controllers that don't write to ZooKeeper, since they can accept changes until they
   * stop. Throws the first time, since a busy controller may only be late.
   */
  private static void noteLag(StoreComparison stores, AtomicBoolean hasLagged, Set<String> report)
      throws IOException {
    if (stores.lags()) {
      if (!hasLagged.getAndSet(true)) {
        throw new IOException("the controllers don't write to ZooKeeper");
      }
      report.add("not copied: later changes, since the controllers don't write to ZooKeeper");
    }
  }

  private static void requireNone(StoreComparison stores, List<Difference> differences)
      throws IOException {
    if (!differences.isEmpty()) {
      throw new IOException(
          "the metadata in ZooKeeper and KRaft differs"
              + stores.describe(differences)
              + "\n  Deleting a topic, or creating it again, loses its records. Create or delete these entries with an admin client until both sides agree. To continue and lose the metadata that only KRaft has, including topics with their records, use "
              + Operation.DISCARD_METADATA_DIFFERENCES
              + ".");
    }
  }

  /** Compares the stores; empty if the controllers haven't taken over from ZooKeeper. */
  private Optional<StoreComparison> compareForRollback() throws IOException {
    try (ZooKeeperClient client = reader().connect()) {
      ZooKeeperMetadata state =
          new ZooKeeperMetadata(
              client.readTrees(List.of(ZooKeeperMetadata.CONTROLLER, ZooKeeperMetadata.MIGRATION)));
      if (!state.hasKraftController() && state.kraftOffset() < 0) {
        return Optional.empty();
      }
    }
    try {
      return Optional.of(reader().compare(false))
          .filter(stores -> stores.kraft().state() == State.MIGRATION);
    } catch (IOException e) {
      throw new IOException(
          "the metadata in ZooKeeper and KRaft can't be compared: "
              + e.getMessage()
              + "\n  Start the controllers. To continue without them and lose the metadata that only KRaft has, including topics with their records, use "
              + Operation.DISCARD_METADATA_DIFFERENCES
              + ".",
          e);
    }
  }

  private StoreReader reader() {
    return new StoreReader(plan, access);
  }

  private <T> T retry(String failure, Attempt<T> attempt) {
    try {
      return Deadline.exact(limit.left())
          .retry(INTERVAL, attempt::get, IOException.class::isInstance);
    } catch (IOException e) {
      throw new NotReadyException(
          FailureCode.MIGRATION_INCOMPLETE,
          "Cluster '"
              + plan.name()
              + "': "
              + failure
              + ": "
              + Objects.requireNonNullElse(e.getMessage(), e)
              + "\n  fix: check the logs of the nodes, then deploy again. Until the finalization begins, you can roll back by deploying the specification with ZooKeeper",
          List.of(),
          e);
    }
  }

  private interface Attempt<T> {
    T get() throws IOException;
  }
}
