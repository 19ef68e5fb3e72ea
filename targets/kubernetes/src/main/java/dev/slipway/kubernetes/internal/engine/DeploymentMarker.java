package dev.slipway.kubernetes.internal.engine;

import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.kubernetes.internal.observe.FactsReader;
import dev.slipway.kubernetes.internal.planning.DesiredState;
import dev.slipway.kubernetes.internal.planning.LastStage;
import dev.slipway.kubernetes.internal.session.ClusterRef;
import dev.slipway.kubernetes.internal.session.DeploymentAnnotations;
import dev.slipway.kubernetes.internal.session.DeploymentAnnotations.AnnotationKey;
import dev.slipway.kubernetes.internal.session.UnfinishedMarker;
import dev.slipway.kubernetes.internal.step.DeployContext;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

/** Marks a deployment as unfinished, from its first change to the end of its last stage. */
final class DeploymentMarker {
  private static final String OF_UPDATE = "update-";

  private final DeployContext context;
  private final boolean isUpdate;

  /** The scope of an update; empty if the deployment has all topics and users. */
  private final Optional<RolloutScope> scope;

  /** True if the marker of an earlier attempt stays, and with it the failure of that attempt. */
  private final boolean isRepeated;

  /** The marker that this deployment may remove: its own, or one that it has found. */
  private Set<String> removable = Set.of();

  private boolean hasPendingUpdate;
  private boolean hasBegun;

  private DeploymentMarker(
      DeployContext context, boolean isUpdate, Optional<RolloutScope> scope, boolean isRepeated) {
    this.context = context;
    this.isUpdate = isUpdate;
    this.scope = scope;
    this.isRepeated = isRepeated;
  }

  static DeploymentMarker ofDeployment(DeployContext context) {
    return new DeploymentMarker(context, false, Optional.empty(), false);
  }

  static DeploymentMarker ofUpdate(
      DeployContext context, Optional<RolloutScope> scope, boolean isRepeated) {
    return new DeploymentMarker(context, true, scope, isRepeated);
  }

  /** Returns the pending updates that this deployment leaves to their own callers. */
  private Set<String> outsideScope(Set<String> pending) {
    return scope
        .map(some -> PendingUpdate.of(pending).without(some.changed()).words())
        .orElse(Set.of());
  }

  /** Checks whether an update has begun a deployment that is unfinished. */
  static boolean hasUnfinishedUpdate(ConfigMap state) {
    return AnnotationKey.UNFINISHED.of(state).stream().anyMatch(id -> id.startsWith(OF_UPDATE));
  }

  /**
   * Reads the markers from the state ConfigMap, and returns its version, which each change of the
   * specification replaces.
   */
  String refresh() {
    try {
      Optional<ConfigMap> state = ClusterRef.of(context.planner().spec()).state(context.client());
      removable = state.map(AnnotationKey.UNFINISHED::of).orElse(Set.of());
      Set<String> pending = state.map(AnnotationKey.PENDING::of).orElse(Set.of());
      hasPendingUpdate = !outsideScope(pending).equals(pending);
      return state.map(found -> found.getMetadata().getResourceVersion()).orElse("");
    } catch (KubernetesClientException e) {
      // The check of permissions reports all that are missing.
      FactsReader.requireForbidden(e);
      return "";
    }
  }

  boolean hasPendingUpdate() {
    return hasPendingUpdate;
  }

  boolean isSet() {
    return !removable.isEmpty();
  }

  boolean hasBegun() {
    return hasBegun;
  }

  /** Sets the marker before the steps of a stage. */
  void beginStage(DesiredState stage) {
    hasBegun = true;
    DeploymentAnnotations annotations = new DeploymentAnnotations(context.target(), stage.plan());
    if (!isRepeated || !isSet()) {
      Set<String> words = new TreeSet<>(scope.map(RolloutScope::words).orElse(Set.of()));
      words.add((isUpdate ? OF_UPDATE : "") + UUID.randomUUID());
      if (isUpdate && !context.target().options().transition().holdsBeforeFinalizing()) {
        words.add(Finalization.REQUESTED);
      }
      annotations.write(AnnotationKey.UNFINISHED, words);
    }
    new UnfinishedMarker(context.writer(), stage.plan()).set();
    LastStage.record(stage, annotations);
  }

  /** Records that the steps have applied the pending updates in the scope. The marker stays. */
  void endStage(DesiredState stage) {
    DeploymentAnnotations annotations = new DeploymentAnnotations(context.target(), stage.plan());
    annotations.write(AnnotationKey.PENDING, outsideScope(annotations.read(AnnotationKey.PENDING)));
    removable = annotations.read(AnnotationKey.UNFINISHED);
  }

  /**
   * Removes the marker, unless another holder of the Lease has replaced it. The annotation is
   * written first and removed last, so that no file remains without it.
   */
  void remove(ClusterPlan plan) {
    DeploymentAnnotations annotations = new DeploymentAnnotations(context.target(), plan);
    if (annotations.read(AnnotationKey.UNFINISHED).equals(removable)) {
      new UnfinishedMarker(context.writer(), plan).clear();
      annotations.write(AnnotationKey.LAST_STAGE, Set.of());
      if (annotations.read(AnnotationKey.PENDING).isEmpty()) {
        annotations.write(AnnotationKey.REQUESTED, Set.of());
      }
      annotations.write(AnnotationKey.FAILURE, Set.of());
      annotations.write(AnnotationKey.UNFINISHED, Set.of());
    }
  }
}
