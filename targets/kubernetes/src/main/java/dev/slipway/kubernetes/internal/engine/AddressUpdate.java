package dev.slipway.kubernetes.internal.engine;

import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.plan.LiveListeners;
import dev.slipway.core.plan.BrokerPlan;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.ListenerEndpoints;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Step.Kind;
import dev.slipway.kubernetes.internal.call.Call;
import dev.slipway.kubernetes.internal.call.access.KubernetesAccess;
import dev.slipway.kubernetes.internal.call.changeset.ChangeItem;
import dev.slipway.kubernetes.internal.call.changeset.ChangeSet;
import dev.slipway.kubernetes.internal.call.changeset.ChangeStep;
import dev.slipway.kubernetes.internal.call.observe.StateReader;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.call.session.RequestExecutor;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.call.write.Request;
import dev.slipway.kubernetes.internal.change.detail.ChangeReason;
import dev.slipway.kubernetes.internal.change.detail.ChangeSubject;
import dev.slipway.kubernetes.internal.change.detail.Statement;
import dev.slipway.kubernetes.internal.engine.review.StepRisks;
import dev.slipway.kubernetes.internal.step.DeploymentSteps;
import dev.slipway.kubernetes.internal.step.ListenerUpdater;
import dev.slipway.kubernetes.internal.step.StateWriter;
import dev.slipway.kubernetes.internal.step.apply.Applier;
import dev.slipway.kubernetes.internal.step.difference.ClusterStateReader;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import dev.slipway.kubernetes.internal.step.listener.ListenerChanges;
import dev.slipway.kubernetes.internal.step.planning.DeploymentPlanner;
import dev.slipway.kubernetes.internal.step.planning.RenderedPlan;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Updates the addresses of brokers according to the specification that was deployed last, which may
 * come from another process. If anything but addresses has to change, this is left to a deployment.
 */
final class AddressUpdate {
  private final TargetContext target;
  private final KubernetesAccess access;
  private final RequestExecutor requests;
  private final ProgressTracker tracker;
  private final Applier applier;
  private final ListenerUpdater advertising;

  AddressUpdate(
      TargetContext target,
      KubernetesAccess access,
      RequestExecutor requests,
      ProgressTracker tracker) {
    this.target = target;
    this.access = access;
    this.requests = requests;
    this.tracker = tracker;
    this.applier = new Applier(target.writer(), requests, tracker, target.options().force());
    this.advertising = new ListenerUpdater(target, requests, tracker);
  }

  private Optional<Difference> read() {
    return new StateReader(target)
        .spec(target.cluster())
        .map(spec -> new DeploymentPlanner(spec, target).next().rendered())
        .map(AddressUpdate::withoutNamespaces)
        .map(new ClusterStateReader(target, requests, applier)::read)
        .map(Difference::withoutMetadata);
  }

  /** Returns the changes without those of credentials, on which no address depends. */
  private static ChangeSet changesOf(Difference difference) {
    return ChangeSet.of(
        DeploymentSteps.changes(difference).steps().stream()
            .filter(step -> step.kind() != Kind.CREDENTIALS)
            .toList());
  }

  /** Leaves out the namespaces, which a Role can't read. */
  private static RenderedPlan withoutNamespaces(RenderedPlan rendered) {
    return new RenderedPlan(
        rendered.plan(),
        rendered.manifests(),
        rendered.objects().stream().filter(object -> !(object instanceof Namespace)).toList());
  }

  /** Updates the addresses, and takes the Lease if files have to change. */
  void follow() {
    read().filter(this::requiresWrite).ifPresent(this::followUnderLease);
  }

  private void followUnderLease(Difference found) {
    Request request =
        target
            .request(found.rendered().state().digest())
            .withSteps(changesOf(found).steps().stream().map(ChangeStep::title).toList());
    Call.withPlan(
        target,
        request,
        tracker,
        (call, plan) -> {
          AddressUpdate locked = new AddressUpdate(call, access, requests, tracker);
          locked.read().filter(locked::requiresWrite).ifPresent(locked::write);
          return true;
        });
  }

  /**
   * Checks whether addresses, and nothing else, have to change. Otherwise it reports the reason.
   */
  private boolean requiresWrite(Difference difference) {
    ClusterPlan wanted = difference.rendered().plan();
    ChangeSet changes = changesOf(difference);
    if (wanted.awaitsAddresses()) {
      tracker.report("follow", whyMissing(wanted).toString());
      return false;
    }
    if (!changes.isEmpty() && !areOnlyListeners(changes, difference)) {
      tracker.report("follow", whyNot(wanted).toString());
      return false;
    }
    return !changes.isEmpty() || !areAdvertised(wanted);
  }

  /** Checks that brokers use the addresses in their files. They don't after a failed attempt. */
  private boolean areAdvertised(ClusterPlan plan) {
    AtomicBoolean result = new AtomicBoolean();
    runWithAccess(plan, reached -> result.set(advertising.areAsPlanned(reached)));
    return result.get();
  }

