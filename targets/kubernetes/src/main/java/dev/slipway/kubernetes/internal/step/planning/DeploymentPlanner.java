package dev.slipway.kubernetes.internal.step.planning;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.internal.copy.MigrationCopies;
import dev.slipway.core.internal.layout.NodeStorage;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.planning.Planner;
import dev.slipway.core.planning.internal.check.LimitChecks;
import dev.slipway.kubernetes.internal.call.observe.FactsReader;
import dev.slipway.kubernetes.internal.call.observe.StorageReader;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.render.compatibility.FormerHeap;
import dev.slipway.kubernetes.manifest.Patches;
import dev.slipway.kubernetes.mesh.MeshInspection;
import dev.slipway.kubernetes.spi.RenderContext;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Plans the stages of a deployment, each from the present facts of the cluster. Most deployments
 * have one; each {@link StagedChange} may need more.
 */
public final class DeploymentPlanner {

  private final TargetContext target;
  private final FactsReader reader;
  private final MigrationPlanner migrations;

  /** The changes that can run together. A migration to KRaft runs alone. */
  private final List<StagedChange> changes =
      List.of(new Upgrade(), new SecurityMigration(), new ZooKeeperResizer());

  private final ClusterSpec specified;

  /** The specification with the storage that the existing nodes had at the last {@link #next()}. */
  private ClusterSpec spec;

  private Optional<ClusterSpec> completed = Optional.empty();

  public DeploymentPlanner(ClusterSpec spec, TargetContext target) {
    // The specification of an attached cluster may have the stage of an interrupted migration.
    LimitChecks.require(spec, "kubernetes");
    this.specified =
        new FormerHeap(
                target.client(),
                spec.security().isPresent()
                    ? spec.toBuilder().security(security -> security.migrationStage(0)).build()
                    : spec)
            .kept();
    this.spec = specified;
    this.target = target;
    this.reader = new FactsReader(target);
    this.migrations = new MigrationPlanner(this::spec, target, reader);
  }

  public ClusterSpec spec() {
    return spec;
  }

  /** Records that this deployment has completed a stage. */
  public void complete(DesiredState stage) {
    completed = Optional.of(stage.plan().spec());
  }

  /** Plans the first stage that isn't complete. */
  public DesiredState next() {
    KubernetesFacts facts = facts(specified);
    // Another caller may have created or changed the nodes since the last plan.
    spec = new StorageReader(target.client()).resolve(specified, facts.deployed());
    ClusterSpec wanted =
        Upgrade.withSpecifiedProtocol(MigrationCopies.withoutMigration(spec), facts.deployed());
    List<Stage> phases = migrations.remainingStages(wanted, facts, completed);
    if (!phases.isEmpty()) {
      return first(phases, wanted, this::facts);
    }
    ClusterSpec goal =
        target.options().transition().holdsBeforeFinalizing()
            ? Upgrade.firstStage(wanted, facts.deployed())
            : wanted;
    return first(
        Stage.together(
            changes.stream()
                .map(change -> change.remainingStages(goal, facts, completed))
                .toList()),
        goal,
        stage -> facts);
  }

  private DesiredState first(
      List<Stage> stages, ClusterSpec goal, Function<ClusterSpec, KubernetesFacts> facts) {
    ClusterSpec first = stages.get(0).spec().apply(goal);
    ClusterSpec last = stages.get(stages.size() - 1).spec().apply(goal);
    RenderedPlan rendered = render(Planner.plan(first, facts.apply(first)), first.equals(last));
    mesh(rendered).ofObjects(rendered.manifests()).orThrow();
    DesiredState stage = new DesiredState(rendered, last, stages);
    if (!last.patches().isEmpty()) {
      // Only the last stage refuses an invalid patch.
      RenderedPlan unused = last(stage);
    }
    return stage;
  }

  /** Plans the last stage of a deployment. */
  public RenderedPlan last(DesiredState stage) {
    if (stage.isLast()) {
      return stage.rendered();
    }
    KubernetesFacts facts = facts(stage.goal());
    // The result of a migration is checked already, and has another quorum than the cluster.
    return render(
        stage.plan().spec().migration().isPresent()
            ? Planner.adopt(stage.goal(), facts)
            : Planner.plan(stage.goal(), facts),
        true);
  }

  /** Checks whether a rollback removes the controllers while brokers still run in KRaft mode. */
  public boolean skipsBrokerRollback() {
    return migrations.skipsBrokerRollback();
  }

  /** Plans a stage with another number of ZooKeeper servers. */
  public ClusterPlan withServers(int servers, ClusterPlan stage) {
    return Planner.plan(ZooKeeperResizer.with(servers, stage.spec()), facts(spec));
  }

  /** Sets how many controllers are members of the quorum in the following plans. */
  public void setQuorumMembers(int controllers) {
    reader.admit(controllers);
  }

  /**
   * Lets the brokers of a new cluster advertise their own Kubernetes nodes in the following plans,
   * if their volumes keep them in certain zones. These nodes were unknown when the brokers started.
   *
   * @return whether the following plans may differ
   */
  public boolean advertiseOwnNodes() {
    KafkaSpec kafka = spec.kafka();
    return NodeStorage.of(kafka) instanceof StorageSpec.Persistent
        && (kafka.rackLabel().isPresent() || !kafka.placement().spread().isEmpty())
        && reader.forgetFirstAddresses(spec);
  }

  public KubernetesFacts facts(ClusterSpec of) {
    return reader.read(of);
  }

  /** Renders a plan between two stages. */
  public RenderedPlan render(ClusterPlan plan) {
    return render(plan, false);
  }

  private RenderedPlan render(ClusterPlan plan, boolean isLast) {
    Patches patches = target.options().patches();
    RenderedPlan rendered =
        isLast
            ? RenderedPlan.of(plan, target.version(), target.providers(), patches)
            : RenderedPlan.ofStage(plan, target.version(), target.providers(), patches);
    return VolumeSpread.withVolumes(InitialMetadata.keptIn(rendered, reader, target), target);
  }

  public MeshInspection mesh(RenderedPlan rendered) {
    return MeshInspection.of(
        new RenderContext(rendered.plan(), target.version()), target.providers());
  }
}
