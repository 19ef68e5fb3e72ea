package dev.slipway.kubernetes.internal.engine;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.KafkaRequestException;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.internal.call.Locked;
import dev.slipway.kubernetes.internal.call.access.KubernetesAccess;
import dev.slipway.kubernetes.internal.call.changeset.ChangeSet;
import dev.slipway.kubernetes.internal.call.consent.RequestedChanges;
import dev.slipway.kubernetes.internal.call.session.Failures;
import dev.slipway.kubernetes.internal.call.session.NameList;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.call.session.SkippedEntities;
import dev.slipway.kubernetes.internal.call.session.StateStore;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.call.state.ClusterState;
import dev.slipway.kubernetes.internal.call.state.Entities;
import dev.slipway.kubernetes.internal.call.state.PendingUpdate;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.call.write.HandChanges;
import dev.slipway.kubernetes.internal.call.write.Request;
import dev.slipway.kubernetes.internal.call.write.UpdateScope;
import dev.slipway.kubernetes.internal.step.DeployContext;
import dev.slipway.kubernetes.internal.step.RemovedUsers;
import dev.slipway.kubernetes.internal.step.SecurityUpdater;
import dev.slipway.kubernetes.internal.step.preflight.ForeignObjectReader;
import dev.slipway.kubernetes.internal.step.replica.BrokerVolumes;
import dev.slipway.kubernetes.internal.step.replica.ReplicationThrottle;
import dev.slipway.kubernetes.internal.step.replica.Transfer;
import dev.slipway.kubernetes.internal.step.setting.TopicSettings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An update that changes only topics and users. It compares no other topic, user or object, and
 * waits for no pod.
 *
 * <p>Kafka validates the change. Then one request stores the specification together with the names
 * of the changed topics and users. They are removed when Kafka has the change, so the repeated call
 * completes an interrupted one.
 */
final class EntityUpdate {

  private final DeployContext context;
  private final TargetContext target;
  private final ClusterState state;
  private final ClusterSpec stored;
  private final Locked locked;
  private final Turn turn;
  private final UpdateRequest request;

  private final PendingUpdate former;

  /** The topics and users of interrupted updates that this one completes. */
  private final Entities continued;

  EntityUpdate(
      DeployContext context,
      Locked locked,
      ClusterSpec stored,
      Turn turn,
      UpdateRequest request,
      Entities continued) {
    this.context = context;
    this.target = context.target();
    this.stored = stored;
    this.locked = locked;
    this.state = locked.state().orElseThrow();
    this.turn = turn;
    this.request = request;

    this.former = state.read(StateField.PENDING);
    this.continued = continued.without(request.changed());
  }

  /** Makes the changes. The result is empty, and nothing is changed, if brokers have to restart. */
  Optional<ChangeSet> run(Supplier<ClusterPlan> storedPlan) {
    requireNoMigration();
    new ForeignObjectReader(context.client()).requireNoTakeover(stored, Optional.empty());
    ClusterPlan deployed = storedPlan.get();
    // The client connects while the change is planned.
    try (KubernetesAccess access = new KubernetesAccess(target, deployed);
        ClusterAdmin admin = access.admin()) {

      admin.connect();
      // The stored specification may be a stage of an unfinished deployment, which it stays.
      ClusterSpec next =
          request.current().equals(stored)
              ? request.next()
              : request.changed().copy(request.next(), stored);
      return EntityPlanner.plan(deployed, next, KubernetesFacts.builder().deployed(stored).build())
          .map(plan -> {
            access.updatePlan(plan);
            return run(deployed, access, admin);
          });
    }
  }

  private void requireNoMigration() {
    String prefix = target.cluster().prefix();
    if (stored.migration().isPresent()) {
      throw new NotReadyException(
          FailureCode.MIGRATION_INCOMPLETE,
          prefix
              + "topics and users can't change during a migration to KRaft; nothing was changed\n  fix: repeat the call when the migration is finalized or rolled back",
          List.of());
    }
    if (!request.changed().with(continued).users().isEmpty()
        && stored.security().filter(security -> security.migrationStage() == 0).isEmpty()) {
      throw new NotReadyException(
          FailureCode.CONCURRENT_CHANGE,
          prefix
              + "users can't change during a change between plaintext and TLS; nothing was changed\n  fix: repeat the call when that change is complete",
          List.of());
    }
  }

