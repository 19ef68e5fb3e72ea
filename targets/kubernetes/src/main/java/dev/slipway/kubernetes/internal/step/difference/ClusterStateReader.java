package dev.slipway.kubernetes.internal.step.difference;

import dev.slipway.core.facts.ServedKind;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.kubernetes.internal.call.observe.ContributedObjects;
import dev.slipway.kubernetes.internal.call.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.call.observe.StorageClasses;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.call.session.RequestExecutor;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.call.state.RestartRequest;
import dev.slipway.kubernetes.internal.call.state.StateValues;
import dev.slipway.kubernetes.internal.change.detail.Statement;
import dev.slipway.kubernetes.internal.step.apply.Applier;
import dev.slipway.kubernetes.internal.step.apply.MetadataPatches;
import dev.slipway.kubernetes.internal.step.apply.ObjectChange;
import dev.slipway.kubernetes.internal.step.apply.UnboundClaims;
import dev.slipway.kubernetes.internal.step.apply.UnusedVolumes;
import dev.slipway.kubernetes.internal.step.apply.VolumeMoves;
import dev.slipway.kubernetes.internal.step.planning.RenderedPlan;
import dev.slipway.kubernetes.manifest.Manifests;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
    Map<String, List<Statement>> restarts =
        OutdatedPods.reasons(rendered, observed, Optional.empty());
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
            : VolumeMoves.of(rendered, observed, () -> StorageClasses.read(target.client())),
        Optional.empty());
  }

  /**
   * Returns the difference for a restart without a change. The existing objects take the place of
   * the rendered ones, so only the pods of these nodes differ.
   *
   * @param plan the stored plan
   */
  public Difference readForRestart(ClusterPlan plan, Set<String> nodes) {
    ExistingObjects observed =
        ExistingObjects.read(
            target.client(), requests, target.version(), plan.name(), PodNames.namespaces(plan));
    StateValues state = StateValues.of(observed.state(plan.name()));
    RestartSelection.requireFinished(plan, state);
    RestartSelection.requireObjects(
        plan, observed, object -> target.client().resource(object).get() != null);
    RenderedPlan existing =
        new RenderedPlan(
            plan,
            Manifests.of(plan.name(), List.of(), List.of(), target.providers().serialization()),
            Stream.<HasMetadata>concat(
                    observed.all(StatefulSet.class),
                    Stream.concat(observed.all(ConfigMap.class), observed.all(Secret.class)))
                .toList());
    Optional<RestartRequest> request =
        Optional.of(
            RestartSelection.request(nodes, Difference.pods(observed), state, Instant.now()));
    return new Difference(
        existing,
        observed,
        Map.of(),
        Scaling.of(existing, observed, target.providers()),
        List.of(),
        OutdatedPods.reasons(existing, observed, request),
        MetadataPatches.none(),
        false,
        policyKinds,
        VolumeMoves.NONE,
        request);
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
