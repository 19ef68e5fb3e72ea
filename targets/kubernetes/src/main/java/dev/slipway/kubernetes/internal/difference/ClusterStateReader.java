package dev.slipway.kubernetes.internal.difference;

import dev.slipway.core.facts.ServedKind;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.kubernetes.internal.apply.Applier;
import dev.slipway.kubernetes.internal.apply.MetadataPatches;
import dev.slipway.kubernetes.internal.apply.ObjectChange;
import dev.slipway.kubernetes.internal.apply.UnboundClaims;
import dev.slipway.kubernetes.internal.apply.UnusedVolumes;
import dev.slipway.kubernetes.internal.apply.VolumeMoves;
import dev.slipway.kubernetes.internal.detail.Statement;
import dev.slipway.kubernetes.internal.observe.ContributedObjects;
import dev.slipway.kubernetes.internal.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.observe.StorageClasses;
import dev.slipway.kubernetes.internal.planning.RenderedPlan;
import dev.slipway.kubernetes.internal.session.PodNames;
import dev.slipway.kubernetes.internal.session.RequestExecutor;
import dev.slipway.kubernetes.internal.session.TargetContext;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the state of a cluster and compares it with the plan. */
public final class ClusterStateReader {
  private final TargetContext target;
  private final RequestExecutor requests;
  private final Applier applier;
  private final Set<ServedKind> policyKinds;

  public ClusterStateReader(TargetContext target, RequestExecutor requests, Applier applier) {
    this.target = target;
    this.requests = requests;
    this.applier = applier;
    this.policyKinds = target.providers().meshKinds().collect(Collectors.toSet());
  }

  /**
   * Returns the difference between plan and cluster. Checks whether pods have to move between
   * meshes.
   */
  public Difference read(RenderedPlan rendered) {
    return read(rendered, observed -> MeshMigration.isOn(rendered, observed));
  }

  /**
   * Returns the difference between plan and cluster.
   *
   * @param migratesMesh whether pods move into a mesh, out of one, or to another one
   */
  public Difference read(RenderedPlan rendered, boolean migratesMesh) {
    return read(rendered, observed -> migratesMesh);
  }

  private Difference read(RenderedPlan rendered, Predicate<ExistingObjects> migratesMesh) {
    ClusterPlan plan = rendered.plan();
    RequiredKinds.check(rendered, target);
    ExistingObjects all =
        ExistingObjects.read(
            target.client(), requests, target.version(), plan.name(), PodNames.namespaces(plan));
    ExistingObjects observed =
        all.replacing(
            UnboundClaims.replaced(
                rendered.objects(StatefulSet.class), all, VolumeMoves.recorded(plan, all)));
    Map<HasMetadata, ObjectChange> objects = applier.changes(rendered.objects(), observed);
    Map<String, List<Statement>> restarts = OutdatedPods.reasons(rendered, observed);
    return new Difference(
        rendered,
        observed,
        objects,
        Scaling.of(rendered, observed, target.providers()),
        PrunableObjects.of(
            rendered,
            observed,
            contributed(plan, observed),
            target.options().transition().discard() ? UnusedVolumes.of(plan, observed) : List.of()),
        restarts,
        MetadataPatches.of(rendered, observed, List.copyOf(restarts.keySet()), target.client()),
        migratesMesh.test(observed),
        policyKinds,
        target.options().transition().takesOver()
            ? VolumeMoves.NONE
            : VolumeMoves.of(rendered, observed, () -> StorageClasses.read(target.client())));
  }

  /**
   * Returns the existing objects of kinds that the exposures and meshes of the cluster define,
   * those of the last deployed specification included.
   */
  public List<HasMetadata> contributed(ClusterPlan plan, ExistingObjects observed) {
    return ContributedObjects.read(
        target.providers(),
        target.client(),
        plan.name(),
        PodNames.namespaces(plan),
        Stream.concat(
                Stream.of(plan.spec()), observed.spec(plan.name(), target.providers()).stream())
            .toList());
  }
}
