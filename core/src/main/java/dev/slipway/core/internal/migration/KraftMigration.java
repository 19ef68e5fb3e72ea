package dev.slipway.core.internal.migration;

import dev.slipway.core.facts.TargetFacts;
import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.copy.MigrationCopies;
import dev.slipway.core.internal.quorum.Migrations;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.ExistingZooKeeper;
import dev.slipway.core.model.KraftSpec;
import dev.slipway.core.model.MigrationSpec;
import dev.slipway.core.model.MigrationSpec.Phase;
import dev.slipway.core.model.ZooKeeperSpec;
import dev.slipway.core.problem.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Divides a migration from ZooKeeper to KRaft, or its rollback, into phases.
 *
 * @param deployed the stored specification, with the phase that was begun last
 * @param wanted the specification to deploy
 * @param holdsBeforeFinalizing whether the migration stops while it can be rolled back
 */
public record KraftMigration(
    ClusterSpec deployed, ClusterSpec wanted, boolean holdsBeforeFinalizing) {
  private static final List<Phase> FORWARD =
      List.of(Phase.CONTROLLERS, Phase.DUAL_WRITE, Phase.KRAFT_BROKERS, Phase.FINALIZATION);

  /** Checks whether a deployment begins, continues or rolls back a migration. */
  public static boolean isBetween(ClusterSpec deployed, ClusterSpec wanted) {
    return (deployed.quorum() instanceof ZooKeeperSpec
            || deployed.quorum() instanceof ExistingZooKeeper)
        && (deployed.migration().isPresent() || Migrations.controllersOf(wanted).isPresent());
  }

  /** Checks whether the cluster is to return to ZooKeeper. */
  public boolean rollsBack() {
    return !(wanted.quorum() instanceof KraftSpec)
        && Migrations.phaseOf(wanted).filter(FORWARD::contains).isEmpty();
  }

  /** Returns the controllers of all phases. */
  public KraftSpec controllers() {
    return Migrations.controllersOf(wanted)
        .orElseGet(() -> deployed.migration().orElseThrow().controllers());
  }

  /**
   * Returns the specifications to deploy one after the other. The first may have been begun
   * already.
   */
  public List<ClusterSpec> stages() {
    List<ClusterSpec> stages = new ArrayList<>();
    for (Phase phase : rollsBack() ? backward() : forward()) {
      stages.add(at(phase));
      if (endsWith(phase)) {
        return stages;
      }
    }
    stages.add(result());
    return stages;
  }

  /** Returns the specification after the migration or its rollback. */
  public ClusterSpec result() {
    return rollsBack() || wanted.quorum() instanceof KraftSpec
        ? MigrationCopies.withoutMigration(wanted)
        : MigrationCopies.withKraft(wanted, controllers());
  }

  private boolean endsWith(Phase phase) {
    if (rollsBack() || phase == Phase.FINALIZATION || !FORWARD.contains(phase)) {
      return false;
    }
    return (holdsBeforeFinalizing && phase == Phase.KRAFT_BROKERS)
        || (!(wanted.quorum() instanceof KraftSpec)
            && Migrations.phaseOf(wanted).orElseThrow().compareTo(phase) <= 0);
  }

  /** Returns the remaining phases. One of a rollback is completed first. */
  private List<Phase> forward() {
    Phase begun = Migrations.phaseOf(deployed).orElse(Phase.CONTROLLERS);
    int next =
        begun == Phase.BROKER_ROLLBACK
            ? FORWARD.indexOf(Phase.DUAL_WRITE)
            : FORWARD.indexOf(begun) + 1;
    return Stream.concat(Stream.of(begun), FORWARD.stream().skip(next)).toList();
  }

  /**
   * Returns the phases of the rollback. The present phase needn't be complete, since it may be the
   * one that fails.
   */
  private List<Phase> backward() {
    return Migrations.phaseOf(deployed)
        .map(begun ->
            begun == Phase.KRAFT_BROKERS || begun == Phase.BROKER_ROLLBACK
                ? List.of(Phase.BROKER_ROLLBACK, Phase.CONTROLLER_REMOVAL)
                : List.of(Phase.CONTROLLER_REMOVAL))
        .orElse(List.of());
  }

  private ClusterSpec at(Phase phase) {
    return deployed.toBuilder()
        .kafka(kafka -> kafka.resources(wanted.kafka().resources()).pod(wanted.kafka().pod()))
        .migration(new MigrationSpec(controllers(), phase))
        .build();
  }

  /**
   * Returns the reasons against the deployment that follow from the two specifications, and the
   * errors of its result.
   */
  public List<Problem> problems(TargetFacts facts) {
    return new MigrationChecks(this).run(facts);
  }

  /** Returns the exception for a rehearsal of a deployment that wouldn't begin a migration. */
  public static IllegalArgumentException nothingToRehearse(ClusterSpec spec) {
    return new IllegalArgumentException(
        "cluster "
            + spec.name()
            + ": There is no migration to rehearse. A rehearsal needs a deployed cluster with ZooKeeper whose migration has not begun.\n  fix: pass the specification of such a cluster, with "
            + Option.KRAFT
            + " in place of "
            + Option.ZOOKEEPER);
  }

  /** Checks whether the deployment is the first one of a migration. */
  public boolean begins() {
    return deployed.migration().isEmpty() && !rollsBack();
  }

  /**
   * Checks whether a stage may be deployed over a stored one, which another deployment may have
   * changed since the stage was planned.
   */
  public static boolean mayFollow(ClusterSpec stored, ClusterSpec next) {
    Optional<Phase> begun = Migrations.phaseOf(stored);
    Optional<Phase> phase = Migrations.phaseOf(next);
    if (begun.equals(phase)) {
      return true;
    }
    if (begun.isEmpty()) {
      return phase.orElseThrow() == Phase.CONTROLLERS;
    }
    if (phase.isEmpty()) {
      return begun.get()
          == (next.quorum() instanceof KraftSpec ? Phase.FINALIZATION : Phase.CONTROLLER_REMOVAL);
    }
    Set<Phase> following =
        switch (begun.get()) {
          case CONTROLLERS, BROKER_ROLLBACK -> Set.of(Phase.DUAL_WRITE, Phase.CONTROLLER_REMOVAL);
          case DUAL_WRITE -> Set.of(Phase.KRAFT_BROKERS, Phase.CONTROLLER_REMOVAL);
          case KRAFT_BROKERS -> Set.of(Phase.FINALIZATION, Phase.BROKER_ROLLBACK);
          case FINALIZATION -> Set.of();
          case CONTROLLER_REMOVAL -> Set.of(Phase.CONTROLLERS);
        };
    return following.contains(phase.get());
  }

  /** Returns the reason against a migration whose controllers would find data at this place. */
  public static Problem formerControllerData(String place) {
    return MigrationChecks.problem(
        place,
        "exists",
        "Data of earlier KRaft controllers exists here. Controllers that start with data never copy the metadata from ZooKeeper.",
        "deleting this data loses the earlier controllers' metadata; if no cluster needs that metadata, delete the data and deploy again");
  }

  /** Checks whether a stage returns all brokers from KRaft mode to ZooKeeper at once. */
  public static boolean skipsBrokerRollback(ClusterSpec stored, ClusterSpec next) {
    return Migrations.phaseOf(stored).equals(Optional.of(Phase.KRAFT_BROKERS))
        && Migrations.phaseOf(next).equals(Optional.of(Phase.CONTROLLER_REMOVAL));
  }
}
