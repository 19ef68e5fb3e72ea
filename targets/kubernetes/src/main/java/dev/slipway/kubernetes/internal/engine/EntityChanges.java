package dev.slipway.kubernetes.internal.engine;

import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.SettingValues;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.change.TopicDefaults;
import dev.slipway.core.internal.finding.Findings;
import dev.slipway.core.internal.write.ExtendedAdmin;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.TopicPlan;
import dev.slipway.core.probe.ClusterAdmin;
import dev.slipway.core.probe.UserUpdate;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.core.problem.Problem;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.internal.change.ChangeItem;
import dev.slipway.kubernetes.internal.change.ChangeRisk;
import dev.slipway.kubernetes.internal.change.ChangeSet;
import dev.slipway.kubernetes.internal.change.ChangeStep;
import dev.slipway.kubernetes.internal.change.KafkaChanges;
import dev.slipway.kubernetes.internal.detail.ChangeReason;
import dev.slipway.kubernetes.internal.detail.ChangeSubject;
import dev.slipway.kubernetes.internal.detail.Statement;
import dev.slipway.kubernetes.internal.review.DeltaRisks;
import dev.slipway.kubernetes.internal.review.SpecChanges;
import dev.slipway.kubernetes.internal.risk.RiskContext;
import dev.slipway.kubernetes.internal.session.ClusterRef;
import dev.slipway.kubernetes.internal.setting.TopicSettings;
import dev.slipway.kubernetes.internal.step.TopicValidation;
import dev.slipway.kubernetes.internal.write.UpdateScope;
import dev.slipway.kubernetes.internal.write.WriteAdmission;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares, validates, rates and changes some topics and users in Kafka, on any target. */
final class EntityChanges {

  private static final String MINIMUM = "min.insync.replicas";

  private final ClusterPlan deployed;
  private final ClusterPlan next;
  private final Entities entities;
  private final WriteAdmission admission;
  private final ClusterAdmin admin;
  private final TopicSettings.Comparison topics;
  private final List<Delta> users;

  /**
   * Compares the topics and users, and throws if Kafka would refuse a change. Nothing is changed.
   *
   * @param removedSettings the settings that earlier calls have yet to delete
   * @param preview returns the users of the next plan with their credentials
   */
  EntityChanges(
      ClusterPlan deployed,
      ClusterPlan next,
      WriteAdmission admission,
      ClusterAdmin admin,
      Set<String> removedSettings,
      Supplier<UserUpdate> preview) {
    UpdateScope scope = admission.updateScope();
    this.deployed = deployed;
    this.next = next;
    this.entities = new Entities(scope.topics().orElseThrow(), scope.users().orElseThrow().names());
    this.admission = admission;
    this.admin = admin;
    this.topics =
        TopicSettings.compare(
            admission, deployed.spec(), next, entities.topicsIn(next), admin, removedSettings);
    if (topics.deltas().stream().anyMatch(EntityChanges::dependsOnAllBrokers)) {
      requireAllBrokers();
    }
    TopicValidation.requireNone(
        next.name(), TopicValidation.validate(topics.selection().topics(), topics.deltas(), admin));
    this.users =
        entities.users().isEmpty()
            ? List.of()
            : admin.userChanges(admission.restrict(preview.get()), false);
  }

  private static boolean dependsOnAllBrokers(Delta change) {
    return change.path().equals(Subject.Topic.REPLICAS)
        || (change.path().equals(MINIMUM) && rises(change));
  }

  private static boolean rises(Delta change) {
    return SettingValues.limit(change.after(), Long.MAX_VALUE)
        > SettingValues.limit(change.before(), 0);
  }

  /** Refuses a change that would wait for a broker, since all other callers would wait too. */
  private void requireAllBrokers() {
    Optional<String> reason = admin.whyNotComplete(deployed.brokers().size());
    if (reason.isPresent()) {
      throw new NotReadyException(
          FailureCode.NODES_NOT_READY,
          ClusterRef.of(next.spec()).prefix()
              + "this change of a topic needs all brokers, but "
              + reason.get()
              + "; nothing was changed\n  fix: repeat the call when all brokers are ready",
          List.of());
    }
  }

  /**
   * Refuses to delete a setting whose default an unfinished deployment is changing. The topic would
   * get a value that nobody has rated.
   */
  void requirePlannedDefaults() {
    List<Delta> deleted =
        topics.deltas().stream().filter(change -> change.after().isEmpty()).toList();
    if (deleted.isEmpty()) {
      return;
    }
    TopicDefaults defaults = new TopicDefaults(next.spec().kafka().version());
    Map<String, String> planned = next.brokers().get(0).config().values();
    Set<String> differing = new TreeSet<>();
    for (Map<String, ClusterAdmin.SettingInForce> broker :
        admin.settings(defaults.names(), admin.replicas().racks().keySet()).values()) {
      Map<String, String> used = new HashMap<>();
      broker.forEach((name, setting) -> used.put(name, setting.value()));
      deleted.stream()
          .filter(
              change ->
                  !defaults
                      .inherited(change.path(), used)
                      .equals(defaults.inherited(change.path(), planned)))
          .forEach(change -> differing.add(change.path() + " of topic " + change.subject().name()));
    }
    Findings.requireNone(
        FailureCode.CONCURRENT_CHANGE,
        ClusterRef.of(next.spec()).prefix()
            + "settings can't be removed while an unfinished deployment changes their defaults",
        differing,
        "repeat the call when that deployment is complete, or specify a value");
  }

