package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.json.SpecJson;
import dev.slipway.kubernetes.change.Step.Kind;
import dev.slipway.kubernetes.internal.render.SecretSource;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import dev.slipway.kubernetes.internal.step.difference.MeshMigration;
import dev.slipway.kubernetes.internal.step.planning.RenderedPlan;
import dev.slipway.kubernetes.mesh.MeshInspection;
import dev.slipway.kubernetes.mesh.MeshReport;
import java.util.stream.Stream;

/**
 * Applies the policies of a mesh while pods move into it or out of it, and checks it afterwards.
 */
public final class MeshTransition {
  private final DeployContext context;

  public MeshTransition(DeployContext context) {
    this.context = context;
  }

  /** Changes the mesh's own configuration if its options request this, and reports warnings. */
  void prepare(RenderedPlan rendered) {
    MeshInspection mesh = context.planner().mesh(rendered);
    context.target().admission().runPlugIn(() -> mesh.prepare(context.client()));
    report(mesh.before(context.client()));
  }

  /**
   * Allows connections between pods inside and outside the mesh, before the first pod changes
   * sides.
   */
  void allowBothSides(Difference difference) {
    RenderedPlan to = difference.rendered();
    SpecJson json = context.target().providers().json();
    Stream<RenderedPlan> from =
        difference
            .observed()
            .state(to.plan().name())
            .flatMap(state ->
                state
                    .maskedSpec(json)
                    .map(spec ->
                        state.plan(spec, json, SecretSource.none(), context.planner()::facts)))
            .map(context.planner()::render)
            .stream();
    MeshMigration migration =
        MeshMigration.of(
            Stream.concat(from, Stream.of(to))
                .flatMap(rendered ->
                    context.planner().mesh(rendered).whileJoining(rendered.manifests()).stream())
                .filter(difference::isPolicy),
            context.reader().contributed(to.plan(), difference.observed()).stream()
                .filter(difference::isPolicy)
                .toList());
    context
        .applier()
        .apply(
            context
                .applier()
                .changes(migration.temporaryPolicies(), difference.observed())
                .keySet());
    migration.suspendedPolicies().forEach(context.writer()::delete);
    context
        .tracker()
        .report(
            "mesh", "connections from inside and outside the mesh are allowed while pods migrate");
  }

  /**
   * Applies the final policies of the mesh. They needn't allow connections from the other side,
   * since every pod has moved by then.
   */
  void applyFinalPolicies(RenderedPlan rendered) {
    context.applier().apply(context.reader().read(rendered, true).of(Kind.POLICIES));
    context
        .tracker()
        .report("mesh", "every pod has migrated; the final mesh policies are in force");
  }

  /** Checks that the pods are part of the mesh, and reports warnings. */
  public void check(RenderedPlan rendered) {
    report(context.planner().mesh(rendered).after(context.client()));
  }

  private void report(MeshReport report) {
    report
        .orThrow()
        .findings()
        .forEach(finding -> context.tracker().report("mesh", finding.toString()));
  }
}
