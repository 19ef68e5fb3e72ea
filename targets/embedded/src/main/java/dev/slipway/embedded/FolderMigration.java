package dev.slipway.embedded;

import dev.slipway.core.facts.LoopbackFacts;
import dev.slipway.core.internal.log.Loggers;
import dev.slipway.core.internal.migration.KraftMigration;
import dev.slipway.core.internal.migration.MetadataStores;
import dev.slipway.core.internal.migration.RehearsalRunner;
import dev.slipway.core.internal.migration.ZooKeeperMetadata;
import dev.slipway.core.internal.progress.MigrationProgress;
import dev.slipway.core.internal.quorum.Migrations;
import dev.slipway.core.internal.warning.WarningLog;
import dev.slipway.core.migration.Rehearsal;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.MigrationSpec.Phase;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.planning.Planner;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.InvalidPlanException;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.core.problem.Problem;
import dev.slipway.embedded.internal.folder.DiskSpace;
import dev.slipway.embedded.internal.port.ClusterPorts;
import dev.slipway.embedded.internal.port.PortReservations;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;

/**
 * Migrates a data folder from ZooKeeper to KRaft, or rolls it back. The whole cluster starts once
 * for each phase.
 */
record FolderMigration(KraftMigration migration, EmbeddedOptions options, DataFolder files) {
  private static final Logger LOG = Loggers.of(FolderMigration.class);

  /** The phases in which the controllers may have changes that ZooKeeper lacks. */
  private static final Set<Phase> WITH_COPY =
      Set.of(Phase.DUAL_WRITE, Phase.KRAFT_BROKERS, Phase.BROKER_ROLLBACK);

  /** Returns the migration that a deployment needs; empty if it needs none. */
  static Optional<FolderMigration> of(ClusterSpec spec, EmbeddedOptions options) {
    return options
        .data()
        .map(DataFolder::new)
        .flatMap(files -> {
          try {
            return files
                .stored()
                .filter(stored ->
                    stored.name().equals(spec.name()) && KraftMigration.isBetween(stored, spec))
                .map(stored ->
                    new FolderMigration(
                        new KraftMigration(stored, spec, options.holdsBeforeFinalizing()),
                        options,
                        files));
          } catch (IOException e) {
            throw failure(files, e);
          }
        });
  }

  /** Runs the remaining phases, and returns the cluster of the last one. */
  EmbeddedDeployment run(WarningLog warnings) {
    logTo(warnings);
    if (migration.begins()) {
      try (EmbeddedDeployment cluster = launch(migration.deployed())) {
        prepare(cluster);
      }
    } else {
      require(specProblems());
    }
    List<ClusterSpec> stages = new ArrayList<>(migration.stages());
    // All brokers restart at once, so none needs the controllers on its way back to ZooKeeper.
    stages.removeIf(stage -> Migrations.phaseOf(stage).equals(Optional.of(Phase.BROKER_ROLLBACK)));
    if (Migrations.phaseOf(migration.deployed()).filter(WITH_COPY::contains).isPresent()
        && migration.rollsBack()) {
      copyToZooKeeper();
    }
    for (ClusterSpec stage : stages.subList(0, stages.size() - 1)) {
      try (EmbeddedDeployment cluster = launch(stage)) {
        LOG.info(
            "Phase {} of the migration of {} is complete {}",
            Migrations.phaseOf(stage).orElseThrow(),
            stage.name(),
            MigrationProgress.of(Migrations.phaseOf(stage).orElseThrow()));
        if (removesControllers(stage) && !migration.rollsBack()) {
          prepare(cluster);
        }
      }
    }
    return launch(stages.get(stages.size() - 1));
  }

