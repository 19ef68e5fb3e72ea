package dev.slipway.kubernetes.internal.engine.takeover;

import dev.slipway.core.internal.copy.MigrationCopies;
import dev.slipway.core.internal.settings.ProtocolSetting;
import dev.slipway.core.internal.text.Finding;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.planning.Planner;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.kubernetes.internal.call.Call;
import dev.slipway.kubernetes.internal.call.Locked;
import dev.slipway.kubernetes.internal.call.access.KubernetesAccess;
import dev.slipway.kubernetes.internal.call.changeset.NotCompared;
import dev.slipway.kubernetes.internal.call.observe.StateReader;
import dev.slipway.kubernetes.internal.call.pods.PodHealth;
import dev.slipway.kubernetes.internal.call.session.ChangeEvent;
import dev.slipway.kubernetes.internal.call.session.ClusterRef;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.call.session.PagedList;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.call.session.TargetOptions;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.call.write.Acceptance;
import dev.slipway.kubernetes.internal.call.write.EndedPods;
import dev.slipway.kubernetes.internal.call.write.KubernetesWriter;
import dev.slipway.kubernetes.internal.call.write.Request;
import dev.slipway.kubernetes.internal.engine.ClusterDeployer;
import dev.slipway.kubernetes.internal.engine.RetryLoop;
import dev.slipway.kubernetes.internal.render.label.InternalLabels;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import dev.slipway.kubernetes.internal.step.preflight.KafkaUpgrade;
import dev.slipway.kubernetes.internal.step.preflight.UpgradePreflight;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Takes over a cluster of another tool, rolls that back, or finishes it. The stored state lets any
 * call continue an interrupted one.
 */
public final class Takeover {
  private final TargetOptions options;
  private final TargetContext target;
  private final ForeignCluster foreign;
  private final Optional<TakeoverState> stored;

  private Takeover(TargetOptions options, ForeignCluster foreign, Optional<TakeoverState> stored) {
    this.options =
        options
            .withForcedConflicts()
            .with(options.platform().named(foreign.domain()))
            .with(options.transition().takingOver());
    this.target =
        TargetContext.of(
            this.options.with(this.options.transition().holdingBeforeFinalizing()),
            ClusterRef.of(foreign.spec()));
    this.foreign = foreign;
    this.stored = stored;
  }

  /** Returns a takeover that hasn't begun. */
  public static Takeover of(TargetOptions options, ForeignCluster foreign) {
    return new Takeover(options, foreign, Optional.empty());
  }

  /** Returns a takeover that has begun. */
  public static Takeover of(TargetOptions options, TakeoverState state) {
    return new Takeover(options, state.foreign(), Optional.of(state));
  }

  /** Returns a line for each option that must stay as it runs, and doesn't. */
  public List<String> refusals(ClusterSpec spec) {
    List<String> refusals = new ArrayList<>(KeptOptions.differences(foreign, spec));
    stored
        .map(TakeoverState::cluster)
        .filter(name -> !name.equals(spec.name()))
        .ifPresent(name ->
            refusals.add(
                Finding.of(
                        "name",
                        spec.name(),
                        name + ", the name with which the takeover began",
                        "keep the name, or call rollBack() first")
                    .toString()));
    return refusals;
  }

  /** Returns the changes that {@link #run} would make. */
  public Changes diff(ClusterSpec spec) {
    TakeoverPlan takeover = TakeoverPlan.of(foreign, spec, target);
    if (stored.isEmpty()) {
      new Adoption(target, takeover, target.begin()).requirePossible();
    }
    requireKeptVolumes(Takeover::isForeign);
    Optional<NotCompared> unchecked =
        UpgradePreflight.forDiff(() -> checkUpgrade(takeover.plan(), target.begin()));
    boolean isAdopted =
        stored.isPresent()
            && foreign.all(StatefulSet.class).stream()
                .map(set -> target.client().resource(set).get())
                .allMatch(set -> set == null || Ownership.isOf(spec.name(), set));
    return (isAdopted
            ? ClusterDeployer.diff(
                takeover.plan().spec(), TargetContext.of(target.options(), ClusterRef.of(spec)))
            : takeover.changes(target.providers().json()))
        .withNotCompared(unchecked)
        .toChanges();
  }

