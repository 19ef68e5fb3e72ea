package dev.slipway.kubernetes.internal.call.consent;

import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.SettingValues;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.plan.AclPlan;
import dev.slipway.core.internal.plan.UserPlan;
import dev.slipway.core.internal.user.PlannedUsers;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.TopicPlan;
import dev.slipway.kubernetes.internal.call.changeset.PlannedChanges;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Names the values in which two plans differ by digests, which a state can store without secrets.
 */
final class ValueDigests {
  private static final int LENGTH = 12;

  private ValueDigests() {}

  /** Returns the digest of the place of a value. */
  static String of(Subject subject, String path) {
    if (subject instanceof Subject.Acl entry) {
      AclPlan acl = entry.acl();
      return digest(
          "acl",
          acl.user(),
          acl.resource(),
          acl.name(),
          acl.isPrefix(),
          acl.operation(),
          acl.isDenied(),
          acl.host());
    }
    return digest("value", subject.name(), path);
  }

  /** Returns the digest that stands for all values of a topic or a principal. */
  static String ofWhole(Subject subject) {
    return digest("whole", subject.name());
  }

  static String ofPrincipal(String principal) {
    return ofWhole(new Subject.Password("User:" + principal));
  }

  static String digest(Object... parts) {
    String text = Stream.of(parts).map(String::valueOf).collect(Collectors.joining("\n"));
    return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8))
        .toString()
        .replace("-", "")
        .substring(0, LENGTH);
  }

  /** Returns the digests of the changed values of each topic, by its name. */
  static Map<String, Set<String>> ofTopics(ClusterPlan before, ClusterPlan after) {
    Map<String, TopicPlan> former =
        before.topics().stream().collect(Collectors.toMap(TopicPlan::name, topic -> topic));
    Map<String, Set<String>> digests = new HashMap<>();
    for (TopicPlan topic : after.topics()) {
      Subject subject = new Subject.Topic(topic.name());
      TopicPlan old = former.get(topic.name());
      if (old == null) {
        digests.put(topic.name(), Set.of(ofWhole(subject)));
      } else if (!old.equals(topic)) {
        Set<String> own = of(Delta.between(subject, values(old), values(topic)));
        if (old.replicasAsked() != topic.replicasAsked()) {
          own.add(of(subject, Subject.Topic.REPLICAS));
        }
        digests.put(topic.name(), own);
      }
    }
    return digests;
  }

  /** Returns the planned values of a topic, by their paths. */
  static Map<String, String> values(TopicPlan topic) {
    Map<String, String> values = new HashMap<>(topic.settings());
    values.put(Subject.Topic.PARTITIONS, Integer.toString(topic.partitions()));
    values.put(Subject.Topic.REPLICAS, Integer.toString(topic.replicas()));
    return values;
  }

  /** Returns the digests of the changed settings of the nodes. */
  static Set<String> ofSettings(ClusterPlan before, ClusterPlan after) {
    Set<String> digests = of(PlannedChanges.settings(before, after, Map.of()));
    digests.addAll(
        of(
            SettingValues.deltas(
                new Subject.Settings(),
                before.brokers().get(0).config().values(),
                after.brokers().get(0).config().values())));
    return digests;
  }

  /** Returns the digests of the changed ACLs and passwords of each principal. */
  static Map<String, Set<String>> ofPrincipals(ClusterPlan before, ClusterPlan after) {
    Map<String, Set<String>> digests = new HashMap<>();
    BiConsumer<String, String> add =
        (principal, digest) ->
            digests.computeIfAbsent(principal, first -> new HashSet<>()).add(digest);
    for (Delta delta :
        Delta.ofAcls(PlannedUsers.aclsInKafka(before), PlannedUsers.aclsInKafka(after))) {
      add.accept(((Subject.Acl) delta.subject()).acl().user(), of(delta.subject(), delta.path()));
    }
    for (Delta user : Delta.between(new Subject.Options(), logins(before), logins(after))) {
      add.accept(
          user.path(),
          user.before().isPresent() && user.after().isPresent()
              ? of(new Subject.Password("User:" + user.path()), "password")
              : ofPrincipal(user.path()));
    }
    return digests;
  }

  /** Returns for each principal whether it has a password. */
  private static Map<String, Boolean> logins(ClusterPlan plan) {
    return PlannedUsers.of(plan).stream()
        .collect(
            Collectors.toMap(
                UserPlan::principal,
                user -> user.authentications().contains(Authentication.SCRAM_SHA_512),
                Boolean::logicalOr));
  }

  static Set<String> of(Collection<Delta> deltas) {
    return deltas.stream()
        .map(delta -> of(delta.subject(), delta.path()))
        .collect(Collectors.toCollection(HashSet::new));
  }
}
