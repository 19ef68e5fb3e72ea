package dev.slipway.kubernetes.internal.step.planning;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.internal.layout.NodeLayout;
import dev.slipway.core.internal.migration.KraftMigration;
import dev.slipway.core.internal.migration.RehearsalRunner;
import dev.slipway.core.internal.migration.ZooKeeperMetadata;
import dev.slipway.core.internal.quorum.Migrations;
import dev.slipway.core.migration.Rehearsal;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.MigrationSpec.Phase;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.planning.Planner;
import dev.slipway.core.probe.TimeLimit;
import dev.slipway.core.problem.InvalidPlanException;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.core.problem.Problem;
import dev.slipway.kubernetes.internal.call.access.KubernetesAccess;
import dev.slipway.kubernetes.internal.call.observe.FactsReader;
import dev.slipway.kubernetes.internal.call.observe.StateReader;
import dev.slipway.kubernetes.internal.call.observe.StorageReader;
import dev.slipway.kubernetes.internal.call.session.ClusterRef;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.call.state.StateValues;
import dev.slipway.kubernetes.manifest.Labels;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Determines the remaining phases of a migration to KRaft or of its rollback, and refuses those
 * that can't work.
 */
public final class MigrationPlanner implements StagedChange {
  private static final Duration READ_TIMEOUT = Duration.ofSeconds(30);

  private final Supplier<ClusterSpec> spec;
  private final TargetContext target;
  private final FactsReader reader;

  /** The result of checking that the controllers can serve brokers that use ZooKeeper, if any. */
  private Optional<Boolean> controllersServe = Optional.empty();

  MigrationPlanner(Supplier<ClusterSpec> spec, TargetContext target, FactsReader reader) {
    this.spec = spec;
    this.target = target;
    this.reader = reader;
  }

  /**
   * Migrates a copy of the cluster's metadata on this machine, unless a deployment would be
   * refused.
   */
  public static Rehearsal rehearse(ClusterSpec spec, TargetContext target) {
    RehearsalRunner runner = RehearsalRunner.load();
    FactsReader reader = new FactsReader(target);
    KubernetesFacts facts = reader.read(spec);
    ClusterSpec resolved = new StorageReader(target.client()).resolve(spec, facts.deployed());
    MigrationPlanner planner = new MigrationPlanner(() -> resolved, target, reader);
    KraftMigration migration =
        planner
            .migration(facts)
            .filter(KraftMigration::begins)
            .orElseThrow(() -> KraftMigration.nothingToRehearse(spec));
    target.warnings().log(spec.name(), Planner.problems(migration.result(), facts));
    ZooKeeperMetadata metadata = planner.metadata(migration.deployed());
    List<Problem> problems = new ArrayList<>(migration.problems(facts));
    problems.addAll(planner.problems(migration.deployed(), metadata));
    return problems.isEmpty()
        ? runner.run(migration, metadata, TimeLimit.in(target.options().limit().atPresentLoad()))
        : RehearsalRunner.refused(problems, metadata);
  }

  @Override
  public List<Stage> remainingStages(
      ClusterSpec goal, KubernetesFacts facts, Optional<ClusterSpec> completed) {
    return migration(facts).stream()
        .flatMap(migration ->
            !migration.rollsBack() && isFinalized()
                ? Stream.of(MigrationChanges.afterFinalization(migration))
                : remaining(migration, facts, completed.flatMap(Migrations::phaseOf)).stream()
                    .map(MigrationChanges::stage))
        .toList();
  }

  private List<ClusterSpec> remaining(
      KraftMigration migration, KubernetesFacts facts, Optional<Phase> completed) {
    ClusterSpec deployed = migration.deployed();
    List<ClusterSpec> stages = new ArrayList<>(migration.stages());
    if (stages.size() > 1
        && completed.equals(Migrations.phaseOf(deployed))
        && completed.equals(Migrations.phaseOf(stages.get(0)))) {
      stages.remove(0);
    }
    List<Problem> problems = new ArrayList<>(migration.problems(facts));
    if (Migrations.controllersOf(deployed).isEmpty()
        && Migrations.controllersOf(stages.get(0)).isPresent()) {
      ZooKeeperMetadata metadata = metadata(deployed);
      problems.addAll(problems(deployed, metadata));
      reader.adopt(metadata.clusterId());
    }
    if (!problems.isEmpty()) {
      throw new InvalidPlanException(spec.get().name(), facts.target(), problems);
    }
    if (target.options().transition().discardsDifferences()
        && migration.rollsBack()
        && Migrations.phaseOf(stages.get(0)).equals(Optional.of(Phase.BROKER_ROLLBACK))) {
      controllersServe = controllersServe.or(() -> Optional.of(controllersServe(deployed)));
      if (skipsBrokerRollback()) {
        stages.remove(0);
      }
    }
    return stages;
  }

  /** Checks whether brokers return to ZooKeeper all at once, since the controllers have failed. */
  boolean skipsBrokerRollback() {
    return controllersServe.equals(Optional.of(false));
  }

  private boolean controllersServe(ClusterSpec deployed) {
    try (KubernetesAccess access =
        new KubernetesAccess(target, Planner.adopt(deployed, reader.readDeployed(deployed)))) {
      try {
        access.nodes().stores(access.plan(), READ_TIMEOUT, true).awaitRollback();
        return true;
      } catch (NotReadyException failed) {
        // This throws if ZooKeeper or the connection is the cause.
        access.nodes().stores(access.plan(), Duration.ZERO, false).zookeeper();
        return false;
      }
    }
  }

  private boolean isFinalized() {
    return StateValues.of(ClusterRef.of(spec.get()).state(target.client()))
        .read(StateField.MIGRATED);
  }

  private Optional<KraftMigration> migration(KubernetesFacts facts) {
    return facts
        .deployed()
        .filter(masked -> KraftMigration.isBetween(masked, spec.get()))
        .flatMap(masked ->
            new StateReader(target)
                .spec(new ClusterRef(spec.get().name(), spec.get().namespaces().kafka())))
        .map(deployed ->
            new KraftMigration(
                deployed, spec.get(), target.options().transition().holdsBeforeFinalizing()))
        .map(migration ->
            hasPatches(migration) && migration.problems(facts).isEmpty()
                ? MigrationPatches.addTo(migration, target)
                : migration);
  }

  private static boolean hasPatches(KraftMigration migration) {
    return !migration.deployed().patches().isEmpty() || !migration.wanted().patches().isEmpty();
  }

  private ZooKeeperMetadata metadata(ClusterSpec deployed) {
    try (KubernetesAccess access =
        new KubernetesAccess(target, Planner.adopt(deployed, reader.readDeployed(deployed)))) {
      return access.nodes().stores(access.plan(), READ_TIMEOUT, false).zookeeper();
    }
  }

  private List<Problem> problems(ClusterSpec deployed, ZooKeeperMetadata metadata) {
    return Stream.concat(
            metadata.problems(deployed).stream(),
            target
                .client()
                .persistentVolumeClaims()
                .inNamespace(spec.get().namespaces().kafka())
                .withLabels(Ownership.selector(spec.get().name()))
                .withLabel(
                    Labels.COMPONENT, NodeLayout.of(spec.get(), NodeRole.CONTROLLER).component())
                .list()
                .getItems()
                .stream()
                .map(Ownership::named)
                .map(KraftMigration::formerControllerData))
        .toList();
  }
}
