package dev.slipway.kubernetes.internal.call.write;

import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.user.PlannedUsers;
import dev.slipway.core.internal.user.QuotaEntity;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.kubernetes.internal.change.detail.ResourceRef;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The topics and users that a call compares with its specification and changes. Others keep what
 * they have, also if it differs from the specification.
 *
 * @param topics the names of the topics; empty for all
 * @param users the users; empty for all
 * @param objects the only Kubernetes objects that the call may change, if it changes only topics
 *     and users; empty if it may change nodes
 * @param hasDefaultReplicas whether other topics get the replicas that follow from the brokers
 */
public record UpdateScope(
    Optional<Set<String>> topics,
    Optional<Users> users,
    Optional<Set<ResourceRef>> objects,
    boolean hasDefaultReplicas) {

  /** The scope of every call but an update. */
  public static final UpdateScope ALL =
      new UpdateScope(Optional.empty(), Optional.empty(), Optional.empty(), true);

  private static final String USER = "User:";

  private static final Set<String> THROTTLE_RATES =
      Set.of("leader.replication.throttled.rate", "follower.replication.throttled.rate");

  /**
   * Some users.
   *
   * @param names their names in the specification
   * @param principals their present and former names in Kafka, without {@code User:}
   */
  public record Users(Set<String> names, Set<String> principals) {
    /** Returns some users, with the principals that they have in some plans. */
    public static Users of(
        Set<String> names, List<ClusterPlan> plans, Set<String> furtherPrincipals) {
      Set<String> principals = new TreeSet<>(names);
      if (!names.isEmpty()) {
        plans.stream()
            .flatMap(plan -> PlannedUsers.of(plan).stream())
            .filter(user -> names.contains(user.name()))
            .forEach(user -> principals.add(user.principal()));
      }
      principals.addAll(furtherPrincipals);
      return new Users(names, principals);
    }
  }

  /** Creates a scope in which other topics keep their numbers of replicas. */
  public UpdateScope(
      Optional<Set<String>> topics, Optional<Users> users, Optional<Set<ResourceRef>> objects) {
    this(topics, users, objects, false);
  }

  public boolean hasTopic(String name) {
    return topics.map(names -> names.contains(name)).orElse(true);
  }

  public boolean hasUser(String name) {
    return users.map(some -> some.names().contains(name)).orElse(true);
  }

  public boolean hasPrincipal(String principal) {
    return users.map(some -> some.principals().contains(principal)).orElse(true);
  }

  /**
   * Checks a change in Kafka. A change of nodes may move the replicas of any topic, and a move
   * needs the throttle of the brokers.
   */
  boolean permits(Delta delta) {
    Subject subject = delta.subject();
    if (subject instanceof Subject.Topic) {
      return objects.isEmpty() || hasTopic(subject.name());
    }
    if (subject instanceof Subject.Settings) {
      return objects.isEmpty() || THROTTLE_RATES.contains(delta.path());
    }
    if (subject instanceof Subject.Quotas && !subject.name().startsWith(USER)) {
      return users
          .map(some -> some.principals().stream().anyMatch(QuotaEntity::isWord))
          .orElse(true);
    }
    return users.isEmpty()
        || (subject.name().startsWith(USER)
            && hasPrincipal(subject.name().substring(USER.length())));
  }

  boolean permits(HasMetadata object) {
    return objects.map(some -> some.contains(ResourceRef.of(object))).orElse(true);
  }

  /** Checks an accepted effect. The replicas of any topic may follow the number of brokers. */
  boolean permits(Effect effect) {
    return !(effect instanceof Effect.Value value
            && value.delta().subject() instanceof Subject.Topic topic)
        || hasTopic(topic.name())
        || value.delta().path().equals(Subject.Topic.REPLICAS);
  }
}
