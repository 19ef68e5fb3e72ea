package dev.slipway.kubernetes.internal.step.difference;

import dev.slipway.core.facts.ServedKind;
import dev.slipway.core.internal.advice.Operation;
import dev.slipway.core.internal.finding.Findings;
import dev.slipway.core.model.ExposureSpec;
import dev.slipway.core.plan.EntrancePlan;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.MeshPlan;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.step.planning.RenderedPlan;
import dev.slipway.kubernetes.mesh.MeshInspection;
import dev.slipway.kubernetes.mesh.MeshReport;
import dev.slipway.kubernetes.spi.MeshCode;
import dev.slipway.kubernetes.spi.MeshFinding;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Checks that the API server serves the kinds of the objects of a mesh and of exposures. Kinds
 * without a rendered object aren't required, since a renderer also lists alternatives.
 */
final class RequiredKinds {
  private final RenderedPlan rendered;
  private final TargetContext target;

  private RequiredKinds(RenderedPlan rendered, TargetContext target) {
    this.rendered = rendered;
    this.target = target;
  }

  /**
   * Refuses a plan with an object of a missing kind.
   *
   * @throws dev.slipway.kubernetes.mesh.MeshException if it is an object of the mesh
   * @throws dev.slipway.core.problem.ApplyException if it is an object of an exposure
   */
  static void check(RenderedPlan rendered, TargetContext target) {
    RequiredKinds kinds = new RequiredKinds(rendered, target);
    rendered.plan().mesh().ifPresent(kinds::checkMesh);
    kinds.checkExposures();
  }

  private void checkMesh(MeshPlan mesh) {
    // The plan has the kinds that were found with its facts, so these need no second request.
    Stream<ServedKind> unknown =
        target
            .providers()
            .of(mesh.mesh())
            .kinds()
            .filter(kind -> !mesh.servedKinds().contains(kind));
    new MeshReport(
            "mesh '"
                + mesh.mesh().kind()
                + "' before the deployment of cluster '"
                + rendered.plan().name()
                + "'",
            missing(unknown, "")
                .map(kind ->
                    MeshFinding.error(
                        MeshCode.KIND_MISSING,
                        "API server",
                        kind + " is not served",
                        kind + " is not served, but the policies of the mesh need this kind.",
                        "install the mesh, or its custom resource definitions"))
                .toList())
        .orThrow();
  }

  private void checkExposures() {
    List<String> findings = new ArrayList<>();
    for (ListenerPlan listener : rendered.plan().listeners()) {
      listener
          .exposure()
          .ifPresent(exposure -> findings.addAll(findings("listener", listener.name(), exposure)));
    }
    for (EntrancePlan port : rendered.plan().entrances()) {
      findings.addAll(findings("exposed port", port.name(), port.exposure()));
    }
    Findings.requireNone(
        FailureCode.NOT_FOUND,
        "Cluster '" + rendered.plan().name() + "': an exposure needs kinds that are not installed",
        findings,
        "install the custom resource definitions of these kinds and their controller, or choose an exposure that "
            + Operation.CHECK_EXPOSURES
            + " reports as working");
  }

  private List<String> findings(String type, String name, ExposureSpec exposure) {
    return missing(target.providers().of(exposure).kinds(), name)
        .map(kind ->
            "%s %s (%s): the API server has no %s".formatted(type, name, exposure.kind(), kind))
        .toList();
  }

  /**
   * Returns the kinds of a renderer that have an object, but aren't served.
   *
   * @param listener the only listener whose routes count, since listeners can share a renderer
   */
  private Stream<ServedKind> missing(Stream<ServedKind> kinds, String listener) {
    List<ServedKind> used = kinds.distinct().filter(kind -> hasObject(kind, listener)).toList();
    Set<ServedKind> served = MeshInspection.servedKinds(used.stream(), target.client());
    return used.stream().filter(kind -> !served.contains(kind));
  }

  private boolean hasObject(ServedKind kind, String listener) {
    return rendered.objects().stream()
        .filter(object -> kind.equals(new ServedKind(object.getApiVersion(), object.getKind())))
        .anyMatch(object -> Ownership.routedListener(object).map(listener::equals).orElse(true));
  }
}
