package dev.slipway.kubernetes.internal.step.await;

import dev.slipway.core.internal.plan.QuorumMembers;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.QuorumPlan;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.kubernetes.internal.call.pods.LogErrorDiagnosis;
import dev.slipway.kubernetes.internal.call.pods.PodCreationFailure;
import dev.slipway.kubernetes.internal.call.pods.PodFailure;
import dev.slipway.kubernetes.internal.call.pods.PodHealth;
import dev.slipway.kubernetes.internal.call.pods.PodWatch;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Waits until the pods of a plan are ready. Meanwhile, it reports why a pod isn't ready, and it
 * throws early if the pod can't become ready by itself.
 */
public final class PodReadinessAwaiter {
  // A quota still counts a pod for a short time after its end. A policy that was just corrected
  // takes as long to reach every API server.
  private static final Duration REFUSAL_TIMEOUT = Duration.ofSeconds(8);
  // A healthy start takes less time.
  private static final Duration LOG_CHECK_INTERVAL = Duration.ofSeconds(20);
  private static final Duration MAX_CHECK_INTERVAL = Duration.ofSeconds(1);

  private final ClusterPlan plan;
  private final PodWatch watch;
  private final ProgressTracker tracker;
  private final NodeDiagnosis diagnosis;
  private final BrokerProgress progress;
  private final Consumer<Map<String, Pod>> whileWaiting;
  private final PodProgress podProgress;
  private final Set<String> ended = new HashSet<>();
  private final Set<String> toBeRestarted = new HashSet<>();
  private final Map<String, Deadline> refusedSince = new HashMap<>();
  // A failure names only these nodes. The others aren't created yet.
  private List<String> created;
  private final Deadline nextCheck = Deadline.exact(LOG_CHECK_INTERVAL);

  public PodReadinessAwaiter(
      ClusterPlan plan,
      PodWatch watch,
      ProgressTracker tracker,
      NodeDiagnosis diagnosis,
      BrokerProgress progress,
      Consumer<Map<String, Pod>> whileWaiting) {
    this.progress = progress;
    this.podProgress = new PodProgress(tracker);
    this.whileWaiting = whileWaiting;
    this.plan = plan;
    this.created = PodNames.nodes(plan);
    this.watch = watch;
    this.tracker = tracker;
    this.diagnosis = diagnosis;
  }

  /**
   * Waits until pods exist and are ready. Pods that are restarted afterwards needn't be ready, and
   * their errors don't end the wait.
   *
   * @param nodes the names of all nodes whose StatefulSets are applied
   * @param outdated the names of the pods that are restarted afterwards
   */
  public void awaitReadyOrOutdated(Collection<String> nodes, Collection<String> outdated) {
    created = List.copyOf(nodes);
    toBeRestarted.clear();
    toBeRestarted.addAll(outdated);
    awaitCondition(() -> {
      Map<String, Pod> pods = watch.pods();
      return nodes.stream()
          .allMatch(name ->
              pods.containsKey(name)
                  && (serves(name) || toBeRestarted.contains(name) || awaitsBroker(name, pods)));
    });
  }

  /**
   * Checks whether a controller may be waiting for a broker. One that has lost its data isn't ready
   * until a broker has added it to the quorum.
   */
  private boolean awaitsBroker(String name, Map<String, Pod> pods) {
    WorkloadPlan nodes = plan.workloadOf(name);
    return nodes.role() == NodeRole.CONTROLLER
        && plan.quorum() instanceof QuorumPlan.Kraft kraft
        && kraft.canChange()
        && !QuorumMembers.areChanging(kraft)
        && Optional.ofNullable(pods.get(name)).filter(PodHealth::runs).isPresent()
        && nodes.nodes().stream().filter(node -> serves(node.name())).count()
            >= nodes.minAvailable()
        && PodNames.nodes(plan, NodeRole.BROKER).stream().noneMatch(this::serves);
  }