  /**
   * Adopts the objects and replaces the pods. Nothing that the former pods can't read is written.
   */
  public void run(ClusterSpec spec) {
    ChangeEvent.of("TakeOver", ClusterRef.of(spec)).run(target, () -> replace(spec));
  }

  private void replace(ClusterSpec spec) {
    TakeoverPlan takeover = TakeoverPlan.of(foreign, spec, target);
    target.warnings().log(takeover.plan());
    ProgressTracker tracker = target.begin();
    if (stored.isEmpty()) {
      new Adoption(target, takeover, tracker).requirePossible();
    }
    requireKeptVolumes(Takeover::isForeign);
    checkUpgrade(takeover.plan(), tracker);
    TakeoverState state =
        new TakeoverState(
            spec.name(), TakeoverState.Phase.REPLACING, takeover.holdsProtocol(), foreign);
    runWithLease(
        state,
        "the takeover",
        tracker,
        call -> {
          state.write(call);
          tracker.report("adopt", "saved the release's objects for a rollback");
          new Adoption(call, takeover, tracker).run();
        });
    ClusterDeployer.deploy(
            takeover.plan().spec(), TargetContext.of(target.options(), ClusterRef.of(spec)))
        .close();
    runWithLease(
        state,
        "the takeover",
        tracker,
        call -> {
          // Another caller may have rolled it back since the deployment.
          if (current().filter(now -> now.phase() == TakeoverState.Phase.REPLACING).isPresent()) {
            state.in(TakeoverState.Phase.REPLACED).write(call);
          }
        });
  }

  /** Restores the former objects and pods. */
  public void rollBack() {
    event("RollBackTakeover").run(target, this::restore);
  }

  private ChangeEvent event(String action) {
    return ChangeEvent.of(
        action, new ClusterRef(stored.orElseThrow().cluster(), target.cluster().namespace()));
  }

  private void restore() {
    TakeoverState state = stored.orElseThrow().in(TakeoverState.Phase.ROLLING_BACK);
    ProgressTracker tracker = target.begin();
    String purpose = "the way back of the takeover";
    requireKeptVolumes(pod -> !isForeign(pod));
    runWithLease(
        state,
        purpose,
        tracker,
        call -> {
          state.write(call);
          new TakeoverRollback(call, state, tracker).run();
          state.delete(call);
        });
  }

  /**
   * Closes the way back, and finalizes the upgrade of Kafka.
   *
   * @param detach the work that keeps the other tool from changing the cluster
   */
  public <T> T finish(Function<KubernetesWriter, T> detach) {
    return ChangeEvent.around(target, () -> event("FinishTakeover"), () -> complete(detach));
  }

