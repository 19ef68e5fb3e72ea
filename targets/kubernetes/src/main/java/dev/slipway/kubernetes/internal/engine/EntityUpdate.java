package dev.slipway.kubernetes.internal.engine;

import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.SettingValues;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.time.Timeout;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.TopicPlan;
import dev.slipway.core.probe.ClusterAdmin;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.core.problem.ProvisioningException;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.internal.access.KubernetesAccess;
import dev.slipway.kubernetes.internal.change.ChangeItem;
import dev.slipway.kubernetes.internal.change.ChangeRisk;
import dev.slipway.kubernetes.internal.change.ChangeSet;
import dev.slipway.kubernetes.internal.change.ChangeStep;
import dev.slipway.kubernetes.internal.change.KafkaChanges;
import dev.slipway.kubernetes.internal.detail.ChangeReason;
import dev.slipway.kubernetes.internal.detail.ChangeSubject;
import dev.slipway.kubernetes.internal.detail.Statement;
import dev.slipway.kubernetes.internal.observe.StoredState;
import dev.slipway.kubernetes.internal.planning.DesiredState;
import dev.slipway.kubernetes.internal.preflight.ForeignWorkloads;
import dev.slipway.kubernetes.internal.review.DeltaRisks;
import dev.slipway.kubernetes.internal.review.SpecChanges;
import dev.slipway.kubernetes.internal.risk.RiskContext;
import dev.slipway.kubernetes.internal.session.ClusterLease;
import dev.slipway.kubernetes.internal.session.ClusterRef;
import dev.slipway.kubernetes.internal.session.DeploymentAnnotations;
import dev.slipway.kubernetes.internal.session.DeploymentAnnotations.AnnotationKey;
import dev.slipway.kubernetes.internal.session.Failures;
import dev.slipway.kubernetes.internal.session.LastFailure;
import dev.slipway.kubernetes.internal.session.NameList;
import dev.slipway.kubernetes.internal.setting.TopicSettings;
import dev.slipway.kubernetes.internal.step.DeployContext;
import dev.slipway.kubernetes.internal.step.SecurityUpdater;
import dev.slipway.kubernetes.internal.step.TopicValidation;
import io.fabric8.kubernetes.api.model.ConfigMap;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * An update that changes only topics and users. It compares no other topic and no workload, and
 * waits for no pod.
 *
 * <p>Kafka validates the change. Then one request stores the specification together with the names
 * of the changed topics and users. They are removed when Kafka has the change, so the next update
 * completes an interrupted one.
 */
final class EntityUpdate {
  /** The time for the topics of an interrupted update, for which this caller waits too. */
  private static final Timeout FORMER_TOPICS = Timeout.adaptive(Duration.ofSeconds(10));

  /** The number of names that fit into an annotation. */
  private static final int MAX_NAMES = 200;

  private final DeployContext context;
  private final ClusterRef cluster;
  private final StoredState stored;
  private final ClusterLease lease;
  private final KubernetesAccess access;
  private final ClusterAdmin admin;
  private final ClusterPlan deployed;
  private final DeploymentAnnotations annotations;

  private EntityUpdate(
      DeployContext context,
      StoredState stored,
      ClusterLease lease,
      KubernetesAccess access,
      ClusterAdmin admin) {
    this.context = context;
    this.cluster = context.target().cluster();
    this.stored = stored;
    this.lease = lease;
    this.access = access;
    this.admin = admin;
    this.deployed = access.plan();
    this.annotations = new DeploymentAnnotations(context.target(), cluster);
  }

  /**
   * Makes the changes if they pass a check. Returns false, without a change, if they need a
   * deployment.
   */
  static boolean tryRun(
      DeployContext context,
      StoredState stored,
      ClusterLease lease,
      Consumer<ChangeSet> check,
      Set<Risk.Kind> accepted) {
    Optional<Entities> changed = Entities.between(stored.spec(), context.planner().spec());
    int count = changed.map(own -> own.words().size()).orElse(0);
    if (changed.isEmpty()
        || stored.spec().migration().isPresent()
        || (count == 0 && DeploymentMarker.hasUnfinishedUpdate(stored.object()))
        || count + Entities.of(AnnotationKey.PENDING.of(stored.object())).words().size()
            > MAX_NAMES) {
      return false;
    }
    // The client connects while the change is planned.
    try (KubernetesAccess access = new KubernetesAccess(context.target(), stored.plan());
        ClusterAdmin admin = access.admin()) {
      return new EntityUpdate(context, stored, lease, access, admin)
          .run(changed.get(), check, accepted);
    }
  }

