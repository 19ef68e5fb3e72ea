package dev.slipway.kubernetes.internal.engine;

import dev.slipway.core.internal.advice.Operation;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.internal.user.PlannedUsers;
import dev.slipway.core.internal.user.SharedPermissions;
import dev.slipway.core.model.ExistingZooKeeper;
import dev.slipway.core.model.SecuritySpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.kubernetes.internal.call.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.call.observe.StateReader;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.call.session.SkippedEntities;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.call.state.ClusterState;
import dev.slipway.kubernetes.internal.call.state.PendingUpdate;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.call.state.StateValues;
import dev.slipway.kubernetes.internal.call.write.HandChanges;
import dev.slipway.kubernetes.internal.call.write.RequestedValues;
import dev.slipway.kubernetes.internal.call.write.SpecifiedValues;
import dev.slipway.kubernetes.internal.call.write.UndoneChanges;
import dev.slipway.kubernetes.internal.step.DeployContext;
import dev.slipway.kubernetes.internal.step.setting.KeptVolumes;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Creates the {@link HandChanges} of each kind of call, from the state that the call has read. */
final class ManualChanges {
  private ManualChanges() {}

  /**
   * Returns the decisions of a deployment, from the objects before its first change.
   *
   * @param goal the plan after all stages
   */
  static HandChanges ofDeployment(
      DeployContext context, ClusterPlan goal, ExistingObjects observed, UndoneChanges named) {
    SpecifiedValues given = SpecifiedValues.of(goal);
    Optional<ClusterState> state = observed.state(goal.name());
    boolean isNew =
        observed.all(Pod.class).findAny().isEmpty()
            && observed.all(PersistentVolumeClaim.class).findAny().isEmpty()
            && !(goal.spec().quorum() instanceof ExistingZooKeeper);
    Supplier<Optional<SpecifiedValues>> stored =
        () ->
            state.isPresent()
                ? new StateReader(context.target()).maskedPlan(state).map(SpecifiedValues::of)
                : isNew ? Optional.of(given.onlyDefaults()) : KeptVolumes.read(observed);
    // The denials of a removed user stay until it is named.
    Set<String> recorded = StateValues.of(state).read(StateField.PRINCIPALS);
    boolean managesAll = goal.spec().security().filter(SecuritySpec::deleteOtherUsers).isPresent();
    warnOfUnknownNames(
        context.target(),
        context.tracker(),
        () -> goal,
        user -> managesAll || recorded.contains(user) || user.equals(SharedPermissions.EVERY_USER));
    return of(
        once(stored),
        given,
        StateValues.of(state),
        named.withPrincipalsIn(goal),
        listener(context.target(), context.tracker()));
  }

  /** Returns the decisions of an update of topics and users. */
  static HandChanges ofEntities(
      ClusterPlan deployed,
      ClusterPlan next,
      StateValues state,
      UndoneChanges named,
      Consumer<HandChanges.Kept> listener) {
    return of(
        once(() -> Optional.of(SpecifiedValues.of(deployed))),
        SpecifiedValues.of(next),
        state,
        named.withPrincipalsIn(next),
        listener);
  }

  /** Returns the decisions of a deletion, which changes no value. */
  static HandChanges ofDeletion(
      TargetContext target, ProgressTracker tracker, ClusterPlan plan, ExistingObjects observed) {
    SpecifiedValues same = SpecifiedValues.of(plan);
    return of(
        () -> Optional.of(same),
        same,
        StateValues.of(observed.state(plan.name())),
        UndoneChanges.NONE,
        listener(target, tracker));
  }

  /** Returns the decisions of a restart, which asks for no value. */
  static HandChanges ofRestart(TargetContext target, ProgressTracker tracker, ClusterPlan plan) {
    SpecifiedValues same = SpecifiedValues.of(plan);
    return of(
        () -> Optional.of(same),
        same,
        StateValues.NONE,
        UndoneChanges.NONE,
        listener(target, tracker));
  }

  /** Returns the listener that reports the changes that stay. */
  static Consumer<HandChanges.Kept> listener(TargetContext target, ProgressTracker tracker) {
    return kept -> target.skipped().add(kept, tracker);
  }

  /**
   * Warns of each name of the target's option that a plan lacks, since the call changes nothing for
   * it.
   *
   * @param isCompared checks for a principal whose ACLs the call compares without a user
   */
  static void warnOfUnknownNames(
      TargetContext target,
      ProgressTracker tracker,
      Supplier<ClusterPlan> plan,
      Predicate<String> isCompared) {
    UndoneChanges named = target.options().transition().undone();
    if (named.equals(UndoneChanges.NONE)) {
      return;
    }
    ClusterPlan goal = plan.get();
    Set<String> topics = new TreeSet<>(named.topics());
    goal.topics().forEach(topic -> topics.remove(topic.name()));
    Set<String> users = new TreeSet<>(named.users());
    users.removeIf(isCompared);
    PlannedUsers.of(goal).forEach(user -> users.removeAll(List.of(user.name(), user.principal())));
    String reason =
        Operation.UNDO_MANUAL_CHANGES + " names it, but the specification doesn't have it.";
    String fix = "correct the name, or leave it out";
    target
        .skipped()
        .addAll(
            Stream.concat(
                    topics.stream().map(topic -> SkippedEntities.topic(topic, reason, fix)),
                    users.stream()
                        .map(user ->
                            SkippedEntities.user(
                                PrintableText.escaped(user),
                                reason,
                                fix
                                    + ". To end the lock-out of a removed user, delete its DENY ACLs with kafka-acls.sh")))
                .toList(),
            tracker);
  }

  private static HandChanges of(
      Supplier<Optional<SpecifiedValues>> stored,
      SpecifiedValues given,
      StateValues state,
      UndoneChanges named,
      Consumer<HandChanges.Kept> listener) {
    PendingUpdate pending = state.read(StateField.PENDING);
    return new HandChanges(
        new RequestedValues(
            stored,
            given,
            state.read(StateField.REQUESTED),
            change -> pending.covers(change, change.before().isPresent())),
        named,
        listener);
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