  private <T> T complete(Function<KubernetesWriter, T> detach) {
    TakeoverState state = stored.orElseThrow().in(TakeoverState.Phase.FINISHING);
    ProgressTracker tracker = target.begin();
    ClusterSpec deployed =
        new StateReader(target)
            .spec(new ClusterRef(state.cluster(), foreign.spec().namespaces().kafka()))
            .orElseThrow(() ->
                new ApplyException(
                    FailureCode.NOT_FOUND,
                    "Cluster '"
                        + state.cluster()
                        + "': the takeover can't be finished, because the stored specification is missing."
                        + "\n  fix: call takeOver(...) again, or rollBack()"));
    if (state.holdsProtocol() && stored.orElseThrow().phase() != TakeoverState.Phase.FINISHING) {
      // The brokers restart with the new protocol.
      List<String> brokers =
          PodNames.nodes(Planner.adopt(deployed, foreign.facts()), NodeRole.BROKER);
      requireKeptVolumes(pod -> brokers.contains(pod.getMetadata().getName()));
    }
    String purpose = "the end of the takeover";
    AtomicReference<T> result = new AtomicReference<>();
    runWithLease(
        state,
        purpose,
        tracker,
        call -> {
          state.write(call);
          result.set(detach.apply(call.writer()));
          tracker.report("finish", "the cluster is detached from the Helm release");
          // A repeated deployment has recorded the features of the new version, which Kafka doesn't
          // use yet.
          call.state().write(StateField.FEATURES, Optional.empty());
        });
    ClusterDeployer.deploy(
            state.holdsProtocol()
                ? MigrationCopies.withoutSetting(deployed, ProtocolSetting.NAME)
                : deployed,
            TargetContext.of(options, ClusterRef.of(deployed)))
        .close();
    runWithLease(state, purpose, target.begin(), call -> state.delete(call));
    return Objects.requireNonNull(result.get());
  }

  /** Refuses the call if one of the nodes that it replaces has a claim that is being deleted. */
  private void requireKeptVolumes(Predicate<Pod> isReplaced) {
    target
        .writer()
        .requireKeptVolumes(
            foreign.all(StatefulSet.class).stream()
                .flatMap(set -> EndedPods.byDeletionOf(set).stream())
                .map(pods -> pods.filter(isReplaced))
                .toList());
  }

  /** Checks the stored settings, if brokers of the other tool will get a later version. */
  private void checkUpgrade(ClusterPlan plan, ProgressTracker tracker) {
    Optional<KafkaUpgrade> upgrade =
        KafkaUpgrade.of(List.of(foreign.version()), KafkaUpgrade.versionOf(plan));
    if (upgrade.isEmpty()) {
      return;
    }
    Map<String, Pod> pods = new HashMap<>();
    for (StatefulSet set : foreign.all(StatefulSet.class)) {
      PagedList.of(
              target
                  .client()
                  .pods()
                  .inNamespace(set.getMetadata().getNamespace())
                  .withLabelSelector(set.getSpec().getSelector()))
          .forEach(pod -> pods.put(pod.getMetadata().getName(), pod));
    }
    if (PodNames.nodes(plan, NodeRole.BROKER).stream()
        .flatMap(name -> Stream.ofNullable(pods.get(name)))
        .anyMatch(Takeover::isForeign)) {
      Predicate<String> isReady =
          name -> Optional.ofNullable(pods.get(name)).filter(PodHealth::isReady).isPresent();
      try (KubernetesAccess access = new KubernetesAccess(target, plan)) {
        new UpgradePreflight(plan.name(), upgrade.get(), target.skipped(), tracker)
            .run(Difference.serves(plan, isReady), access::admin, Map.of());
      }
    }
  }

  private static boolean isForeign(Pod pod) {
    return !pod.getMetadata().getAnnotations().containsKey(InternalLabels.NODE_HASHES);
  }

  private Optional<TakeoverState> current() {
    return TakeoverState.read(target, foreign.spec().namespaces().kafka(), foreign.release());
  }

  private void runWithLease(
      TakeoverState state, String purpose, ProgressTracker tracker, Consumer<TargetContext> work) {
    Request request =
        Request.of(state.cluster(), target.cluster().namespace(), purpose)
            .including(
                Planner.adopt(
                    foreign.spec().toBuilder().name(state.cluster()).build(), foreign.facts()))
            .accepting(Acceptance.deleting(object -> !Acceptance.holdsData(object)));
    try (Call call = Call.open(target, request)) {
      call.awaitExpiry(tracker);
      Locked locked = call.lock(tracker);
      TakeoverChecks.requireNotFinishing(
          state.cluster(), state.phase(), current().map(TakeoverState::phase));
      RetryLoop.of(
          tracker,
          () -> {
            work.accept(locked.target());
            return true;
          });
    }
  }
}
