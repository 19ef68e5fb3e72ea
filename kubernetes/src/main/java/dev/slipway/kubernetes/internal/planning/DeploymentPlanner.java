package dev.slipway.kubernetes.internal.planning;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.planning.Planner;
import dev.slipway.kubernetes.internal.observe.FactsReader;
import dev.slipway.kubernetes.internal.session.TargetContext;
import dev.slipway.kubernetes.mesh.MeshInspection;
import dev.slipway.kubernetes.spi.RenderContext;
import java.util.function.IntBinaryOperator;

/**
 * Plans the stages of a deployment. An upgrade of Kafka with ZooKeeper takes {@linkplain Upgrade
 * two stages}, and a change of the number of ZooKeeper servers {@linkplain ZooKeeperResizer one per
 * server}. A change between plaintext and TLS takes {@linkplain SecurityMigration five}. Each plan
 * is made from the present facts of the cluster.
 */
public final class DeploymentPlanner {
  private final ClusterSpec spec;
  private final TargetContext target;
  private final FactsReader reader;

  public DeploymentPlanner(ClusterSpec spec, TargetContext target) {
    // The specification of an attached cluster may have the stage of an interrupted migration.
    this.spec =
        spec.security().isPresent()
            ? spec.toBuilder().security(security -> security.migrationStage(0)).build()
            : spec;
    this.target = target;
    this.reader = new FactsReader(target);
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
    return plan(
        stage.newProtocol() || !stage.changesOnlyServers(),
        (deployed, goal) ->
            deployed == SecurityMigration.stage(stage.plan().spec())
                ? SecurityMigration.after(deployed, goal)
                : SecurityMigration.first(deployed, goal));
  }

  private DesiredState plan(boolean newProtocol, IntBinaryOperator securityStage) {
    KubernetesFacts facts = facts(spec);
    ClusterSpec goal =
        target.options().transition().holdsBeforeFinalizing()
            ? Upgrade.firstStage(spec, facts.deployed())
            : spec;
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
    RenderedPlan rendered =
        render(
            Planner.plan(newProtocol ? next : Upgrade.firstStage(next, facts.deployed()), facts));
    mesh(rendered).ofObjects(rendered.manifests()).orThrow();
    return new DesiredState(rendered, goal, newProtocol);
  }

  /** Plans the last stage of a deployment. */
  public RenderedPlan last(DesiredState stage) {
    return stage.isLast()
        ? stage.rendered()
        : render(Planner.plan(stage.goal(), facts(stage.goal())));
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
