package dev.slipway.kubernetes.internal.engine;

import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.admin.UserUpdate;
import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.SettingValues;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.change.TopicDefaults;
import dev.slipway.core.internal.finding.Findings;
import dev.slipway.core.internal.text.Secrets;
import dev.slipway.core.internal.user.RemovedCertificate;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.core.problem.Problem;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.internal.call.changeset.ChangeItem;
import dev.slipway.kubernetes.internal.call.changeset.ChangeRisk;
import dev.slipway.kubernetes.internal.call.changeset.ChangeSet;
import dev.slipway.kubernetes.internal.call.changeset.ChangeStep;
import dev.slipway.kubernetes.internal.call.changeset.KafkaChanges;
import dev.slipway.kubernetes.internal.call.consent.RequestedChanges;
import dev.slipway.kubernetes.internal.call.session.ClusterRef;
import dev.slipway.kubernetes.internal.call.state.Entities;
import dev.slipway.kubernetes.internal.call.state.StateValues;
import dev.slipway.kubernetes.internal.call.write.Acceptance;
import dev.slipway.kubernetes.internal.call.write.Request;
import dev.slipway.kubernetes.internal.call.write.UpdateScope;
import dev.slipway.kubernetes.internal.call.write.WriteAdmission;
import dev.slipway.kubernetes.internal.change.detail.ChangeReason;
import dev.slipway.kubernetes.internal.change.detail.ChangeSubject;
import dev.slipway.kubernetes.internal.change.detail.Statement;
import dev.slipway.kubernetes.internal.change.risk.RiskContext;
import dev.slipway.kubernetes.internal.engine.review.DeltaRisks;
import dev.slipway.kubernetes.internal.engine.review.ReusedNames;
import dev.slipway.kubernetes.internal.engine.review.SpecChanges;
import dev.slipway.kubernetes.internal.step.TopicValidation;
import dev.slipway.kubernetes.internal.step.setting.TopicComparison;
import io.fabric8.kubernetes.api.model.Secret;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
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
  private final RequestedChanges requested;
  private final ClusterAdmin admin;
  private final TopicComparison topics;
  private final List<Delta> users;

  /** The users whose Secrets have got another password than their clients have. */
  private final Set<String> rotated = new HashSet<>();

  /**
   * Compares the topics and users, and throws if Kafka would refuse a change. Nothing is changed.
   *
   * @param admission has the scope of the update, and its decisions about changes by hand
   * @param notes what earlier calls have recorded
   * @param preview returns the users of the next plan with their credentials
   * @param passwords returns the passwords that clients have so far, by user
   */
  EntityChanges(
      ClusterPlan deployed,
      ClusterPlan next,
      WriteAdmission admission,
      RequestedChanges requested,
      ClusterAdmin admin,
      StateValues notes,
      Supplier<UserUpdate> preview,
      Supplier<Map<String, String>> passwords) {
    UpdateScope scope = admission.updateScope();
    this.deployed = deployed;
    this.next = next;
    this.entities = new Entities(scope.topics().orElseThrow(), scope.users().orElseThrow().names());
    this.admission = admission;
    this.requested = requested;
    this.admin = admin;
    this.topics =
        TopicComparison.of(
            Optional.of(deployed.spec()),
            next,
            entities.topicsIn(next),
            admin,
            admission,
            notes,
            () -> RiskContext.UNKNOWN);
    if (topics.deltas().stream().anyMatch(EntityChanges::dependsOnAllBrokers)) {
      requireAllBrokers();
    }
    TopicValidation.requireNone(next.name(), TopicValidation.validate(topics.requests(), admin));
    this.users =
        entities.users().isEmpty() ? List.of() : userChanges(preview.get(), passwords.get());
  }

  /** Adds the passwords that are replaced. A login only tries those that clients have so far. */
  private List<Delta> userChanges(UserUpdate planned, Map<String, String> passwords) {
    Set<Delta> changes = new LinkedHashSet<>(admin.userChanges(admission.restrict(planned), true));
    Set<Subject> listed = changes.stream().map(Delta::subject).collect(Collectors.toSet());
    for (String user : entities.users()) {
      Subject password = new Subject.Password("User:" + user);
      if (passwords.containsKey(user)
          && planned.password(user).filter(next -> !next.equals(passwords.get(user))).isPresent()) {
        rotated.add(user);
        if (!listed.contains(password)) {
          changes.add(Delta.of(password, "password", Secrets.MASK, Secrets.MASK));
        }
      }
    }
    return List.copyOf(changes);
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
        admin.settings(defaults.names(), admin.racks().keySet()).values()) {
      Map<String, String> used = new HashMap<>();
      broker.forEach((name, setting) -> used.put(name, setting.value()));
      deleted.stream()
          .filter(change ->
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

  /** Returns the higher numbers of replicas, by topic. */
  Map<String, Integer> moreReplicas() {
    return topics.requests().moreReplicas();
  }

  /** Returns the topics whose replicas move. */
  Set<String> moved() {
    return topics.requests().moved();
  }

  /**
   * Returns the changes with their risks.
   *
   * @param objects the changes of Kubernetes objects
   * @param interrupted the topics and users that are listed even if Kafka has their changes
   * @param removed the certificates of removed users
   */
  ChangeSet describe(
      SpecJson json,
      EntityObjects.Checked objects,
      Entities interrupted,
      Set<RemovedCertificate> removed) {
    SpecChanges options =
        new SpecChanges(entities.extract(deployed.spec()), entities.extract(next.spec()), json);
    List<Delta> inKafka = Stream.concat(topics.deltas().stream(), users.stream()).toList();
    List<ChangeRisk> risks =
        new ArrayList<>(
            DeltaRisks.of(
                Stream.concat(inKafka.stream(), options.deltas().stream()).toList(),
                RiskContext.of(deployed, next).withDynamicDefaults(topics.dynamicDefaults())));
    risks.addAll(requested.ofRestoredAcls(users));
    risks.addAll(ReusedNames.of(deployed, next, removed, Instant.now()));
    risks.addAll(objects.risks());
    Map<String, ChangeItem> ofTopics =
        KafkaChanges.ofTopics(topics.deltas(), topics.selection().topics());
    List<ChangeItem> ofUsers = new ArrayList<>(KafkaChanges.ofUsers(users));
    Statement why = ChangeReason.INTERRUPTED_UPDATE.of();
    interrupted
        .topicsIn(next)
        .forEach(topic ->
            ofTopics.putIfAbsent(
                topic.name(), ChangeItem.of(Action.PATCH, ChangeSubject.topic(topic.name()), why)));
    interrupted
        .users()
        .forEach(user ->
            ofUsers.add(
                ChangeItem.of(Action.PATCH, new ChangeSubject.Named("User", "User " + user), why)));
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
        next.warnings(),
        new ChangeSet.Consent(
            requested.unrequested(risks, () -> rotated), List.of(), Optional.empty()));
  }

  /** Waits for the moves of replicas that an interrupted update has begun. */
  void awaitMoves(Set<String> names, Duration limit) {
    if (!names.isEmpty()) {
      admin.awaitMoves(names, limit);
    }
  }

  /**
   * Returns the request that may make the described changes, whose risks the caller has accepted.
   */
  Request accepting(Request comparing, ChangeSet changes, Set<Risk.Kind> acceptedRisks) {
    return comparing
        .with(admission.handChanges().withFinishedAcls(requested::hasCreated))
        .accepting(
            new ApprovedChanges(
                    changes, acceptedRisks, requested::has, ApprovedChanges.Context.of(next))
                .or(Acceptance.deleting(Secret.class::isInstance)));
  }

  void applyTopics(ClusterAdmin writing, Duration limit) {
    topics.apply(writing, limit);
  }

  /** Sets the ACLs, passwords and quotas. Brokers that are down apply them when they return. */
  void applyUsers(ClusterAdmin writing, UserUpdate all, Duration limit) {
    if (admin.whyNotComplete(next.brokers().size()).isEmpty()) {
      writing.ensureUsers(admission.restrict(all), limit);
    } else {
      writing.ensurePermissions(admission.restrict(all));
    }
  }
}