  /**
   * Completes the metadata in ZooKeeper. If it has differed, the data of the controllers is kept.
   */
  private void copyToZooKeeper() {
    Optional<String> differences;
    try (EmbeddedDeployment quorums =
        new ClusterLauncher(migration.deployed(), options).runWithoutBrokers()) {
      differences =
          quorums
              .metadata(options.limit().atPresentLoad(), options.discardsDifferences())
              .copyToZooKeeper();
    } catch (NotReadyException e) {
      if (!isOfControllers(e)) {
        throw e;
      }
      if (!options.discardsDifferences() || Thread.currentThread().isInterrupted()) {
        throw new NotReadyException(
            FailureCode.MIGRATION_INCOMPLETE,
            "The rollback of cluster '"
                + migration.deployed().name()
                + "' has stopped, because the controllers' metadata can't be compared with ZooKeeper's.\n  fix: make the controllers start, and deploy again. If you accept losing the changes that ZooKeeper lacks, such as new topics and their records, set discardMetadataDifferences() on the target",
            e.failures(),
            e);
      }
      differences = Optional.of("\n  - " + e.getMessage());
    }
    if (differences.isPresent()) {
      try {
        LOG.warn(
            "At the rollback of cluster '{}', ZooKeeper's metadata did not match the controllers'. A copy of the controllers' data is kept in {}{}",
            migration.deployed().name(),
            files.keepControllers(migration.deployed().name()),
            differences.get());
      } catch (IOException e) {
        throw failure(files, e);
      }
    }
  }

  /** Checks whether only controllers have failed, so that the rollback can go on without them. */
  private boolean isOfControllers(NotReadyException failure) {
    String prefix = migration.deployed().name() + "-" + NodeRole.CONTROLLER.word() + "-";
    return !failure.failures().isEmpty()
        && failure.failures().stream().allMatch(node -> node.node().startsWith(prefix));
  }

  Rehearsal rehearse(WarningLog warnings) {
    logTo(warnings);
    ZooKeeperMetadata metadata;
    try (EmbeddedDeployment cluster = launch(migration.deployed())) {
      metadata = cluster.metadata(options.limit().atPresentLoad()).zookeeper();
    }
    List<Problem> problems = problems(metadata);
    return problems.isEmpty()
        ? EmbeddedRehearsals.run(migration, metadata, options)
        : RehearsalRunner.refused(problems, metadata);
  }

  private EmbeddedDeployment launch(ClusterSpec stage) {
    return new ClusterLauncher(
            stage,
            options,
            removesControllers(stage)
                ? Optional.of(MetadataStores::returnToZooKeeper)
                : Optional.empty())
        .run();
  }

  private static boolean removesControllers(ClusterSpec stage) {
    return Migrations.phaseOf(stage).equals(Optional.of(Phase.CONTROLLER_REMOVAL));
  }

  /** Checks the cluster with ZooKeeper, and stores its id for the controllers. */
  private void prepare(EmbeddedDeployment cluster) {
    ZooKeeperMetadata metadata = cluster.metadata(options.limit().atPresentLoad()).zookeeper();
    require(problems(metadata));
    try {
      files.setClusterId(metadata.clusterId());
    } catch (IOException e) {
      throw failure(files, e);
    }
  }

  private List<Problem> problems(ZooKeeperMetadata metadata) {
    List<Problem> problems = new ArrayList<>(specProblems());
    problems.addAll(metadata.problems(migration.deployed()));
    try {
      files
          .controllers(migration.deployed().name())
          .forEach(folder -> problems.add(KraftMigration.formerControllerData("folder " + folder)));
    } catch (IOException e) {
      throw failure(files, e);
    }
    return problems;
  }

  private List<Problem> specProblems() {
    return migration.problems(factsOfResult());
  }

  /** Logs the warnings of the result. Those of the phases before it aren't the user's to fix. */
  private void logTo(WarningLog warnings) {
    ClusterSpec result = migration.result();
    warnings.log(result.name(), Planner.problems(result, factsOfResult()));
  }

  private LoopbackFacts factsOfResult() {
    ClusterSpec result = migration.result();
    try (PortReservations ports = PortReservations.open()) {
      return new EmbeddedPlanner(
              result, options, options.catalog().versions(result.kafka().version()))
          .facts(files.root(), new ClusterPorts(result, ports).choose());
    }
  }

  private void require(List<Problem> problems) {
    if (!problems.isEmpty()) {
      throw new InvalidPlanException(migration.wanted().name(), "embedded", problems);
    }
  }

  static UncheckedIOException failure(DataFolder files, IOException cause) {
    return new UncheckedIOException(
        "The data folder "
            + files.root()
            + " can't be read or written: "
            + DiskSpace.explain(cause, files.root()),
        cause);
  }
}
