package dev.slipway.kubernetes.internal.call.changeset;

import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.SettingValues;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.change.TopicState;
import dev.slipway.core.internal.plan.AclPlan;
import dev.slipway.core.internal.plan.UserPlan;
import dev.slipway.core.internal.replica.PartitionReplicas;
import dev.slipway.core.internal.text.Secrets;
import dev.slipway.core.internal.user.PlannedUsers;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.NodeSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.TopicPlan;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.internal.change.detail.ChangeReason;
import dev.slipway.kubernetes.internal.change.detail.ChangeSubject;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares two plans, for what can't be read from a running cluster. */
public final class PlannedChanges {
  private static final String MINIMUM = "min.insync.replicas";

  private PlannedChanges() {}

  /** Returns the changes of topics, settings and ACLs. */
  public static List<Delta> of(ClusterPlan deployed, ClusterPlan next) {
    return Stream.of(
            topics(deployed.topics(), next.topics()),
            settings(deployed, next, Map.of()),
            acls(Optional.of(deployed), next, PlannedUsers::acls))
        .flatMap(List::stream)
        .toList();
  }

  /** Returns the changes of topics. A topic that is left out stays as it is. */
  public static List<Delta> topics(List<TopicPlan> deployed, List<TopicPlan> next) {
    return TopicState.deltas(
        next,
        deployed.stream().collect(Collectors.toMap(TopicPlan::name, TopicState::of)),
        deployed.stream()
            .collect(Collectors.toMap(TopicPlan::name, topic -> topic.settings().keySet())));
  }

  /**
   * Returns the changes of the settings of all nodes.
   *
   * @param inForce the values that the brokers use in place of the planned ones
   */
  public static List<Delta> settings(
      ClusterPlan deployed, ClusterPlan next, Map<String, Optional<String>> inForce) {
    Map<String, String> planned = deployed.brokers().get(0).config().values();
    Map<String, String> before = SettingValues.with(planned, inForce);
    // Defaults that only follow the number of brokers are left out.
    Set<String> names = new HashSet<>();
    SettingValues.deltas(new Subject.Settings(), planned, before)
        .forEach(drift -> names.add(drift.path()));
    names.addAll(deployed.spec().kafka().settings().keySet());
    names.addAll(next.spec().kafka().settings().keySet());

    List<Delta> deltas =
        new ArrayList<>(
            SettingValues.deltas(
                new Subject.Settings(), before, next.brokers().get(0).config().values()));
    deltas.removeIf(delta -> !names.contains(delta.path()));
    if (deployed.spec().quorum() instanceof NodeSpec former
        && next.spec().quorum() instanceof NodeSpec quorum) {
      deltas.addAll(
          SettingValues.deltas(new Subject.Settings(), former.settings(), quorum.settings()));
    }
    return deltas;
  }

  /** Returns the changes of ACLs. A cluster that is being secured may have none yet. */
  private static List<Delta> acls(
      Optional<ClusterPlan> deployed, ClusterPlan next, Function<ClusterPlan, Set<AclPlan>> acls) {
    return next.spec().security().isEmpty()
        ? List.of()
        : Delta.ofAcls(
            deployed.filter(PlannedUsers::isSecured).map(acls).orElse(Set.of()), acls.apply(next));
  }

  /**
   * Returns the changes of ACLs, the deleted passwords, and the passwords and quotas of new users.
   * They name principals, as the writes do that they permit.
   */
  public static List<Delta> users(Optional<ClusterPlan> deployed, ClusterPlan next) {
    List<Delta> deltas = new ArrayList<>(acls(deployed, next, PlannedUsers::aclsInKafka));
    Set<String> known =
        deployed.filter(PlannedUsers::isSecured).stream()
            .flatMap(plan -> PlannedUsers.of(plan).stream())
            .map(UserPlan::principal)
            .collect(Collectors.toSet());
    if (next.spec().security().isPresent()) {
      Set<String> kept = withPasswords(next);
      deployed.filter(PlannedUsers::isSecured).stream()
          .flatMap(plan -> withPasswords(plan).stream())
          .filter(user -> !kept.contains(user))
          .forEach(user ->
              deltas.add(
                  Delta.of(new Subject.Password("User:" + user), "password", Secrets.MASK, null)));
    }
    for (UserPlan user : PlannedUsers.of(next)) {
      if (known.add(user.principal())) {
        String name = "User:" + user.principal();
        if (user.authentications().contains(Authentication.SCRAM_SHA_512)) {
          deltas.add(Delta.of(new Subject.Password(name), "password", null, Secrets.MASK));
        }
        deltas.addAll(Delta.between(new Subject.Quotas(name), Map.of(), user.quotas()));
      }
    }
    return deltas;
  }

  /** Returns how added brokers change the topics that the specification doesn't have. */
  public static List<ChangeItem> ofAddedBrokers(ClusterPlan deployed, ClusterPlan next) {
    int before = deployed.brokers().size();
    int after = next.brokers().size();
    List<ChangeItem> changes = new ArrayList<>();
    if (after <= before) {
      return changes;
    }
    changes.add(
        ChangeItem.of(
            Action.PATCH,
            ChangeSubject.topic(ClusterPlan.PROBE_TOPIC),
            ChangeReason.PARTITION_PER_BROKER.of(before, after)));
    BiConsumer<ChangeSubject, String> grow =
        (topic, setting) -> {
          Optional<String> former = deployed.brokers().get(0).config().value(setting);
          next.brokers()
              .get(0)
              .config()
              .value(setting)
              .filter(value ->
                  former.isPresent() && !SettingValues.areSame(setting, former.get(), value))
              .ifPresent(value ->
                  changes.add(
                      ChangeItem.of(
                          Action.PATCH,
                          topic,
                          ChangeReason.REPLICAS_IF_EXISTING.of(former.get(), value))));
        };
    PartitionReplicas.OF_KAFKA.forEach(
        (topic, setting) -> grow.accept(ChangeSubject.topic(topic), setting));
    if (before == 1) {
      grow.accept(ChangeSubject.Part.TOPICS_OF_CLIENTS, "default.replication.factor");
    } else if (!minimum(deployed).equals(minimum(next))) {
      changes.add(
          ChangeItem.of(
              Action.PATCH,
              ChangeSubject.Part.TOPICS_OF_CLIENTS,
              ChangeReason.REPLICAS_FOR_MINIMUM.of()));
    }
    return changes;
  }

  private static Optional<String> minimum(ClusterPlan plan) {
    return plan.brokers()
        .get(0)
        .config()
        .value(MINIMUM)
        .map(value -> SettingValues.canonical(MINIMUM, value));
  }

  private static Set<String> withPasswords(ClusterPlan plan) {
    return PlannedUsers.of(plan).stream()
        .filter(user -> user.authentications().contains(Authentication.SCRAM_SHA_512))
        .map(UserPlan::principal)
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
