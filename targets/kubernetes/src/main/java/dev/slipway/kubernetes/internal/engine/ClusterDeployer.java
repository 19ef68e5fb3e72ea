package dev.slipway.kubernetes.internal.engine;

import dev.slipway.core.internal.advice.Operation;
import dev.slipway.core.internal.plan.LiveListeners;
import dev.slipway.core.internal.text.Quantities;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.internal.call.Call;
import dev.slipway.kubernetes.internal.call.Locked;
import dev.slipway.kubernetes.internal.call.access.KubernetesAccess;
import dev.slipway.kubernetes.internal.call.changeset.ChangeSet;
import dev.slipway.kubernetes.internal.call.consent.RequestedChanges;
import dev.slipway.kubernetes.internal.call.observe.FactsReader;
import dev.slipway.kubernetes.internal.call.session.HeldUpgrade;
import dev.slipway.kubernetes.internal.call.session.NameList;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.call.session.RequestExecutor;
import dev.slipway.kubernetes.internal.call.session.StateStore;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.call.session.TargetOptions;
import dev.slipway.kubernetes.internal.call.session.UnfinishedMarker;
import dev.slipway.kubernetes.internal.call.state.ClusterState;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.call.state.StateValues;
import dev.slipway.kubernetes.internal.call.write.Request;
import dev.slipway.kubernetes.internal.engine.review.Review;
import dev.slipway.kubernetes.internal.engine.review.StepRisks;
import dev.slipway.kubernetes.internal.step.ClusterInspection;
import dev.slipway.kubernetes.internal.step.DeployContext;
import dev.slipway.kubernetes.internal.step.DeploymentSteps;
import dev.slipway.kubernetes.internal.step.Preconditions;
import dev.slipway.kubernetes.internal.step.Rollout;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import dev.slipway.kubernetes.internal.step.listener.UnresolvedNames;
import dev.slipway.kubernetes.internal.step.planning.DeploymentPlanner;
import dev.slipway.kubernetes.internal.step.planning.DesiredState;
import dev.slipway.kubernetes.internal.step.planning.RenderedPlan;
import dev.slipway.kubernetes.internal.step.planning.Stage;
import dev.slipway.kubernetes.internal.step.preflight.PermissionReport;
import dev.slipway.kubernetes.internal.step.preflight.TerminatingObjects;
import dev.slipway.kubernetes.internal.step.preflight.UnsupportedChanges;
import dev.slipway.kubernetes.manifest.Manifests;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Deploys a cluster on Kubernetes, or changes it so that it matches a specification.
 *
 * <ol>
 *   <li>{@link DeploymentPlanner} plans the next stage and renders its objects.
 *   <li>{@code ClusterStateReader} compares them with the cluster.
 *   <li>The stage ends if all steps {@linkplain DeploymentSteps#areDone are done}.
 *   <li>{@link Preconditions} refuses what can't be carried out, before anything is changed.
 *   <li>{@link Call} excludes other changes of the cluster. Under its Lease, the stored state must
 *       be unchanged, and the changes must pass the check of their {@link Caller}.
 *   <li>{@link DeploymentSteps} carries out the changes, in order.
 * </ol>
 */
public final class ClusterDeployer {
  /**
   * The number of times that others may go first, before the Lease is taken ahead of the plan. It
   * applies if this caller has no place in the queue of the Lease.
   */
  private static final int MAX_LOST_TURNS = 2;

  private final ClusterSpec spec;
  private final TargetContext target;
  private final Caller caller;
  private final PermissionReport permissions;

  /**
   * The collaborators, which only compare. They hold before finalizing if a stored hold is kept.
   */
  private DeployContext context;

  /** The call. Once it has taken the Lease, it holds it until the last stage ends. */
  private Optional<Call> call;

  /**
   * The facts that are known when the first change is made. Later stages find this call's
   * specification in the state.
   */
  private Optional<Begun> begun = Optional.empty();

  /**
   * The changes that were checked before the Lease. That holds only while the state stays the same.
   */
  private Optional<Caller.Reviewed> checked = Optional.empty();

  private int lostTurns;

  /** The request of a deployment that has begun, and the changes that its caller has checked. */
  private record Begun(
      Locked locked,
      Request request,
      RequestedChanges requested,
      Optional<Caller.Reviewed> reviewed) {}

  private ClusterDeployer(DeployContext context, Caller caller, Optional<Call> call) {
    this.spec = context.planner().spec();
    this.target = context.target();
    this.context = context;
    this.caller = caller;
    this.call = call;
    this.permissions = new PermissionReport(context.target(), context.requests(), false);
  }

  /** Deploys the cluster and returns when it serves clients. Transient errors are retried. */
  public static KubernetesAccess deploy(ClusterSpec spec, TargetContext target) {
    return deploy(spec, target, Optional.empty());
  }

  /** Deploys the cluster, if its changes have this approval. */
  public static KubernetesAccess deploy(
      ClusterSpec spec, TargetContext target, Optional<String> approval) {
    try (RequestExecutor requests = new RequestExecutor()) {
      ClusterDeployer deployer =
          new ClusterDeployer(
              DeployContext.of(spec, target, requests),
              Caller.of(target, approval),
              Optional.empty());
      try {
        return deployer.run();
      } finally {
        deployer.call.ifPresent(Call::close);
      }
    }
  }

  /** Returns the changes that a deployment would make, with those that would be refused. */
  public static ChangeSet diff(ClusterSpec spec, TargetContext target) {
    try (RequestExecutor requests = new RequestExecutor()) {
      PermissionReport permissions = new PermissionReport(target, requests, true);
      Optional<ClusterState> state =
          target.options().transition().keepsHold()
              ? permissions.aroundPlanning(spec, () -> readState(target))
              : Optional.empty();
      DeployContext context = keepingHold(DeployContext.of(spec, target, requests), target, state);
      DesiredState stage = permissions.aroundPlanning(spec, context.planner()::next);
      return permissions.around(stage.rendered(), () -> compare(context, stage));
    }
  }

  private static ChangeSet compare(DeployContext context, DesiredState stage) {
    Difference difference = context.reader().read(stage.rendered());
    Request request =
        request(
            Caller.of(context.target(), Optional.empty()),
            context,
            context.planner().last(stage).plan(),
            difference);
    try (ClusterInspection cluster =
        new ClusterInspection(
            context.with(context.target().comparing(request)), stage, difference, false)) {
      return Review.of(cluster);
    }
  }

  /** Returns the request of a caller, with its decisions about the changes by hand in a cluster. */
  private static Request request(
      Caller caller, DeployContext context, ClusterPlan goal, Difference difference) {
    return caller
        .request()
        .including(goal)
        .with(ManualChanges.ofDeployment(context, goal, difference.observed(), caller.named()));
  }

  /** Throws if a specification can't be planned, or its changes lack this approval. */
  public static void validate(ClusterSpec spec, TargetContext target, Optional<String> approval) {
    approval.ifPresentOrElse(
        approved -> Approvals.requireSame(spec.name(), approved, diff(spec, target)),
        () -> new DeploymentPlanner(spec, target).next());
  }

  /** Deploys the specification of an update whose call holds the Lease. */
  static void update(DeployContext context, Call call, Caller caller) {
    new ClusterDeployer(context, caller, Optional.of(call)).run().close();
  }

  private KubernetesAccess run() {
    try {
      return RetryLoop.of(context.tracker(), this::deploy);
    } catch (RuntimeException e) {
      begun.ifPresent(started -> started.locked.recordFailure(e));
      throw e;
    }
  }

  /** Returns the objects that a deployment would apply, without applying them. */
  public static Manifests manifests(ClusterSpec spec, TargetContext target) {
    try (RequestExecutor requests = new RequestExecutor()) {
      DeployContext context =
          keepingHold(
              DeployContext.of(spec, target, requests),
              target,
              target.options().transition().keepsHold() ? readState(target) : Optional.empty());
      RenderedPlan rendered = context.planner().next().rendered();
      UnsupportedChanges.requireExportable(rendered.plan().spec());
      new Preconditions(context).requirePorts(rendered);
      return rendered.manifests();
    }
  }

  private static Optional<ClusterState> readState(TargetContext target) {
    try {
      return target.state().refresh();
    } catch (KubernetesClientException e) {
      // The check of permissions reports all that are missing.
      FactsReader.requireForbidden(e);
      return Optional.empty();
    }
  }

  /**
   * Returns collaborators that hold before finalizing if a target keeps the hold that a state has.
   */
  private static DeployContext keepingHold(
      DeployContext context, TargetContext target, Optional<ClusterState> state) {
    TargetContext wanted = HeldUpgrade.keeping(target, state);
    if (!wanted.options().equals(target.options())) {
      target.skipped().addAll(List.of(HeldUpgrade.kept()), context.tracker());
    }
    return wanted.options().equals(context.target().options())
        ? context
        : DeployContext.of(context.planner().spec(), wanted, context.requests(), context.tracker());
  }

  /** Reads the state from which the next stage is planned. */
  private Optional<ClusterState> refresh() {
    Optional<ClusterState> state = readState(target);
    if (begun.isEmpty()) {
      context = keepingHold(context, target, state);
    }
    return state;
  }

  /** Carries out stages until the cluster matches the specification. */
  private KubernetesAccess deploy() {
    Optional<ClusterState> state = permissions.aroundPlanning(spec, this::refresh);
    DesiredState stage = permissions.aroundPlanning(spec, context.planner()::next);
    KubernetesAccess access = new KubernetesAccess(target, stage.plan());
    try {
      if (!caller.isUpdate()) {
        access.openNamedPorts();
      }
      while (true) {
        boolean complete = reconcile(stage, state, access);
        if (complete && stage.isLast() && !awaitOtherAddresses(access.plan())) {
          begun.ifPresent(started -> finish(started.locked.target(started.request), access.plan()));
          UnresolvedNames.report(access.plan(), context.requests(), context.tracker());
          HeldUpgrade.warn(target.skipped().after(List.of()), target);
          return access;
        }
        requireTime();
        if (complete && !stage.isLast()) {
          complete(stage);
        }
        state = refresh();
        stage = context.planner().next();
      }
    } catch (RuntimeException e) {
      access.close();
      throw e;
    }
  }

  /**
   * Removes the records of an unfinished deployment. Its marker is written first and removed last,
   * so that no other record remains without it.
   */
  private static void finish(TargetContext writing, ClusterPlan plan) {
    StateStore state = writing.state();
    new UnfinishedMarker(writing.writer(), plan).clear();
    state.write(StateField.LAST_STAGE, Set.of());
    if (state.read(StateField.PENDING).isEmpty()) {
      state.write(StateField.REQUESTED, Set.of());
    }
    state.write(StateField.RESTART, Optional.empty());
    state.write(StateField.FAILURE, Optional.empty());
    state.write(StateField.UNFINISHED, Optional.empty());
  }

  /**
   * Carries out one stage.
   *
   * @param state the stored state before the stage was planned
   * @return false if the stage has to be planned again, since the cluster may have changed while
   *     this method waited for another deployment or for deletions
   */
  private boolean reconcile(
      DesiredState stage, Optional<ClusterState> state, KubernetesAccess access) {
    RenderedPlan rendered = stage.rendered();
    context.tracker().report("plan", describe(stage));
    // Earlier stages have warnings that the user can't act on, such as an even number of servers.
    RenderedPlan goal = context.planner().last(stage);
    target.warnings().log(goal.plan());
    Difference difference = permissions.around(rendered, () -> context.reader().read(rendered));
    Request request =
        begun
            .map(Begun::request)
            .orElseGet(() -> request(caller, context, goal.plan(), difference))
            .including(stage.plan());
    // Another deployment of the same specification is awaited, and one of another is refused.
    Call own =
        call.orElseGet(
            () -> Call.open(target, caller.request().withPurpose(goal.state().digest())));
    call = Optional.of(own);
    if (awaitOtherCallers(rendered, own)) {
      return false;
    }
    access.updatePlan(stage.plan());
    RequestedChanges requested;
    try (ClusterInspection cluster = inspect(request, stage, difference)) {
      boolean isAbandoned = own.isAbandoned();
      if (!caller.completes(StateValues.of(state)) && DeploymentSteps.areDone(cluster)) {
        if (begun.isEmpty()) {
          checked = checkedIn(state).or(() -> caller.review(cluster));
        }
        if (isAbandoned) {
          // Whoever gets the Lease deletes it at the end.
          var unused = own.tryLock(context.tracker());
        }
        DeploymentSteps.confirm(cluster);
        finishStage(difference);
        return true;
      }
      if (isAbandoned && begun.isEmpty() && checkedIn(state).isEmpty()) {
        // A refusal under the Lease would delete its record of the interrupted deployment.
        var unused = review(request, stage, difference);
      }
      if (awaitDeletions(rendered, difference)) {
        return false;
      }
      Preconditions preconditions = new Preconditions(cluster.context());
      preconditions.require(cluster);
      if (caller.approval().isEmpty()) {
        preconditions.requireConsent(cluster);
      }
      requested = begun.map(Begun::requested).orElseGet(() -> requested(cluster));
      request = cluster.running().map(request::including).orElse(request);
    }
    StepRisks.ofPatches(difference)
        .forEach(risk -> context.tracker().warn("patches", "this deployment " + risk));
    return rollOut(stage, state, difference, access, request, requested);
  }

  /**
   * Returns the changes that an earlier stage without work has checked, if it has seen this state.
   */
  private Optional<Caller.Reviewed> checkedIn(Optional<ClusterState> state) {
    return checked.filter(earlier ->
        earlier
            .difference()
            .observed()
            .state(spec.name())
            .map(ClusterState::version)
            .equals(state.map(ClusterState::version)));
  }

  private ClusterInspection inspect(Request request, DesiredState stage, Difference difference) {
    return new ClusterInspection(
        context.with(context.target().comparing(request)), stage, difference, caller.isUpdate());
  }

  private Optional<Caller.Reviewed> review(
      Request request, DesiredState stage, Difference difference) {
    try (ClusterInspection cluster = inspect(request, stage, difference)) {
      return caller.review(cluster);
    }
  }

  /**
   * Returns what the caller asks for. After a restart that loses the metadata, that is everything.
   */
  private static RequestedChanges requested(ClusterInspection cluster) {
    boolean losesMetadata =
        cluster.deployed().filter(RolloutScopes::losesMetadataByRestart).isPresent()
            && (!cluster.stage().isLast()
                || DeploymentSteps.changes(cluster.difference()).has(Step.Kind.RESTART));
    return losesMetadata ? cluster.requested().afterLossOfMetadata() : cluster.requested();
  }

  /** Takes the Lease and makes the changes. Returns false if another caller has come first. */
  private boolean rollOut(
      DesiredState stage,
      Optional<ClusterState> planned,
      Difference difference,
      KubernetesAccess access,
      Request request,
      RequestedChanges requested) {
    // Namespaces are the only change before the Lease, which is in one of them.
    boolean createsNamespaces = !difference.of(Step.Kind.NAMESPACES).isEmpty();
    Optional<Caller.Reviewed> early =
        checkedIn(planned)
            .or(() ->
                begun.isEmpty() && createsNamespaces
                    ? review(request, stage, difference)
                    : Optional.empty());
    DeploymentSteps.createNamespaces(context.with(context.target().comparing(request)), difference);
    new Preconditions(context).requireAccepted(difference);
    Optional<Locked> locked = call.orElseThrow().tryLock(context.tracker());
    if (locked.isEmpty()
        || !planned
            .map(ClusterState::version)
            .equals(locked.get().state().map(ClusterState::version))) {
      return false;
    }
    // No other caller can outdate a comparison under the Lease.
    Optional<Caller.Reviewed> reviewed =
        begun.isPresent()
            ? begun.get().reviewed
            : caller.reviews()
                ? early.or(() -> review(request, stage, context.reader().read(stage.rendered())))
                : Optional.empty();
    Begun started = new Begun(locked.get(), request, requested, reviewed);
    begun = Optional.of(started);
    finishStage(runSteps(started, stage, difference, access));
    return true;
  }

  /** Marks the deployment as unfinished, carries out the steps, and returns the last difference. */
  private Difference runSteps(
      Begun started, DesiredState stage, Difference difference, KubernetesAccess access) {
    Locked locked = started.locked;
    TargetOptions options = context.target().options();
    Request accepted =
        caller.accepting(
            started.request,
            started.requested,
            started.reviewed,
            difference,
            locked.target().with(options));
    DeployContext writing =
        context
            .with(locked.target(accepted).with(options))
            .with(
                caller
                    .toStore(started.reviewed)
                    .map(approval -> approval.between(locked.state(), stage.rendered().state())));
    try (KubernetesAccess own = new KubernetesAccess(writing.target(), stage.plan());
        Rollout rollout = new Rollout(writing, own, stage, difference, locked::recordSteps)) {
      caller.beginStage(
          writing,
          stage,
          started
              .reviewed
              .filter(any -> caller.isUpdate())
              .map(checked -> started.requested.withAccepted(checked.changes().risks()))
              .orElse(started.requested));
      DeploymentSteps.run(rollout);
      StateStore state = writing.target().state();
      state.write(StateField.PENDING, caller.outsideScope(state.read(StateField.PENDING)));
      access.updatePlan(own.plan());
      return rollout.difference();
    }
  }

  /** Waits while another caller holds the Lease, and returns whether it had to wait. */
  private boolean awaitOtherCallers(RenderedPlan rendered, Call own) {
    boolean hasWaited = permissions.around(rendered, () -> own.awaitOthers(context.tracker()));
    if (hasWaited && ++lostTurns > MAX_LOST_TURNS) {
      var unused = own.lock(context.tracker());
    }
    return hasWaited;
  }

  private static String describe(DesiredState stage) {
    int later = stage.isLast() ? 0 : stage.stages().size() - 1;
    return "deploying "
        + stage.plan().workloads().stream()
            .map(nodes -> Quantities.count(nodes.replicas(), NameList.noun(nodes.role())))
            .collect(Collectors.joining(", "))
        + (later == 0
            ? ""
            : "; " + Quantities.count(later, "more stage follows", "more stages follow"));
  }

  private void finishStage(Difference difference) {
    difference
        .volumeExpansion()
        .await(difference.rendered().plan().name(), context.client(), context.tracker());
    context.tracker().report("ready", "all nodes are ready");
  }

  /**
   * Throws if the time limit has passed. Without this check, a deployment could go on forever,
   * since each stage may find further changes.
   */
  private void requireTime() {
    ProgressTracker tracker = context.tracker();
    if (tracker.left().isZero()) {
      throw new NotReadyException(
          FailureCode.TIMED_OUT,
          "Cluster '"
              + context.planner().spec().name()
              + "': the deployment is not complete within "
              + tracker.limit().toSeconds()
              + " s, and the remaining steps were not started\n"
              + "  fix: deploy again to continue; "
              + Operation.READY_WITHIN
              + " sets a longer limit",
          List.of());
    }
  }

  private void complete(DesiredState completed) {
    context.planner().complete(completed);
    Stage stage = completed.stages().get(0);
    stage.completion().forEach(context.tracker()::report);
    if (stage.restartsTimeLimit()) {
      context.tracker().beginAnew();
    }
  }

  /**
   * Waits for addresses that aren't assigned yet, and returns whether the plan has to be made again
   * because of addresses. Brokers that read their address only at their start have to restart for
   * another one.
   */
  private boolean awaitOtherAddresses(ClusterPlan plan) {
    if (plan.awaitsAddresses()) {
      context.listeners().awaitAddresses(plan);
      return true;
    }
    return (context.planner().advertiseOwnNodes()
            || (!LiveListeners.canChange(plan) && plan.followsPlacement()))
        && !context.planner().next().plan().brokers().equals(plan.brokers());
  }

  /** Waits for objects that are being deleted, and returns whether it had to wait. */
  private boolean awaitDeletions(RenderedPlan rendered, Difference difference) {
    TerminatingObjects terminating =
        new TerminatingObjects(rendered.plan().name(), context.client(), context.tracker());
    return permissions.around(rendered, () -> terminating.await(difference));
  }
}