  private ChangeSet run(ClusterPlan deployed, KubernetesAccess access, ClusterAdmin admin) {
    ClusterPlan plan = access.plan();
    Entities own =
        request
            .changed()
            .with(
                request.changed().users().isEmpty()
                    ? Entities.NONE
                    : Entities.usersBetween(deployed, plan));
    Entities all = own.with(continued);

    UpdateScope scope =
        new UpdateScope(
            Optional.of(all.topics()),
            Optional.of(
                UpdateScope.Users.of(
                    all.users(),
                    List.of(deployed, plan),
                    continued.users().isEmpty()
                        ? Set.of()
                        : RolloutScopes.unnamedPrincipals(state, deployed))),
            Optional.of(EntityObjects.names(plan, state.object(), all.users())));
    ManualChanges.warnOfUnknownNames(target, context.tracker(), () -> plan, user -> false);
    HandChanges byHand =
        ManualChanges.ofEntities(
            deployed,
            plan,
            state,
            request.undone(),
            ManualChanges.listener(target, context.tracker()));
    Request limited = locked.request().limitedTo(scope).with(byHand);
    TargetContext comparing = target.comparing(limited);
    RequestedChanges requested =
        RequestedChanges.of(Optional.of(deployed), plan, state, byHand.named(), true);
    Optional<SecurityUpdater> security = SecurityUpdater.of(comparing, plan, context.tracker());
    EntityChanges inKafka =
        new EntityChanges(
            deployed,
            plan,
            comparing.admission(),
            requested,
            admin,
            state,
            () -> security.orElseThrow().previewUsers(access),
            () -> security.orElseThrow().storedPasswords());
    if (hasUnfinishedDeployment()) {
      inKafka.requirePlannedDefaults();
    }
    EntityObjects objects = new EntityObjects(context.with(comparing), plan, state);
    ChangeSet changes =
        inKafka.describe(
            target.providers().json(),
            objects.check(all.users()),
            continued,
            state.read(StateField.REMOVED_CERTIFICATES));
    requireSpace(admin, plan, inKafka, own);
    turn.endComparison();
    Approvals.requireAccepted(request, changes, former);
    target.skipped().addAll(inKafka.skipped(), context.tracker());
    PendingUpdate others = former.without(all);
    target.skipped().addAll(SkippedEntities.of(others), context.tracker());
    target.skipped().addAll(SkippedEntities.ofNodes(state), context.tracker());
    if (!continued.isEmpty()) {
      context
          .tracker()
          .report(
              "update",
              "completing an interrupted update of "
                  + NameList.of(
                      Stream.concat(
                              continued.topics().stream().map("topic "::concat),
                              continued.users().stream().map("user "::concat))
                          .toList()));
    }
    TargetContext writing = locked.target(inKafka.accepting(limited, changes, request.accepted()));
    Writes writes =
        new Writes(
            writing,
            inKafka,
            objects.in(context.with(writing)),
            access,
            writing.admission().admin(admin));
    if (!own.users().isEmpty()) {
      retry(() -> RemovedUsers.record(writing, deployed, plan));
    }
    retry(() -> store(writes, own, changes, requested));
    apply(writes, all);
    retry(() -> {
      forgetRecords(writing.state(), all, others);
      writes.objects.setPending(others);
    });
    return changes.withWarnings(target.skipped().after(changes.warnings()));
  }

  /** Leaves out the topics of interrupted updates, whose refusal would block all others. */
  private void requireSpace(
      ClusterAdmin admin, ClusterPlan plan, EntityChanges inKafka, Entities own) {
    Map<String, Integer> replicas = new HashMap<>(inKafka.moreReplicas());
    replicas.keySet().retainAll(own.topics());
    if (!replicas.isEmpty()) {
      Transfer transfer =
          BrokerVolumes.read(context.client(), plan).transfer(admin, plan, replicas);
      transfer.requireSpace(plan.name(), "the added replicas");
      transfer.unchecked().ifPresent(text -> context.tracker().warn("replicas", text));
    }
  }