  /**
   * Waits until pods exist.
   *
   * @param outdated the names of the pods that are restarted afterwards
   * @param deleted the uids of pods that don't count
   */
  public void awaitExisting(
      Collection<String> nodes, Collection<String> outdated, Set<String> deleted) {
    toBeRestarted.addAll(outdated);
    awaitCondition(() -> {
      Map<String, Pod> pods = watch.pods();
      return nodes.stream()
          .map(pods::get)
          .allMatch(pod -> pod != null && !deleted.contains(pod.getMetadata().getUid()));
    });
  }

  /** Waits until every pod is ready. */
  public void awaitAllReady() {
    toBeRestarted.clear();
    awaitCondition(() -> PodNames.nodes(plan).stream().allMatch(this::serves));
    tracker.report("await", "all pods are ready");
  }

  /**
   * Waits until a node has a new pod, with another uid than the given one, and this pod is ready.
   */
  public void awaitReplacement(String node, String uid) {
    toBeRestarted.remove(node);
    awaitCondition(() ->
        serves(node)
            && !Optional.ofNullable(watch.pods().get(node))
                .map(pod -> pod.getMetadata().getUid().equals(uid))
                .orElse(true));
  }

  /** Waits until the pod of a node runs, so that it has its Kubernetes node and its volume. */
  public void awaitRunning(String node) {
    awaitCondition(
        () -> Optional.ofNullable(watch.pods().get(node)).filter(PodHealth::runs).isPresent());
  }

  /** Waits until no pod has one of these names. */
  public void awaitGone(Collection<String> names) {
    awaitCondition(() -> names.stream().noneMatch(watch.pods()::containsKey));
  }

  /**
   * Waits until each of these nodes is ready, or can't become ready without a restart. A pod that
   * still runs and was ready since its start may recover by itself.
   *
   * @return false if the limit passed before
   */
  public boolean awaitRecovery(Collection<String> nodes, Duration timeout) {
    Duration limit = timeout.compareTo(tracker.left()) < 0 ? timeout : tracker.left();
    return awaitWithin(limit, () -> nodes.stream().noneMatch(this::mayRecover));
  }

  /** Checks whether a pod isn't ready, but was since its start, and still runs. */
  public boolean mayRecover(String node) {
    return Optional.ofNullable(watch.pods().get(node)).filter(PodHealth::lapsed).isPresent();
  }

  public PodProgress podProgress() {
    return podProgress;
  }

  public boolean serves(String node) {
    return watch.isReady(node);
  }

  private void awaitCondition(BooleanSupplier condition) {
    BooleanSupplier checked =
        () -> {
          boolean done = condition.getAsBoolean();
          if (!done) {
            check();
          }
          return done;
        };
    // Progress begins the limit anew during a wait.
    while (!awaitWithin(tracker.left(), checked)) {
      if (tracker.left().compareTo(MAX_CHECK_INTERVAL) < 0) {
        throw failure(" is not ready within " + tracker.limit().toSeconds() + " s");
      }
    }
  }

  /**
   * Waits until none of these brokers is loading its logs, since a restart would begin that again.
   */
  public void awaitLoadedLogs(Collection<String> nodes) {
    if (!tracker.deadline().until(MAX_CHECK_INTERVAL, () -> haveLoadedLogs(nodes))) {
      throw failure(
          ": a broker has made no progress in loading its log segments for "
              + tracker.limit().toSeconds()
              + " s");
    }
  }

  /** Checks whether a broker is loading its logs. */
  public boolean loadsLogs(String node) {
    return progress.recovers(node);
  }

  private boolean haveLoadedLogs(Collection<String> nodes) {
    if (nodes.stream().anyMatch(progress::recovers)) {
      progress.poll();
    }
    return nodes.stream().noneMatch(progress::recovers);
  }

  private boolean awaitWithin(Duration limit, BooleanSupplier condition) {
    try {
      return watch.await(limit, MAX_CHECK_INTERVAL, condition);
    } catch (InterruptedException e) {
      throw PodWatch.interrupted(plan.name(), e);
    }
  }

