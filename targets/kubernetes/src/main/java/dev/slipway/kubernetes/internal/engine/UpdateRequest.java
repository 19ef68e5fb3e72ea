package dev.slipway.kubernetes.internal.engine;

import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.thread.RemovalLog;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.TopicSpec;
import dev.slipway.core.model.UserSpec;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.kubernetes.internal.session.ClusterCall;
import dev.slipway.kubernetes.internal.session.ClusterRef;
import java.lang.reflect.Field;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The change that the function of an update asks for.
 *
 * <p>A function that changes nothing may repeat a call whose specification is stored already. Then
 * only the topics and users that it edits show whose call it is. An edit creates a new value even
 * if it is equal to the former one, while all other elements stay the same objects.
 *
 * @param changed the topics and users that differ
 * @param edited those that the function has changed, built anew or named for removal
 * @param editsAll whether it has built all topics or all users anew, which shows nothing
 * @param function the caller's function
 */
record UpdateRequest(
    ClusterSpec current,
    ClusterSpec next,
    Set<Risk.Kind> accepted,
    Entities changed,
    Entities edited,
    boolean editsAll,
    Object function)
    implements ClusterCall.Request {

  /** Applies a function to the specification of a cluster. */
  static UpdateRequest of(
      ClusterSpec current, UnaryOperator<ClusterSpec> function, Set<Risk.Kind> accepted) {
    RemovalLog removed = new RemovalLog();
    ClusterSpec next =
        requireSameCluster(ClusterRef.of(current), removed.during(() -> function.apply(current)));
    Entities changed = Entities.between(current, next);
    Entities built =
        new Entities(
            built(current.kafka().topics(), next.kafka().topics(), TopicSpec::name),
            built(Entities.usersOf(current), Entities.usersOf(next), UserSpec::name));
    boolean editsAll =
        (!built.topics().isEmpty() && built.topics().size() == next.kafka().topics().size())
            || (!built.users().isEmpty() && built.users().size() == Entities.usersOf(next).size());
    return new UpdateRequest(
        current,
        next,
        accepted,
        changed,
        built.with(changed).with(new Entities(removed.topics(), removed.users())),
        editsAll,
        function);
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
    return changed.isEmpty() && next.equals(current);
  }

  /**
   * Checks whether both specifications have the same value for a topic or setting that differs in
   * Kafka.
   */
  boolean leavesUnchanged(Delta delta) {
    if (current.kafka().brokers() != next.kafka().brokers()) {
      return false;
    }
    return (delta.subject() instanceof Subject.Topic || delta.subject() instanceof Subject.Settings)
        && specified(current, delta).isPresent()
        && specified(current, delta).equals(specified(next, delta));
  }

  private static Optional<Object> specified(ClusterSpec spec, Delta delta) {
    if (delta.subject() instanceof Subject.Settings) {
      return Optional.ofNullable(spec.kafka().settings().get(delta.path()));
    }
    return spec.kafka().topics().stream()
        .filter(topic -> topic.name().equals(delta.subject().name()))
        .findFirst()
        .map(
            topic ->
                switch (delta.path()) {
                  case Subject.Topic.PARTITIONS -> topic.partitions();
                  case Subject.Topic.REPLICAS ->
                      topic.replicas().isPresent() ? topic.replicas() : null;
                  default -> topic.settings().get(delta.path());
                });
  }

  /** Checks whether the function changes nothing, and could be that of any caller. */
  boolean mayRepeatAny() {
    return isUnchanged() && (edited.isEmpty() || editsAll);
  }

  /** Checks whether this call may be the repetition of one that has edited these. */
  boolean mayRepeat(Entities ofEarlier) {
    return mayRepeatAny() || !edited.among(ofEarlier).isEmpty();
  }

  @Override
  public boolean sharesFailureOf(ClusterCall.Request earlier) {
    return earlier instanceof UpdateRequest other
        && next.equals(other.next)
        && accepted.equals(other.accepted)
        && mayRepeat(other.edited);
  }

  @Override
  public boolean getsResultOf(ClusterCall.Request earlier) {
    if (!(earlier instanceof UpdateRequest other) || !isUnchanged()) {
      return false;
    }
    // A function may also remove elements in ways that its repetition doesn't show.
    Entities built = other.edited.among(Entities.between(Entities.NONE.extract(next), next));
    boolean isSameCaller =
        edited.isEmpty()
            ? isSameFunction(function, other.function)
            : built.isEmpty() ? edited.equals(other.edited) : built.without(edited).isEmpty();
    return isSameCaller
        && Entities.between(other.next, next).among(other.edited).isEmpty()
        && Entities.otherDifferences(other.next, next).isEmpty();
  }

  /** Checks whether an earlier request had a function that is equal to this one. */
  static boolean hasFunction(ClusterCall.Request earlier, Object function) {
    return earlier instanceof UpdateRequest other && isSameFunction(function, other.function);
  }

  /** Checks for equal functions, or for the same lambda expression with equal captured values. */
  private static boolean isSameFunction(@Nullable Object one, @Nullable Object other) {
    if (one == null
        || other == null
        || !one.getClass().isHidden()
        || one.getClass() != other.getClass()) {
      return Objects.deepEquals(one, other);
    }
    try {
      for (Field captured : one.getClass().getDeclaredFields()) {
        if (!captured.trySetAccessible()
            || !isSameFunction(captured.get(one), captured.get(other))) {
          return one.equals(other);
        }
      }
      return true;
    } catch (IllegalAccessException e) {
      return one.equals(other);
    }
  }
}