  /** Returns the warnings about the topics that keep a change by hand. */
  List<Problem> skipped() {
    return topics.selection().skipped();
  }

  /** Returns what {@link #applyTopics} has done to a topic, as the end of a sentence. */
  String outcome(String topic) {
    List<Delta> own =
        topics.deltas().stream().filter(change -> change.subject().name().equals(topic)).toList();
    if (own.isEmpty()) {
      return "is up to date";
    }
    return own.stream().anyMatch(KafkaChanges::createsTopic) ? "is created" : "is changed";
  }

  /** Returns the topics whose replicas move. */
  Set<String> moved() {
    return names(change -> change.path().equals(Subject.Topic.REPLICAS));
  }

  private Set<String> names(Predicate<Delta> which) {
    return topics.deltas().stream()
        .filter(which)
        .map(change -> change.subject().name())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /**
   * Returns the changes with their risks.
   *
   * @param objects the changes of Kubernetes objects
   * @param interrupted the topics and users that are listed even if Kafka has their changes
   */
  ChangeSet describe(SpecJson json, EntityObjects.Checked objects, Entities interrupted) {
    SpecChanges options =
        new SpecChanges(entities.extract(deployed.spec()), entities.extract(next.spec()), json);
    List<Delta> inKafka = Stream.concat(topics.deltas().stream(), users.stream()).toList();
    List<ChangeRisk> risks =
        new ArrayList<>(
            DeltaRisks.of(
                Stream.concat(inKafka.stream(), options.deltas().stream()).toList(),
                RiskContext.of(deployed, next).withDynamicDefaults(topics.dynamicDefaults())));
    risks.addAll(objects.risks());
    Map<String, ChangeItem> ofTopics =
        KafkaChanges.ofTopics(topics.deltas(), topics.selection().topics());
    List<ChangeItem> ofUsers = new ArrayList<>(KafkaChanges.ofUsers(users));
    Statement why = ChangeReason.INTERRUPTED_UPDATE.of();
    interrupted
        .topicsIn(next)
        .forEach(
            topic ->
                ofTopics.putIfAbsent(
                    topic.name(),
                    ChangeItem.of(Action.PATCH, ChangeSubject.topic(topic.name()), why)));
    interrupted
        .users()
        .forEach(
            user ->
                ofUsers.add(
                    ChangeItem.of(
                        Action.PATCH, new ChangeSubject.Named("User", "User " + user), why)));
    return new ChangeSet(
        Stream.of(
                new ChangeStep(Step.Kind.OBJECTS, "", objects.changes()),
                new ChangeStep(Step.Kind.SETTINGS, "topics", List.copyOf(ofTopics.values())),
                new ChangeStep(Step.Kind.SECURITY, "", ofUsers))
            .filter(step -> !step.changes().isEmpty())
            .toList(),
        options.changesWith(topics.deltas()),
        inKafka,
        Set.of(),
        risks,
        List.of(),
        "",
        next.warnings());
  }

  /** Waits for the moves of replicas that an interrupted update has begun. */
  void awaitMoves(Set<String> names, Duration limit) {
    if (!names.isEmpty() && admin instanceof ExtendedAdmin own) {
      own.awaitMoves(names, limit);
    }
  }

  /**
   * Changes the topics. Replicas are added before the settings change, and removed afterwards, so
   * that a partition never has fewer than its minimum.
   */
  void applyTopics(Duration limit) {
    Set<String> growing =
        names(change -> change.path().equals(Subject.Topic.REPLICAS) && rises(change));
    Set<String> shrinking = moved();
    shrinking.removeAll(growing);
    ensure(
        plans(growing).stream()
            .map(
                topic ->
                    new TopicPlan(
                        topic.name(),
                        topic.partitions(),
                        topic.replicas(),
                        topic.replicasAsked(),
                        Map.of()))
            .toList(),
        limit);
    // One request has all settings of a topic, since a new cleanup policy may replace a retention.
    Map<String, Map<String, Optional<String>>> settings = new TreeMap<>();
    for (TopicPlan topic :
        plans(
            names(
                change ->
                    change.after().isEmpty() || shrinking.contains(change.subject().name())))) {
      topic
          .settings()
          .forEach(
              (name, value) ->
                  settings
                      .computeIfAbsent(topic.name(), first -> new TreeMap<>())
                      .put(name, Optional.of(value)));
    }
    topics.deltas().stream()
        .filter(change -> change.after().isEmpty())
        .forEach(
            change ->
                settings
                    .computeIfAbsent(change.subject().name(), first -> new TreeMap<>())
                    .put(change.path(), Optional.empty()));
    admin.configureTopics(settings);
    ensure(plans(names(change -> true)), limit);
  }

  private List<TopicPlan> plans(Set<String> names) {
    return topics.selection().topics().stream()
        .filter(topic -> names.contains(topic.name()))
        .toList();
  }

  private void ensure(List<TopicPlan> plans, Duration limit) {
    if (!plans.isEmpty()) {
      admin.ensureTopics(plans, limit);
    }
  }

  /** Sets the ACLs, passwords and quotas. Brokers that are down apply them when they return. */
  void applyUsers(UserUpdate all, Duration limit) {
    if (admin.whyNotComplete(next.brokers().size()).isEmpty()) {
      admin.ensureUsers(admission.restrict(all), limit);
    } else {
      admin.ensurePermissions(admission.restrict(all));
    }
  }
}
