package dev.slipway.kubernetes.internal.planning;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.MigrationCopies;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.planning.Planner;
import dev.slipway.kubernetes.internal.observe.FactsReader;
import dev.slipway.kubernetes.internal.session.TargetContext;
import dev.slipway.kubernetes.mesh.MeshInspection;
import dev.slipway.kubernetes.spi.RenderContext;
import java.util.List;
import java.util.function.IntBinaryOperator;

/**
 * Plans the stages of a deployment. An upgrade of Kafka with ZooKeeper takes {@linkplain Upgrade
 * two stages}, and a change of the number of ZooKeeper servers {@linkplain ZooKeeperResizer one per
 * server}. A change between plaintext and TLS takes {@linkplain SecurityMigration five}. A
 * migration to KRaft takes {@linkplain MigrationPlanner one per phase}. Each plan is made from the
 * present facts of the cluster.
 */
public final class DeploymentPlanner {
  private final ClusterSpec spec;
  private final TargetContext target;
  private final FactsReader reader;
  private final MigrationPlanner migrations;

  public DeploymentPlanner(ClusterSpec spec, TargetContext target) {
    // The specification of an attached cluster may have the stage of an interrupted migration.
    this.spec =
        spec.security().isPresent()
            ? spec.toBuilder().security(security -> security.migrationStage(0)).build()
            : spec;
    this.target = target;
    this.reader = new FactsReader(target);
    this.migrations = new MigrationPlanner(this.spec, target, reader);
  }

  public ClusterSpec spec() {
    return spec;
  }

  /** Plans the first stage. */
  public DesiredState first() {
    return plan(false, SecurityMigration::first);
  }

  /** Plans a stage again with the present facts. */
  public DesiredState again(DesiredState stage) {
    return plan(
        stage.newProtocol(),
        (deployed, goal) ->
            SecurityMigration.again(SecurityMigration.stage(stage.plan().spec()), deployed, goal));
  }

  /** Plans the stage that follows a completed one. */
  public DesiredState after(DesiredState stage) {
    migrations.complete(stage.plan().spec());
    return plan(
        stage.newProtocol() || !stage.changesOnlyServers(),
        (deployed, goal) ->
            deployed == SecurityMigration.stage(stage.plan().spec())
                ? SecurityMigration.after(deployed, goal)
                : SecurityMigration.first(deployed, goal));
  }

  private DesiredState plan(boolean newProtocol, IntBinaryOperator securityStage) {
    KubernetesFacts facts = facts(spec);
    List<ClusterSpec> phases = migrations.remaining(facts);
    if (!phases.isEmpty()) {
      return checked(
          Planner.plan(phases.get(0), facts(phases.get(0))),
          phases.get(phases.size() - 1),
          newProtocol);
    }
    ClusterSpec wanted = MigrationCopies.withoutMigration(spec);
    ClusterSpec goal =
        target.options().transition().holdsBeforeFinalizing()
            ? Upgrade.firstStage(wanted, facts.deployed())
            : wanted;
    ClusterSpec next =
        ZooKeeperResizer.next(
            facts
                .deployed()
                .map(
                    deployed ->
                        SecurityMigration.at(
                            securityStage.applyAsInt(
                                SecurityMigration.stage(deployed), SecurityMigration.stage(goal)),
                            goal,
                            deployed))
                .orElse(goal),
            facts);
    return checked(
        Planner.plan(newProtocol ? next : Upgrade.firstStage(next, facts.deployed()), facts),
        goal,
        newProtocol);
  }

  private DesiredState checked(ClusterPlan plan, ClusterSpec goal, boolean newProtocol) {
    RenderedPlan rendered = render(plan);
    mesh(rendered).ofObjects(rendered.manifests()).orThrow();
    return new DesiredState(rendered, goal, newProtocol);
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
            : Planner.plan(stage.goal(), facts));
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

  public KubernetesFacts facts(ClusterSpec of) {
    return reader.read(of);
  }

  public RenderedPlan render(ClusterPlan plan) {
    return RenderedPlan.of(plan, target.version(), target.providers(), target.options().patches());
  }

  public MeshInspection mesh(RenderedPlan rendered) {
    return MeshInspection.of(
        new RenderContext(rendered.plan(), target.version()), target.providers());
  }
}