  private void write(Difference difference) {
    runWithAccess(
        difference.rendered().plan(),
        reached ->
            advertising.update(
                reached,
                () ->
                    new StateWriter(target, applier, tracker)
                        .applyObjects(difference, Optional.empty())));
  }

  /**
   * Updates the addresses while the caller holds the Lease, and returns the changes.
   *
   * @param before receives the plan with the new addresses before brokers advertise them
   */
  List<ChangeItem> run(Consumer<ClusterPlan> before) {
    Difference difference = read().orElseThrow();
    ClusterPlan wanted = difference.rendered().plan();
    ChangeSet changes = changesOf(difference);
    if (wanted.awaitsAddresses()) {
      return List.of(ChangeItem.of(Action.REFUSE, ChangeSubject.Part.BROKERS, whyMissing(wanted)));
    }
    if (changes.isEmpty()) {
      List<ChangeItem> drift =
          new ListenerChanges(wanted, difference.observed(), advertising.addressDrift(difference))
              .all();
      if (!drift.isEmpty()) {
        before.accept(wanted);
        runWithAccess(wanted, advertising::update);
      }
      return drift;
    }
    if (areOnlyListeners(changes, difference) && StepRisks.ofPatches(difference).isEmpty()) {
      before.accept(wanted);
      write(difference);
      return changes.changes();
    }
    return addresses(wanted).equals(addresses(access.plan())) && !hasOtherBootstrap(wanted)
        ? List.of()
        : List.of(ChangeItem.of(Action.REFUSE, ChangeSubject.Part.BROKERS, whyNot(wanted)));
  }

  private static Statement whyMissing(ClusterPlan wanted) {
    return addresses(wanted).stream()
            .flatMap(List::stream)
            .anyMatch(listener -> listener.advertised().comesLater())
        ? ChangeReason.ADDRESS_MISSING.of()
        : ChangeReason.BOOTSTRAP_ADDRESS_CHANGED.of();
  }

  private boolean hasOtherBootstrap(ClusterPlan wanted) {
    return wanted.spec().listeners().equals(access.plan().spec().listeners())
        && !wanted.listeners().stream()
            .map(ListenerPlan::bootstrapAddress)
            .toList()
            .equals(
                access.plan().listeners().stream().map(ListenerPlan::bootstrapAddress).toList());
  }

  private Statement whyNot(ClusterPlan wanted) {
    if (addresses(wanted).equals(addresses(access.plan())) && hasOtherBootstrap(wanted)) {
      return ChangeReason.BOOTSTRAP_ADDRESS_CHANGED.of();
    }
    return LiveListeners.canChange(wanted) || addresses(wanted).equals(addresses(access.plan()))
        ? ChangeReason.MORE_THAN_ADDRESSES.of()
        : ChangeReason.ADDRESSES_NEED_RESTART.of();
  }

  private static List<List<ListenerEndpoints>> addresses(ClusterPlan plan) {
    return plan.brokers().stream().map(BrokerPlan::listeners).toList();
  }

  /** Checks whether only listeners of running brokers and their files have to change. */
  private static boolean areOnlyListeners(ChangeSet changes, Difference difference) {
    return difference.changesListeners()
        && changes.steps().stream()
            .allMatch(step -> step.kind() == Kind.OBJECTS || step.kind() == Kind.ADVERTISE)
        && difference.of(Kind.OBJECTS).stream()
            .allMatch(object -> object instanceof ConfigMap || object instanceof Secret);
  }

  /**
   * Runs an update with an access of this call. The access of the deployment gets the plan, unless
   * it forwards the ports of another number of brokers.
   */
  private void runWithAccess(ClusterPlan now, Consumer<KubernetesAccess> work) {
    if (now.brokers().size() == access.plan().brokers().size()) {
      access.updatePlan(now);
    }
    try (KubernetesAccess anew = new KubernetesAccess(target, now)) {
      runOnAllBrokers(anew, work);
    }
  }

  /**
   * Runs an update, and throws if a broker was down before or is down afterwards. The attempt is
   * then repeated, since only running brokers can be updated, and there is no event for the return
   * of a broker.
   */
  private static void runOnAllBrokers(KubernetesAccess reached, Consumer<KubernetesAccess> work) {
    Optional<String> before = whyNotComplete(reached);
    work.accept(reached);
    before
        .or(() -> whyNotComplete(reached))
        .ifPresent(why -> {
          throw new NotReadyException(
              FailureCode.NODES_NOT_READY,
              "Cluster '"
                  + reached.plan().name()
                  + "': not every broker advertises its new address ("
                  + why
                  + ")\n  fix: repeat the call when all brokers are ready",
              List.of());
        });
  }

  /**
   * Returns the reason why not all brokers are registered; empty if they are, or if their listeners
   * can't change while they run.
   */
  private static Optional<String> whyNotComplete(KubernetesAccess reached) {
    if (!LiveListeners.canChange(reached.plan())) {
      return Optional.empty();
    }
    try (ClusterAdmin admin = reached.admin()) {
      return admin.whyNotComplete(reached.plan().brokers().size());
    }
  }
}
