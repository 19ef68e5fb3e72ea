package dev.slipway.kubernetes.internal.engine;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.internal.layout.NodeStorage;
import dev.slipway.core.internal.plan.UserPlan;
import dev.slipway.core.internal.user.PlannedUsers;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.TopicSpec;
import dev.slipway.core.model.UserSpec;
import dev.slipway.core.planning.Planner;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.kubernetes.internal.call.session.ClusterCall;
import dev.slipway.kubernetes.internal.call.session.ClusterRef;
import dev.slipway.kubernetes.internal.call.state.Entities;
import dev.slipway.kubernetes.internal.call.state.PendingUpdate;
import dev.slipway.kubernetes.internal.call.state.RolloutScope;
import dev.slipway.kubernetes.internal.call.write.UndoneChanges;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The change that the function of an update asks for.
 *
 * <p>A function that changes nothing may repeat a call whose specification is stored already. Its
 * result doesn't show whose call it is, but its key and the topics and users that it edits do. An
 * edit creates a new value even if it is equal to the former one, while all other elements stay the
 * same objects.
 *
 * @param named the topics and users whose manual changes the target undoes
 * @param changed the topics and users that differ, or that are named
 * @param edited those that the function has changed or built anew
 * @param isWhole whether it has built the whole specification anew, and so asks for all of it
 */
