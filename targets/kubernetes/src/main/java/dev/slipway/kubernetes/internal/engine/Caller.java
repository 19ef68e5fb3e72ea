package dev.slipway.kubernetes.internal.engine;

import dev.slipway.kubernetes.change.Risk;
import dev.slipway.kubernetes.internal.call.changeset.ChangeSet;
import dev.slipway.kubernetes.internal.call.consent.RequestedChanges;
import dev.slipway.kubernetes.internal.call.consent.StoredApprovals;
import dev.slipway.kubernetes.internal.call.session.StateStore;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.call.session.UnfinishedMarker;
import dev.slipway.kubernetes.internal.call.state.PendingUpdate;
import dev.slipway.kubernetes.internal.call.state.RolloutScope;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.call.state.StateValues;
import dev.slipway.kubernetes.internal.call.state.StoredApproval;
import dev.slipway.kubernetes.internal.call.state.Unfinished;
import dev.slipway.kubernetes.internal.call.write.HandChanges;
import dev.slipway.kubernetes.internal.call.write.Request;
import dev.slipway.kubernetes.internal.call.write.UndoneChanges;
import dev.slipway.kubernetes.internal.change.risk.RiskCode;
import dev.slipway.kubernetes.internal.engine.review.Review;
import dev.slipway.kubernetes.internal.step.ClusterInspection;
import dev.slipway.kubernetes.internal.step.Consent;
import dev.slipway.kubernetes.internal.step.DeployContext;
import dev.slipway.kubernetes.internal.step.DeploymentSteps;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import dev.slipway.kubernetes.internal.step.planning.DesiredState;
import dev.slipway.kubernetes.internal.step.planning.LastStage;
import dev.slipway.kubernetes.internal.step.planning.RenderedPlan;
import dev.slipway.kubernetes.internal.step.setting.PlannedSettings;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * The request and the consent of the caller of a deployment.
 *
 * @param request the purpose and the scope of the call
 * @param named the topics and users whose manual changes are undone
 * @param approval the approval of {@code deployApproved}
 * @param update the update whose function has returned the specification
 */
record Caller(
    Request request, UndoneChanges named, Optional<String> approval, Optional<Update> update) {
  /**
   * An update that changes nodes.
   *
   * @param scope its topics and users; empty if it has all
   * @param check throws unless the caller has accepted the risks of the changes
   */
  record Update(UpdateRequest request, Optional<RolloutScope> scope, Consumer<ChangeSet> check) {}

  /**
   * The changes that have passed the check of their caller, and the difference that they are made
   * from.
   */
  record Reviewed(ChangeSet changes, Difference difference) {}

  /** Returns the caller of {@code deploy}, {@code deployApproved} or {@code diff}. */
  static Caller of(TargetContext target, Optional<String> approval) {
    return new Caller(
        target.request(""), target.options().transition().undone(), approval, Optional.empty());
  }

  boolean isUpdate() {
    return update.isPresent();
  }

  /** Checks whether the changes have to pass a check before the first one is made. */
  boolean reviews() {
    return approval.isPresent() || isUpdate();
  }

  /**
   * Returns the changes of a cluster if they pass the caller's check; empty if the caller has none.
   */
  Optional<Reviewed> review(ClusterInspection cluster) {
    if (!reviews()) {
      return Optional.empty();
    }
    ChangeSet changes = Review.of(cluster);
    approval.ifPresent(digest -> Approvals.requireSame(request.cluster(), digest, changes));
    update.ifPresent(own -> own.check.accept(changes));
    return Optional.of(new Reviewed(changes, cluster.difference()));
  }

  /** Returns the approval to store while reviewed changes are unfinished. */
  Optional<StoredApproval> toStore(Optional<Reviewed> reviewed) {
    return approval.flatMap(digest ->
        reviewed
            .flatMap(own -> own.changes.consent().approval())
            .map(stored -> stored.with(digest)));
  }

  /**
   * Returns the request that may carry out a stage: the reviewed changes, or else whatever leads to
   * the plan of that stage.
   *
   * @param comparing the request with which the cluster was compared
   * @param target the context under the Lease
   */
  Request accepting(
      Request comparing,
      RequestedChanges requested,
      Optional<Reviewed> reviewed,
      Difference stage,
      TargetContext target) {
    HandChanges byHand =
        comparing.handChanges().orElseThrow().withFinishedAcls(requested::hasCreated);
    if (reviewed.isEmpty()) {
      RenderedPlan rendered = stage.rendered();
      return comparing
          .with(byHand)
          .accepting(
              new SpecifiedChanges(rendered.plan(), new PlannedSettings(rendered).all())
                  .or(DeploymentSteps.acceptance(Consent.of(target, stage, Optional.empty()))));
    }
    ChangeSet changes = reviewed.get().changes;
    Difference first = reviewed.get().difference;
    return comparing
        .with(
            byHand.withListed(
                changes.risks().stream()
                    .filter(risk -> risk.code() == RiskCode.DELETED_RECORDS)
                    .flatMap(risk -> risk.deltas().stream())
                    .toList(),
                changes.notCompared().stream().noneMatch(part -> part.kind().hasValues())))
        .accepting(
            new ApprovedChanges(
                    changes,
                    acceptedKinds(changes),
                    requested::has,
                    ApprovedChanges.Context.of(first))
                .or(DeploymentSteps.acceptance(Consent.of(target, first, Optional.of(changes)))));
  }

  /** Returns the risks that are accepted for parts that couldn't be compared. */
  private Set<Risk.Kind> acceptedKinds(ChangeSet changes) {
    return update
        .map(own -> own.request.accepted())
        .or(() ->
            changes
                .consent()
                .approval()
                .filter(stored -> !stored.digests().isEmpty())
                .map(StoredApprovals::kinds))
        .orElse(Set.of());
  }

  /** Returns the pending updates that the deployment leaves to their own callers. */
  PendingUpdate outsideScope(PendingUpdate pending) {
    return update
        .flatMap(Update::scope)
        .map(some -> pending.without(some.changed()))
        .orElse(PendingUpdate.NONE);
  }

  /** Checks whether the deployment has to complete a change that a state records. */
  boolean completes(StateValues state) {
    PendingUpdate pending = state.read(StateField.PENDING);
    return state.read(StateField.UNFINISHED).isPresent() || !outsideScope(pending).equals(pending);
  }

  /** Marks the deployment as unfinished, before the steps of a stage. */
  void beginStage(DeployContext context, DesiredState stage, RequestedChanges requested) {
    StateStore state = context.target().state();
    // The marker of an earlier attempt stays, and with it the failure of that attempt.
    boolean isRepeated = update.filter(own -> own.request.isUnchanged()).isPresent();
    if (!isRepeated || state.read(StateField.UNFINISHED).isEmpty()) {
      String id = UUID.randomUUID().toString();
      boolean finalizes = !context.target().options().transition().holdsBeforeFinalizing();
      state.write(
          StateField.UNFINISHED,
          update
              .map(own -> Unfinished.ofUpdate(id, finalizes, own.scope, requested.digests()))
              .or(() ->
                  Optional.of(
                      Unfinished.ofDeployment(id, requested.digests(), context.approval()))));
    }
    new UnfinishedMarker(context.writer(), stage.plan()).set();
    LastStage.record(stage, state);
  }
}