  /** The parts of an update that may write, since its changes are accepted. */
  private record Writes(
      TargetContext target,
      EntityChanges inKafka,
      EntityObjects objects,
      KubernetesAccess access,
      ClusterAdmin admin) {}

  private void retry(Runnable work) {
    RetryLoop.of(
        context.tracker(),
        () -> {
          work.run();
          return true;
        });
  }

  private boolean hasUnfinishedDeployment() {
    return state.read(StateField.UNFINISHED).isPresent();
  }

  /** Stores the specification with the pending names. */
  private void store(Writes writes, Entities own, ChangeSet changes, RequestedChanges requested) {
    StateStore store = writes.target.state();
    TopicSettings.recordRemovedSettings(own.extract(stored), writes.access.plan(), store);
    store.add(
        StateField.REQUESTED, writes.target.admission().handChanges().requested().removedDenials());
    writes.objects.store(pending(own, changes, requested), pending(own, ChangeSet.NONE, requested));
  }

  private PendingUpdate pending(Entities own, ChangeSet accepted, RequestedChanges requested) {
    Set<Delta> withRisks =
        accepted.risks().stream()
            .flatMap(risk -> risk.deltas().stream())
            .collect(Collectors.toSet());
    return former.with(
        PendingUpdate.of(
            own,
            request.identifiers(),
            accepted.inKafka(),
            withRisks,
            requested.digestsOfUpdate(accepted.risks())));
  }

  private void apply(Writes writes, Entities all) {
    try {
      // Topics come first, since their users could create them with the defaults of the brokers.
      retry(() -> {
        applyTopics(writes, all);
        applyUsers(writes, all.users());
      });
    } catch (RuntimeException e) {
      RuntimeException failure =
          e instanceof KafkaRequestException ofKafka
              ? Failures.ofKafka(target.cluster(), ofKafka)
              : e;
      locked.recordFailure(failure);
      throw failure;
    }
  }

  private void applyTopics(Writes writes, Entities all) {
    EntityChanges inKafka = writes.inKafka;
    ProgressTracker tracker = context.tracker();
    tracker.beginStep(Step.Kind.SETTINGS);
    ReplicationThrottle.of(writes.target)
        .keepOnly(
            writes.admin,
            all.topics(),
            inKafka.moved(),
            () -> {
              inKafka.awaitMoves(former.entities().among(all).topics(), tracker.limit());
              inKafka.applyTopics(writes.admin, tracker.limit());
            });
    if (!inKafka.moved().isEmpty()) {
      tracker.beginAnew();
    }
    all.topicsIn(writes.access.plan())
        .forEach(topic ->
            tracker.report(
                "topics", "topic " + topic.name() + " " + inKafka.outcome(topic.name())));
  }

  private void applyUsers(Writes writes, Set<String> users) {
    if (users.isEmpty()) {
      return;
    }
    context.tracker().beginStep(Step.Kind.SECURITY);
    writes.objects.applySecrets(users);
    SecurityUpdater.of(writes.target, writes.access.plan(), context.tracker())
        .orElseThrow()
        .updateUsers(
            users,
            writes.access,
            issued -> writes.inKafka.applyUsers(writes.admin, issued, context.tracker().left()));
    writes.objects.deleteSecrets(users);
    users.forEach(user -> context.tracker().report("security", "user " + user + " is applied"));
  }

  private void forgetRecords(StateStore annotations, Entities all, PendingUpdate others) {
    TopicSettings.forgetRemovedSettings(all.topics(), annotations);
    if (others.entities().isEmpty() && !hasUnfinishedDeployment()) {
      annotations.write(StateField.FAILURE, Optional.empty());
      annotations.write(StateField.REQUESTED, Set.of());
    }
  }
}