  private void check() {
    Map<String, Pod> pods = watch.pods();
    progress.poll();
    whileWaiting.accept(pods);
    boolean permanent = false;
    for (String name : PodNames.nodes(plan)) {
      Optional<Pod> pod = Optional.ofNullable(pods.get(name));
      Optional<PodHealth> health = pod.flatMap(PodHealth::of);
      health.ifPresent(now -> podProgress.reportHealth(pod.orElseThrow(), now));
      boolean healsNot =
          health.map(PodHealth::permanent).orElse(false)
              || pod.map(there -> detectFatalExit(name, there)).orElse(false)
              // Kubernetes warns of the image with which a broker is stopped.
              || (pod.filter(PodHealth::isStopping).isEmpty()
                  && detectLastingRefusal(name, pod.isPresent()));
      permanent |= healsNot && !toBeRestarted.contains(name);
    }
    if (permanent) {
      throw failure(
          " can't become ready, since a pod has an error that waiting won't resolve. Correct the error, and deploy again");
    }
    podProgress.reportReady(
        created.stream()
            .map(pods::get)
            .filter(pod -> pod != null && PodHealth.isReady(pod))
            .count(),
        created.size());
    if (nextCheck.passed()) {
      diagnosis
          .lostQuorum()
          .or(() -> diagnosis.emptyBrokers().blocking())
          .map(Object::toString)
          .or(diagnosis::missingStorageClass)
          .ifPresent(loss -> {
            throw failure(" can't become ready\n  - " + loss);
          });
      PodNames.nodes(plan).stream()
          .filter(name -> !serves(name))
          .filter(name -> Optional.ofNullable(pods.get(name)).map(PodHealth::runs).orElse(false))
          .forEach(name ->
              diagnosis
                  .line(name)
                  .ifPresent(line -> podProgress.reportProblem(name + " (log)", line)));
      nextCheck.restart();
    }
  }

  /**
   * Checks whether a server has ended with an error that another start can't resolve. Each end is
   * checked once, unless the pod is ready again.
   */
  private boolean detectFatalExit(String name, Pod pod) {
    Optional<String> end = PodHealth.ended(pod);
    if (end.isEmpty() || !ended.add(end.get()) || PodHealth.isReady(pod)) {
      return false;
    }
    Optional<LogErrorDiagnosis> line = diagnosis.readExitError(name);
    line.ifPresent(error -> podProgress.reportProblem(name, error.toString()));
    return line.map(LogErrorDiagnosis::permanent).orElse(false);
  }

  /** Checks whether Kubernetes keeps refusing to create a pod, such as because of a quota. */
  private boolean detectLastingRefusal(String name, boolean there) {
    List<Event> warnings =
        diagnosis.warnings(name).stream()
            .filter(watch::isNew)
            // Probes fail at the beginning of every start.
            .filter(event -> !"Unhealthy".equals(event.getReason()))
            // A StatefulSet reports this for a moment whenever a claim is replaced.
            .filter(event ->
                !String.valueOf(event.getMessage()).matches(".* pvc \\S+ is being deleted"))
            .toList();
    if (warnings.isEmpty()) {
      return false;
    }
    String newest = PodFailure.text(warnings.get(0));
    if (there) {
      refusedSince.remove(name);
      podProgress.reportProblem(name + " (warning)", newest);
      return false;
    }
    podProgress.reportProblem(name, PodCreationFailure.explained(newest));
    if (!PodCreationFailure.of(newest).lasting()) {
      refusedSince.remove(name);
      return false;
    }
    return refusedSince.computeIfAbsent(name, first -> Deadline.exact(REFUSAL_TIMEOUT)).passed();
  }

  private NotReadyException failure(String what) {
    return new NotReadyException(
        FailureCode.NODES_NOT_READY,
        "Cluster '" + plan.name() + "'" + what,
        created.stream().filter(name -> !serves(name)).map(diagnosis::of).toList());
  }
}
