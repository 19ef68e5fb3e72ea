package dev.slipway.kubernetes.internal.engine;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.time.Stopwatch;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.planning.Planner;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.internal.call.Call;
import dev.slipway.kubernetes.internal.call.Locked;
import dev.slipway.kubernetes.internal.call.access.KubernetesAccess;
import dev.slipway.kubernetes.internal.call.changeset.ChangeSet;
import dev.slipway.kubernetes.internal.call.observe.StateReader;
import dev.slipway.kubernetes.internal.call.session.ClusterCall;
import dev.slipway.kubernetes.internal.call.session.HeldUpgrade;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.call.session.RequestExecutor;
import dev.slipway.kubernetes.internal.call.session.SkippedEntities;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.call.state.ClusterState;
import dev.slipway.kubernetes.internal.call.state.Entities;
import dev.slipway.kubernetes.internal.call.state.PendingUpdate;
import dev.slipway.kubernetes.internal.call.state.RolloutScope;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.call.state.Unfinished;
import dev.slipway.kubernetes.internal.call.write.UpdateScope;
import dev.slipway.kubernetes.internal.step.DeployContext;
import dev.slipway.kubernetes.internal.step.planning.LastStage;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Applies a function to the stored specification, and deploys the result. It holds the Lease from
 * the reading to the end, so that no change of another caller is lost.
 */
public final class ClusterUpdate {
  private final Call call;
  private final Locked locked;
  private final TargetContext target;
  private final ClusterState state;
  private final StateReader reader;
  private final ClusterSpec stored;
  private final PendingUpdate pending;
  private final Turn turn;

  /** The specification that was requested last. */
  private final ClusterSpec current;

  private ClusterUpdate(Call call, Locked locked) {
    this.call = call;
    this.locked = locked;
    this.target = locked.target().comparing(locked.request());
    this.state = locked.state().orElseThrow(target.cluster()::notFound);
    this.reader = new StateReader(target);
    this.stored = reader.spec(state);
    this.pending = state.read(StateField.PENDING);
    this.turn = new Turn(Stopwatch.start(), target.options().limit().duration());
    this.current = LastStage.of(state, stored);
  }

  /** Runs an update, and returns its changes. */
  public static ChangeSet update(
      ClusterCall call,
      Optional<UpdateKey> key,
      UnaryOperator<ClusterSpec> change,
      Set<Risk.Kind> accepted) {
    UpdateRequest.Origin origin = new UpdateRequest.Origin(key, change);
    // A repeated change would stop for its own caller in the queue of the Lease.
    call.awaitUpdates(earlier ->
        earlier instanceof UpdateRequest other
            && other.isUnchanged()
            && origin.mayBe(other.origin()));
    return runUnderLease(
        call.reportedAs("Update").target(),
        update -> {
          UpdateRequest request =
              UpdateRequest.of(
                  update.current, origin, accepted, update.target.options().transition().undone());
          // An earlier result is outdated if the request has work left.
          ChangeSet changes =
              call.update(
                  request,
                  update.isComplete(request),
                  () -> update.run(request).withKept(update.target.skipped().kept()));
          return changes.withWarnings(HeldUpgrade.after(changes.warnings(), call.target()));
        });
  }

  /** Removes topics from the specification, and then deletes them in Kafka. */
  public static Set<String> deleteTopics(ClusterCall call, Set<String> topics) {
    TopicDeletion deletion = new TopicDeletion(topics);
    return runUnderLease(
        call.reportedAs("DeleteTopics").target(),
        update -> {
          UpdateRequest request = deletion.of(update.current);
          return call.update(
              deletion, request.isUnchanged(), () -> update.delete(deletion, request));
        });
  }

  private static <T> T runUnderLease(TargetContext target, Function<ClusterUpdate, T> work) {
    ProgressTracker tracker = target.begin();
    try (UpdateQueue queue = new UpdateQueue(target, tracker);
        Call call = Call.open(target, target.request(Call.UPDATE).withSteps(Call.UPDATE_STEPS))) {
      queue.awaitTurn();
      ClusterUpdate update =
          RetryLoop.of(tracker, () -> new ClusterUpdate(call, lock(call, target, tracker)));
      queue.leave();
      return work.apply(update);
    }
  }

  private static Locked lock(Call call, TargetContext target, ProgressTracker tracker) {
    try {
      return call.lock(tracker);
    } catch (ApplyException e) {
      throw e.code() == FailureCode.NOT_FOUND ? target.cluster().notFound() : e;
    }
  }

  private boolean isComplete(UpdateRequest request) {
    return request.isUnchanged()
        && request.continues(pending).isEmpty()
        && !repeatsRollout(request);
  }

