package dev.slipway.kubernetes.internal.call.consent;

import dev.slipway.core.internal.admin.Retentions;
import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.plan.AclPlan;
import dev.slipway.core.internal.plan.UserPlan;
import dev.slipway.core.internal.settings.ProtocolSetting;
import dev.slipway.core.internal.user.PlannedUsers;
import dev.slipway.core.internal.user.SharedPermissions;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.KraftSpec;
import dev.slipway.core.model.SecuritySpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.ListenerSecurity;
import dev.slipway.core.plan.TopicPlan;
import dev.slipway.kubernetes.internal.call.changeset.ChangeRisk;
import dev.slipway.kubernetes.internal.call.state.Entities;
import dev.slipway.kubernetes.internal.call.state.PendingUpdate;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.call.state.StateValues;
import dev.slipway.kubernetes.internal.call.state.Unfinished;
import dev.slipway.kubernetes.internal.call.write.UndoneChanges;
import dev.slipway.kubernetes.internal.call.write.UpdateScope;
import dev.slipway.kubernetes.internal.change.risk.RiskCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells the changes that a caller has asked for from those that undo a change by hand. A caller
 * asks for what its specification changes against the last finished change, and for what it names.
 *
 * <p>A call stores its specification before the cluster has it. So it also stores the {@link
 * #digests()} of the changed values, until the change is finished.
 */
public final class RequestedChanges {
  private static final String ALL = Unfinished.ALL_VALUES;

  /** Stands for the options that aren't those of topics or users. */
  private static final String NODES = "nodes";

  /** Stands for the options that begin an upgrade or a migration, or advance it. */
  private static final String VERSION = "version";

  /** Stands for the principals that no specification has. */
  private static final String OTHER_USERS = "other-users";

  private final ClusterPlan deployed;
  private final ClusterPlan goal;
  private final Map<String, TopicPlan> topics;
  private final Set<String> principals;
  private final Set<AclPlan> deployedAcls;
  private final Predicate<String> isManaged;
  private final boolean isHeld;
  private final Set<String> digests;
  private final UndoneChanges named;

  private RequestedChanges(
      ClusterPlan deployed,
      ClusterPlan goal,
      Predicate<String> isManaged,
      boolean isHeld,
      Set<String> digests,
      UndoneChanges named) {
    this.deployed = deployed;
    this.goal = goal;
    this.topics = goal.topics().stream().collect(Collectors.toMap(TopicPlan::name, topic -> topic));
    this.principals =
        PlannedUsers.of(goal).stream().map(UserPlan::principal).collect(Collectors.toSet());
    this.deployedAcls =
        PlannedUsers.isSecured(deployed) ? PlannedUsers.aclsInKafka(deployed) : Set.of();
    this.isManaged = isManaged;
    this.isHeld = isHeld;
    this.digests = digests;
    this.named = named;
  }

  /**
   * Returns the request of a call on Kubernetes.
   *
   * @param deployed the stored plan; empty if the cluster has no state
   * @param isUpdate whether the call is an update. It continues what an earlier version of Slipway
   *     has left unfinished, whose changed values are unknown.
   */
  public static RequestedChanges of(
      Optional<ClusterPlan> deployed,
      ClusterPlan goal,
      StateValues state,
      UndoneChanges named,
      boolean isUpdate) {
    ClusterPlan before = deployed.orElse(goal);
    Set<String> digests = deployed.isEmpty() ? new HashSet<>(Set.of(ALL)) : between(before, goal);
    state
        .read(StateField.UNFINISHED)
        .map(begun ->
            begun.values().orElse(isUpdate || begun.isOfNewCluster() ? Set.of(ALL) : Set.of()))
        .ifPresent(digests::addAll);
    PendingUpdate pending = state.read(StateField.PENDING);
    Set<String> recorded = state.read(StateField.PRINCIPALS);
    pending.values().values().forEach(digests::addAll);
    pending
        .entities()
        .each()
        .filter(one -> !pending.values().containsKey(one))
        .forEach(one -> digests.addAll(whole(one, before)));
    return new RequestedChanges(
        before, goal, recorded::contains, state.read(StateField.HELD), digests, named);
  }

  /**
   * Returns the request of an update of an embedded cluster, whose earlier changes are finished.
   */
  public static RequestedChanges ofEmbedded(
      ClusterPlan deployed, ClusterPlan next, UndoneChanges named) {
    return new RequestedChanges(
        deployed, next, principal -> true, false, between(deployed, next), named);
  }

  private static Set<String> between(ClusterPlan before, ClusterPlan after) {
    Set<String> digests = ValueDigests.ofSettings(before, after);
    ValueDigests.ofTopics(before, after).values().forEach(digests::addAll);
    ValueDigests.ofPrincipals(before, after).values().forEach(digests::addAll);
    if (!Entities.otherDifferences(before.spec(), after.spec()).isEmpty()
        || !protocols(before).equals(protocols(after))) {
      digests.add(NODES);
    }
    if (!version(before.spec()).equals(version(after.spec()))) {
      digests.add(VERSION);
    }
    if (!deletesOtherUsers(before).equals(deletesOtherUsers(after))) {
      digests.add(OTHER_USERS);
    }
    return digests;
  }

  private static List<ListenerSecurity> protocols(ClusterPlan plan) {
    return plan.listeners().stream().map(ListenerPlan::security).toList();
  }

  private static List<Object> version(ClusterSpec spec) {
    return List.of(
        spec.kafka().version(),
        spec.kafka().image(),
        ProtocolSetting.effective(spec.kafka()),
        spec.quorum() instanceof KraftSpec,
        spec.migration());
  }

  private static Optional<Boolean> deletesOtherUsers(ClusterPlan plan) {
    return plan.spec().security().map(SecuritySpec::deleteOtherUsers);
  }

  private static Set<String> whole(Entities some, ClusterPlan plan) {
    return Stream.concat(
            some.topics().stream().map(topic -> ValueDigests.ofWhole(new Subject.Topic(topic))),
            UpdateScope.Users.of(some.users(), List.of(plan), Set.of()).principals().stream()
                .map(ValueDigests::ofPrincipal))
        .collect(Collectors.toSet());
  }

  private RequestedChanges with(Set<String> further) {
    Set<String> all = new HashSet<>(digests);
    all.addAll(further);
    return new RequestedChanges(deployed, goal, isManaged, isHeld, all, named);
  }

  /** Returns a copy for a deployment after which Kafka has no topics and users. */
  public RequestedChanges afterLossOfMetadata() {
    return with(Set.of(ALL));
  }

  /** Returns a copy in which the changes of accepted risks are requested too. */
  public RequestedChanges withAccepted(List<ChangeRisk> risks) {
    return with(ValueDigests.of(inKafka(risks).toList()));
  }

  private static Stream<Delta> inKafka(List<ChangeRisk> risks) {
    return risks.stream()
        .flatMap(risk -> risk.deltas().stream())
        .filter(delta -> !(delta.subject() instanceof Subject.Options));
  }

  /**
   * Returns the parts of some risks that may undo a change by hand: those that the specification
   * doesn't ask for, and each deletion of records in a named part.
   */
  public List<ChangeRisk> unspecified(List<ChangeRisk> risks, Supplier<Set<String>> rotated) {
    List<ChangeRisk> parts =
        new RequestedChanges(deployed, goal, isManaged, isHeld, digests, UndoneChanges.NONE)
            .unrequested(risks, rotated);
    for (ChangeRisk risk : risks) {
      List<Delta> ofNamed =
          risk.deltas().stream().filter(delta -> named.covers(delta.subject())).toList();
      if (risk.code() == RiskCode.DELETED_RECORDS && !ofNamed.isEmpty()) {
        parts.add(risk.of(ofNamed));
      }
    }
    return parts;
  }

  /** Returns what a deployment stores, so that the next call knows the last finished change. */
  public Set<String> digests() {
    return digests.contains(ALL) ? Set.of(ALL) : Set.copyOf(digests);
  }

  /**
   * Returns the function that yields what an update stores for one topic or user.
   *
   * @param accepted the risks that its caller has accepted
   */
  public Function<Entities, Set<String>> digestsOfUpdate(List<ChangeRisk> accepted) {
    Map<String, Set<String>> bySubject = new HashMap<>();
    BiConsumer<String, Set<String>> add =
        (name, some) -> bySubject.computeIfAbsent(name, first -> new HashSet<>()).addAll(some);
    ValueDigests.ofTopics(deployed, goal).forEach(add);
    ValueDigests.ofPrincipals(deployed, goal)
        .forEach((principal, some) -> add.accept("User:" + principal, some));
    inKafka(accepted)
        .forEach(delta -> add.accept(delta.subject().name(), ValueDigests.of(List.of(delta))));
    Map<String, Set<String>> subjects =
        Stream.of(deployed, goal)
            .flatMap(plan -> PlannedUsers.of(plan).stream())
            .collect(
                Collectors.groupingBy(
                    UserPlan::name,
                    Collectors.mapping(user -> "User:" + user.principal(), Collectors.toSet())));
    return one ->
        Stream.concat(
                one.topics().stream(),
                one.users().stream()
                    .flatMap(user -> subjects.getOrDefault(user, Set.of()).stream()))
            .flatMap(name -> bySubject.getOrDefault(name, Set.of()).stream())
            .collect(Collectors.toSet());
  }

  /** Checks whether a finished change has created an ALLOW ACL that the specification still has. */
  public boolean hasCreated(AclPlan acl) {
    return !acl.isDenied()
        && deployedAcls.contains(acl)
        && isManaged.test(acl.user())
        && !isChanged(new Subject.Acl(acl), "");
  }

  /**
   * Returns the risk of the ACLs among some changes that were removed by hand, if there are any.
   */
  public List<ChangeRisk> ofRestoredAcls(List<Delta> inKafka) {
    return ChangeRisk.ofRestoredAcls(inKafka, this::hasCreated);
  }

  private boolean isChanged(Subject subject, String path) {
    return digests.contains(ALL)
        || digests.contains(ValueDigests.of(subject, path))
        || digests.contains(ValueDigests.ofWhole(subject));
  }

  /** Checks whether the caller has asked for a change of a value. */
  public boolean has(Delta change) {
    Subject subject = change.subject();
    if (subject instanceof Subject.Options
        || named.covers(subject)
        || isChanged(subject, change.path())) {
      return true;
    }
    if (subject instanceof Subject.Topic || subject instanceof Subject.Settings) {
      // A retention that was changed by hand stays, so a comparison lists only requested ones.
      return !isPlanned(change) || Retentions.settingOf(subject, change.path()).isPresent();
    }
    String principal = subject.name().replaceFirst("^User:", "");
    return change.after().isEmpty()
        && !principals.contains(principal)
        && !principal.equals(SharedPermissions.EVERY_USER)
        && (digests.contains(OTHER_USERS) || isManaged.test(principal));
  }

  /**
   * Checks whether the goal has a value. Slipway changes another one only to complete an earlier
   * change.
   */
  private boolean isPlanned(Delta change) {
    if (change.subject() instanceof Subject.Settings) {
      return goal.brokers().get(0).config().value(change.path()).isPresent();
    }
    TopicPlan topic = topics.get(change.subject().name());
    return topic != null && ValueDigests.values(topic).containsKey(change.path());
  }

  /**
   * Returns the parts of some risks that the caller hasn't asked for.
   *
   * @param rotated returns the users whose Secrets have got another password
   */
  public List<ChangeRisk> unrequested(List<ChangeRisk> risks, Supplier<Set<String>> rotated) {
    List<ChangeRisk> parts = new ArrayList<>();
    for (ChangeRisk risk : risks) {
      List<Delta> others =
          risk.deltas().stream()
              .filter(delta -> !has(delta) && !isRotation(delta, rotated))
              .toList();
      if (risk.deltas().isEmpty() ? !hasStepsOf(risk.code()) : !others.isEmpty()) {
        parts.add(risk.of(others));
      }
    }
    return parts;
  }

  private static boolean isRotation(Delta change, Supplier<Set<String>> rotated) {
    return change.subject() instanceof Subject.Password password
        && change.after().isPresent()
        && rotated.get().contains(password.name().replaceFirst("^User:", ""));
  }

  /** Checks a risk that follows from steps, such as restarts, and not from a value in Kafka. */
  private boolean hasStepsOf(RiskCode code) {
    return digests.contains(ALL)
        || switch (code) {
          // The patches and the options of the target ask for these.
          case UNDONE_PATCH, DELETED_VOLUMES -> true;
          // A target that keeps a stored hold lists no finalization.
          case FINALIZED_UPGRADE, FINALIZED_MIGRATION -> isHeld || digests.contains(VERSION);
          case NEW_CA -> false;
          default -> digests.contains(NODES) || named.brokers();
        };
  }
}