  private static boolean hasUnfinishedDeployment(StoredState stored) {
    return !AnnotationKey.UNFINISHED.of(stored.object()).isEmpty();
  }

  private boolean run(Entities own, Consumer<ChangeSet> check, Set<Risk.Kind> accepted) {
    ForeignWorkloads.requireNoTakeover(context.client(), stored.spec(), Optional.empty());
    DesiredState stage = context.planner().next();
    ClusterPlan plan = stage.plan();
    if (!stage.isLast()
        || !plan.spec().equals(context.planner().spec())
        || !nodes(plan).equals(nodes(deployed))) {
      return false;
    }
    TopicSettings.Comparison compared =
        context
            .target()
            .annotationCache()
            .with(
                Optional.of(stored.object()),
                () ->
                    TopicSettings.compare(
                        stored.spec(), plan, own.topicsIn(plan), admin, annotations));
    List<Delta> topics = compared.deltas();
    if (topics.stream().anyMatch(this::requiresDeployment)) {
      requireAllBrokers();
      return false;
    }
    access.updatePlan(plan);
    TopicValidation.requireNone(
        plan.name(), TopicValidation.validate(own.topicsIn(plan), topics, admin));
    PendingUpdate former = PendingUpdate.of(AnnotationKey.PENDING.of(stored.object())).without(own);
    List<Delta> users =
        own.users().isEmpty() && former.entities().users().isEmpty()
            ? List.of()
            : security().checkUsers(own.users(), access, admin);
    EntityObjects objects = new EntityObjects(context, stage.rendered(), stored.object());
    ChangeSet changes = describe(own, objects.check(own.users()), compared, users);
    check.accept(changes);

    // The risks that a caller accepts for its own changes aren't accepted for those of others.
    context
        .target()
        .admission()
        .accept(
            new ApprovedChanges(changes, accepted, ApprovedChanges.Context.of(plan))
                .or(former.acceptance(own.words().isEmpty() ? accepted : Set.of())));
    Set<String> pending = PendingUpdate.of(own, changes).words();
    pending.addAll(former.words());
    ConfigMap state =
        RetryLoop.of(
            context.tracker(),
            () -> {
              TopicSettings.recordRemovedSettings(own.extract(stored.spec()), plan, annotations);
              return objects.store(pending);
            });
    return context
        .target()
        .annotationCache()
        .with(
            Optional.of(state),
            () -> {
              complete(own, former, objects);
              return true;
            });
  }

  /** Returns the parts of a plan from which workloads and policies are rendered. */
  private static List<Object> nodes(ClusterPlan plan) {
    return List.of(
        plan.brokers(),
        plan.quorum(),
        plan.listeners(),
        plan.entrances(),
        plan.traffic(),
        plan.mesh(),
        plan.monitoring());
  }

  /** Checks whether a change moves replicas, or depends on the state of all brokers. */
  private boolean requiresDeployment(Delta change) {
    return switch (change.path()) {
      case Subject.Topic.REPLICAS -> true;
      case "min.insync.replicas" ->
          SettingValues.limit(change.after(), Long.MAX_VALUE)
              > SettingValues.limit(change.before(), 0);
      // The default of the brokers may be changing.
      default -> change.after().isEmpty() && hasUnfinishedDeployment(stored);
    };
  }

  /** Refuses a change that would wait for a broker, since all other callers would wait too. */
  private void requireAllBrokers() {
    Optional<String> reason = admin.whyNotComplete(deployed.brokers().size());
    if (reason.isPresent()) {
      throw new NotReadyException(
          FailureCode.NODES_NOT_READY,
          cluster.prefix()
              + "this change of a topic needs all brokers, but "
              + reason.get()
              + "; nothing was changed\n  fix: repeat the call when all brokers are ready",
          List.of());
    }
  }