record UpdateRequest(
    ClusterSpec current,
    ClusterSpec next,
    Set<Risk.Kind> accepted,
    UndoneChanges named,
    Entities changed,
    Entities edited,
    boolean isWhole,
    Origin origin)
    implements ClusterCall.Arguments {

  /** The arguments of a call that are known before its function runs. */
  record Origin(Optional<UpdateKey> key, UnaryOperator<ClusterSpec> function) {

    /** Checks for equal keys, or else for equal functions. */
    boolean mayBe(Origin other) {
      return key.equals(other.key) && (key.isPresent() || function.equals(other.function));
    }
  }

  /** Applies a function without a key to the specification of a cluster. */
  static UpdateRequest of(
      ClusterSpec current, UnaryOperator<ClusterSpec> function, Set<Risk.Kind> accepted) {
    return of(current, new Origin(Optional.empty(), function), accepted, UndoneChanges.NONE);
  }

  /** Applies the function of a call to the specification of a cluster. */
  static UpdateRequest of(
      ClusterSpec current, Origin origin, Set<Risk.Kind> accepted, UndoneChanges named) {
    ClusterSpec returned =
        requireSameCluster(ClusterRef.of(current), origin.function().apply(current));
    // Unspecified storage is no change of the nodes.
    ClusterSpec next = NodeStorage.resolve(returned, Map.of(), Optional.of(current), Map.of());
    Entities changed = Entities.between(current, next);
    if (!named.equals(UndoneChanges.NONE)) {
      changed =
          changed.with(Entities.of(next).among(new Entities(named.topics(), usersOf(named, next))));
    }
    Entities built =
        new Entities(
            built(current.kafka().topics(), next.kafka().topics(), TopicSpec::name),
            built(Entities.usersOf(current), Entities.usersOf(next), UserSpec::name));
    boolean isWhole = hasCopyOfQuorum(current, next) && built.equals(Entities.of(next));
    return new UpdateRequest(
        current, next, accepted, named, changed, built.with(changed), isWhole, origin);
  }

  /** Returns the specified users that are named, also by their principals. */
  private static Set<String> usersOf(UndoneChanges named, ClusterSpec spec) {
    if (named.users().isEmpty()) {
      return Set.of();
    }
    return PlannedUsers.of(Planner.adopt(spec, KubernetesFacts.builder().build())).stream()
        .filter(
            user -> named.users().contains(user.name()) || named.users().contains(user.principal()))
        .map(UserPlan::name)
        .collect(Collectors.toSet());
  }

  @SuppressWarnings("ReferenceEquality") // An edit of topics or users keeps the same object.
  private static boolean hasCopyOfQuorum(ClusterSpec current, ClusterSpec next) {
    return next.quorum() != current.quorum() && next.quorum().equals(current.quorum());
  }

  private static ClusterSpec requireSameCluster(ClusterRef cluster, @Nullable ClusterSpec next) {
    if (next == null || !ClusterRef.of(next).equals(cluster)) {
      throw new ApplyException(
          FailureCode.INVALID_SPECIFICATION,
          cluster.prefix()
              + "the function passed to update(...) returns "
              + (next == null ? "null" : "a specification with another name or namespace")
              + "; nothing was changed\n  fix: return a changed copy of the specification that the function gets");
    }
    return next;
  }

  private static <T> Set<String> built(List<T> before, List<T> after, Function<T, String> name) {
    Set<T> kept = Collections.newSetFromMap(new IdentityHashMap<>());
    kept.addAll(before);
    return after.stream().filter(one -> !kept.contains(one)).map(name).collect(Collectors.toSet());
  }

  boolean isUnchanged() {
    return changed.isEmpty() && !named.brokers() && next.equals(current);
  }

  /** Checks whether the update has to compare more than topics and users. */
  boolean changesNodes() {
    return named.brokers() || !Entities.otherDifferences(current, next).isEmpty();
  }

  /**
   * Returns the topics and users whose manual changes are undone: the named ones, and the users
   * that the function edits and keeps, if its caller accepts the end of their lock-outs.
   */
  UndoneChanges undone() {
    return accepted.contains(Risk.Kind.WEAKENS_SECURITY)
        ? named.withUsers(identifiers().among(Entities.of(next)).users())
        : named;
  }

  /** Returns the names that the state stores, by which it recognizes the repeated call. */
  Entities identifiers() {
    return (isWhole ? changed : edited).with(key());
  }

  private Entities key() {
    return origin.key().map(key -> Entities.ofKey(key.digest())).orElse(Entities.NONE);
  }

  /** Checks whether the function changes nothing, and could be that of any caller. */
  boolean mayRepeatAny() {
    return isUnchanged() && (isWhole || identifiers().isEmpty());
  }

  /** Checks whether this call may be the repetition of one with these {@link #identifiers()}. */
  boolean mayRepeat(Entities ofEarlier) {
    return mayRepeatAny() || !identifiers().among(ofEarlier).isEmpty();
  }

  /**
   * Checks whether this call may be the repetition of an update of nodes. With another key, it
   * needs that update only for the topics and users that the update changes.
   */
  boolean mayRepeat(RolloutScope rollout) {
    return mayRepeat(
        origin.key().isEmpty()
            ? rollout.edited()
            : rollout.edited().among(rollout.changed().with(key())));
  }

  @Override
  public boolean sharesFailureOf(ClusterCall.Arguments earlier) {
    return earlier instanceof UpdateRequest other
        && origin.key().equals(other.origin.key())
        && next.equals(other.next)
        && accepted.equals(other.accepted)
        && mayRepeat(other.identifiers());
  }

  @Override
  public boolean getsResultOf(ClusterCall.Arguments earlier) {
    return earlier instanceof UpdateRequest other
        && isUnchanged()
        && origin.key().equals(other.origin.key())
        && (origin.key().isPresent() || editsSameAs(other))
        && Entities.between(other.next, next).among(other.edited).isEmpty()
        && Entities.otherDifferences(other.next, next).isEmpty();
  }

  private boolean editsSameAs(UpdateRequest earlier) {
    // A repeated removal shows no name.
    Entities remaining = earlier.edited.among(Entities.of(next));
    boolean hasOnlyRemoved = remaining.isEmpty() && !earlier.edited.isEmpty();
    return edited.isEmpty()
        ? hasOnlyRemoved || origin.mayBe(earlier.origin)
        : !remaining.isEmpty() && remaining.without(edited).isEmpty();
  }

  /**
   * Returns the topics and users that this request has to complete: those of each call that it may
   * repeat. No request shows that it removes a missing user, so any may repeat a call that has done
   * nothing else.
   */
  Entities continues(PendingUpdate pending) {
    Entities continued = edited;
    Entities ofUnknownCalls = pending.entities();
    for (Entities call : pending.calls()) {
      ofUnknownCalls = ofUnknownCalls.without(call);
      if (mayRepeat(call)
          || (!call.users().isEmpty() && call.among(Entities.of(current)).isEmpty())) {
        continued = continued.with(call);
      }
    }
    return pending.entities().among(isUnchanged() ? continued.with(ofUnknownCalls) : continued);
  }
}
