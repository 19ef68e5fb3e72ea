package dev.slipway.kubernetes.internal.engine;

import dev.slipway.core.model.ExistingZooKeeper;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.kubernetes.internal.observe.DeployedPlan;
import dev.slipway.kubernetes.internal.observe.DeployedSpec;
import dev.slipway.kubernetes.internal.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.observe.FactsReader;
import dev.slipway.kubernetes.internal.risk.RiskCode;
import dev.slipway.kubernetes.internal.session.DeploymentAnnotations.AnnotationKey;
import dev.slipway.kubernetes.internal.session.ProgressTracker;
import dev.slipway.kubernetes.internal.session.TargetContext;
import dev.slipway.kubernetes.internal.setting.KeptVolumes;
import dev.slipway.kubernetes.internal.step.DeployContext;
import dev.slipway.kubernetes.internal.write.Effect;
import dev.slipway.kubernetes.internal.write.HandChanges;
import dev.slipway.kubernetes.internal.write.RequestedValues;
import dev.slipway.kubernetes.internal.write.SpecifiedValues;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Tells the admission of a call which values its caller has asked for. */
final class CallerRequest {

  private CallerRequest() {}

  /**
   * Sets the request of a deployment, from the objects before its first change.
   *
   * @param goal the plan after all stages
   * @param lifted the principals whose denials the caller has asked to remove
   */
  static void ofDeployment(
      DeployContext context,
      ClusterPlan goal,
      ExistingObjects observed,
      HandChanges.Mode mode,
      Set<String> lifted) {
    TargetContext target = context.target();
    SpecifiedValues given = SpecifiedValues.of(goal);
    Optional<ConfigMap> state = DeployedSpec.owner(goal.name(), observed.all(ConfigMap.class));
    boolean isNew =
        observed.all(Pod.class).findAny().isEmpty()
            && observed.all(PersistentVolumeClaim.class).findAny().isEmpty()
            && !(goal.spec().quorum() instanceof ExistingZooKeeper);
    Supplier<Optional<SpecifiedValues>> stored =
        () ->
            state.isPresent()
                ? DeployedPlan.of(
                        goal.name(),
                        observed,
                        target.providers(),
                        new FactsReader(target)::readDeployed)
                    .map(SpecifiedValues::of)
                : isNew ? Optional.of(given.onlyDefaults()) : KeptVolumes.read(observed);
    set(target, context.tracker(), requested(once(stored), given, state, lifted), mode);
  }

  /** Sets the request of an update of topics and users. */
  static void ofEntities(
      DeployContext context,
      ClusterPlan deployed,
      ClusterPlan next,
      ConfigMap state,
      Set<String> lifted) {
    set(
        context.target(),
        context.tracker(),
        requested(
            once(() -> Optional.of(SpecifiedValues.of(deployed))),
            SpecifiedValues.of(next),
            Optional.of(state),
            lifted),
        HandChanges.Mode.KEEP);
  }

  /** Sets the request of a deletion, which changes no value. */
  static void ofDeletion(
      TargetContext target, ProgressTracker tracker, ClusterPlan plan, ExistingObjects observed) {
    SpecifiedValues same = SpecifiedValues.of(plan);
    set(
        target,
        tracker,
        requested(
            () -> Optional.of(same),
            same,
            DeployedSpec.owner(plan.name(), observed.all(ConfigMap.class)),
            Set.of()),
        HandChanges.Mode.KEEP);
  }

  private static RequestedValues requested(
      Supplier<Optional<SpecifiedValues>> stored,
      SpecifiedValues given,
      Optional<ConfigMap> state,
      Set<String> lifted) {
    PendingUpdate pending = PendingUpdate.of(state.map(AnnotationKey.PENDING::of).orElse(Set.of()));
    return new RequestedValues(
        stored,
        given,
        state.map(AnnotationKey.REQUESTED::of).orElse(Set.of()),
        change -> pending.covers(new Effect.Value(change, Set.of(RiskCode.DELETED_RECORDS))),
        lifted);
  }

  private static void set(
      TargetContext target,
      ProgressTracker tracker,
      RequestedValues requested,
      HandChanges.Mode mode) {
    target
        .admission()
        .setHandChanges(
            new HandChanges(
                requested, mode, warning -> target.skipped().addAll(List.of(warning), tracker)));
  }

  /**
   * Returns a supplier that computes its value when it is first needed. A large plan is slow to
   * parse.
   */
  private static <T> Supplier<T> once(Supplier<T> value) {
    Map<Boolean, T> known = new ConcurrentHashMap<>();
    return () -> known.computeIfAbsent(true, first -> value.get());
  }
}