  private ChangeSet describe(
      Entities own,
      EntityObjects.Checked objects,
      TopicSettings.Comparison compared,
      List<Delta> users) {
    List<Delta> topics = compared.deltas();
    SpecChanges options =
        new SpecChanges(
            own.extract(stored.spec()),
            own.extract(access.plan().spec()),
            context.target().providers().json());
    List<Delta> inKafka = Stream.concat(topics.stream(), users.stream()).toList();
    List<ChangeRisk> risks =
        new ArrayList<>(
            DeltaRisks.of(
                Stream.concat(inKafka.stream(), options.deltas().stream()).toList(),
                RiskContext.of(deployed, access.plan())
                    .withDynamicDefaults(compared.dynamicDefaults())));
    risks.addAll(objects.risks());
    List<ChangeItem> ofTopics =
        new ArrayList<>(KafkaChanges.ofTopics(topics, own.topicsIn(access.plan())).values());
    List<ChangeItem> ofUsers = new ArrayList<>(KafkaChanges.ofUsers(users));
    if (own.words().isEmpty()) {
      Entities pending = Entities.of(AnnotationKey.PENDING.of(stored.object()));
      Statement why = ChangeReason.INTERRUPTED_UPDATE.of();
      pending
          .topicsIn(access.plan())
          .forEach(
              topic ->
                  ofTopics.add(
                      ChangeItem.of(Action.PATCH, ChangeSubject.topic(topic.name()), why)));
      pending
          .users()
          .forEach(
              user ->
                  ofUsers.add(
                      ChangeItem.of(
                          Action.PATCH, new ChangeSubject.Named("User", "User " + user), why)));
    }
    return new ChangeSet(
        Stream.of(
                new ChangeStep(Step.Kind.OBJECTS, "", objects.changes()),
                new ChangeStep(Step.Kind.SETTINGS, "topics", ofTopics),
                new ChangeStep(Step.Kind.SECURITY, "", ofUsers))
            .filter(step -> !step.changes().isEmpty())
            .toList(),
        options.changesWith(topics),
        inKafka,
        Set.of(),
        risks,
        List.of(),
        "",
        access.plan().warnings());
  }

  /**
   * Applies the own changes, then those of interrupted updates, whose failure isn't this caller's.
   */
  private void complete(Entities own, PendingUpdate interrupted, EntityObjects objects) {
    Set<String> former = interrupted.words();
    apply(own, false, objects, context.tracker().left());
    if (!former.isEmpty()) {
      context
          .tracker()
          .report(
              "update",
              "completing an interrupted update of "
                  + NameList.of(interrupted.entities().words()).replace(':', ' '));
    }
    try {

      apply(
          interrupted.entities(),
          true,
          objects,
          former.isEmpty() ? Duration.ZERO : FORMER_TOPICS.atPresentLoad());
      former.clear();
    } catch (ProvisioningException e) {
      if (own.words().isEmpty()) {
        throw e;
      }
      context.tracker().warn("update", "an earlier update can't be completed: " + e.getMessage());
    }
    RetryLoop.of(
        context.tracker(),
        () -> {
          if (former.isEmpty() && !hasUnfinishedDeployment(stored)) {
            annotations.write(AnnotationKey.FAILURE, Set.of());
          }
          annotations.write(AnnotationKey.PENDING, former);
          return true;
        });
  }

  private void apply(
      Entities entities, boolean isInterrupted, EntityObjects objects, Duration limit) {
    try {
      // Topics come first, since their users could create them with the defaults of the brokers.
      RetryLoop.of(
          context.tracker(),
          () -> {
            applyTopics(entities, isInterrupted, limit);
            applyUsers(entities, objects);
            return true;
          });
    } catch (RuntimeException e) {
      RuntimeException failure =
          e instanceof IllegalStateException ofKafka ? Failures.ofKafka(cluster, ofKafka) : e;
      LastFailure.store(context.target(), cluster, lease, failure);
      throw failure;
    }
  }

  private void applyTopics(Entities entities, boolean isInterrupted, Duration limit) {
    List<TopicPlan> topics = entities.topicsIn(access.plan());
    if (topics.isEmpty()) {
      return;
    }
    context.tracker().beginStep(Step.Kind.SETTINGS);
    if (isInterrupted) {
      // A change is admitted by the values that it replaces, which this call hasn't read yet.
      TopicSettings.compare(stored.spec(), access.plan(), topics, admin, annotations);
    }
    if (!hasUnfinishedDeployment(stored)) {
      TopicSettings.deleteLeftOut(access.plan(), topics, admin, annotations);
    }
    admin.ensureTopics(topics, limit);
    topics.forEach(
        topic -> context.tracker().report("topics", "topic " + topic.name() + " is up to date"));
  }

  private void applyUsers(Entities entities, EntityObjects objects) {
    if (entities.users().isEmpty()) {
      return;
    }
    context.tracker().beginStep(Step.Kind.SECURITY);
    objects.applySecrets(entities.users());
    security().updateUsers(entities.users(), access, admin);
    objects.deleteSecrets(entities.users());
    entities
        .users()
        .forEach(user -> context.tracker().report("security", "user " + user + " is up to date"));
  }

  private SecurityUpdater security() {
    return SecurityUpdater.of(context.target(), access.plan(), context.tracker()).orElseThrow();
  }
}