  /** Returns the update that has left nodes unfinished, if there is one. */
  private Optional<Unfinished> begunUpdate() {
    return state.read(StateField.UNFINISHED).filter(Unfinished::isUpdate);
  }

  /**
   * Checks whether a request may repeat an update that has left nodes unfinished. An unfinished
   * {@code deploy} is left to its own caller.
   */
  private boolean repeatsRollout(UpdateRequest request) {
    return request.isUnchanged()
        && begunUpdate()
            .filter(begun -> begun.scope().map(request::mayRepeat).orElse(true))
            .isPresent();
  }

  /** Returns the context for a change. It holds unless the caller has asked for a finalization. */
  private TargetContext contextFor(ClusterSpec next) {
    return Finalization.isRequested(stored, current, next, begunUpdate())
        ? HeldUpgrade.keeping(target, Optional.of(state))
        : HeldUpgrade.holding(target);
  }

  private ChangeSet run(UpdateRequest request) {
    if (isComplete(request)) {
      target.skipped().addAll(SkippedEntities.of(pending), target.begin());
      target.skipped().addAll(SkippedEntities.ofNodes(state), target.begin());
      ManualChanges.warnOfUnknownNames(
          target, target.begin(), () -> reader.plan(state, stored), user -> false);
      return ChangeSet.NONE.withWarnings(target.skipped().after(List.of()));
    }
    Supplier<ChangeSet> work =
        () ->
            repeatsRollout(request) || request.changesNodes()
                ? rollOut(request)
                : changeEntities(request, request.continues(pending))
                    .orElseGet(() -> rollOut(request));
    return request.isUnchanged() ? RepeatedChange.run(locked, turn, work) : work.get();
  }

  private Optional<ChangeSet> changeEntities(UpdateRequest request, Entities continued) {
    try (RequestExecutor requests = new RequestExecutor()) {
      return new EntityUpdate(
              DeployContext.of(request.next(), target, requests),
              locked,
              stored,
              turn,
              request,
              continued)
          .run(() -> reader.plan(state, stored));
    }
  }

  private ChangeSet rollOut(UpdateRequest request) {
    ClusterSpec next = request.next();
    AtomicReference<ChangeSet> made = new AtomicReference<>(ChangeSet.NONE);
    try (RequestExecutor requests = new RequestExecutor()) {
      DeployContext context = DeployContext.of(next, contextFor(next), requests);
      ClusterPlan deployed = reader.plan(state, stored);
      // Topics and users depend on no fact.
      ClusterPlan planned = Planner.adopt(next, KubernetesFacts.builder().build());
      Optional<RolloutScope> scope =
          RolloutScopes.of(request, request.continues(pending), state, deployed, planned);
      scope.ifPresent(some ->
          target
              .skipped()
              .addAll(SkippedEntities.of(pending.without(some.changed())), context.tracker()));
      locked.recordSteps(List.of());
      ClusterDeployer.update(
          context,
          call,
          new Caller(
              locked
                  .request()
                  .limitedTo(
                      scope
                          .map(some -> RolloutScopes.toUpdateScope(some, state, deployed, planned))
                          .orElse(UpdateScope.ALL)),
              request.undone(),
              Optional.empty(),
              Optional.of(
                  new Caller.Update(
                      request,
                      scope,
                      changes -> {
                        turn.endComparison();
                        Approvals.requireAccepted(request, changes, pending);
                        made.set(changes);
                      }))));
    }
    ChangeSet changes = Objects.requireNonNull(made.get());
    // Some values are found to stay only when the brokers are ready.
    return changes.withWarnings(
        target.skipped().after(changes.warnings()).stream().distinct().toList());
  }

  private Set<String> delete(TopicDeletion deletion, UpdateRequest request) {
    Entities continued = pending.entities().among(new Entities(deletion.topics(), Set.of()));
    if (!request.isUnchanged() || !continued.isEmpty()) {
      // No listener depends on topics.
      ChangeSet unused = changeEntities(request, continued).orElseThrow();
    }
    locked.recordSteps(List.of("delete topics"));
    try (KubernetesAccess access =
            new KubernetesAccess(
                locked.target(deletion.limit(locked.request())), reader.plan(state, stored));
        ClusterAdmin admin = access.admin()) {
      admin.deleteTopics(deletion.topics());
    }
    ProgressTracker tracker = target.begin();
    tracker.beginStep(Step.Kind.TOPICS);
    deletion.topics().forEach(topic -> tracker.report("topics", "topic " + topic + " is deleted"));
    return deletion.topics();
  }
}
