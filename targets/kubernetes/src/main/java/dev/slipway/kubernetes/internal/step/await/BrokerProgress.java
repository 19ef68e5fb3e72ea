package dev.slipway.kubernetes.internal.step.await;

import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.admin.ClusterAdmin.Backlog;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.plan.BrokerPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.internal.call.access.KubernetesAccess;
import dev.slipway.kubernetes.internal.call.pods.BrokerShutdown;
import dev.slipway.kubernetes.internal.call.pods.LogRecovery;
import dev.slipway.kubernetes.internal.call.pods.PodHealth;
import dev.slipway.kubernetes.internal.call.pods.PodLog;
import dev.slipway.kubernetes.internal.call.pods.PodWatch;
import dev.slipway.kubernetes.internal.call.session.CallThreads;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.call.write.KubernetesWriter;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Watches brokers that run but aren't ready. While one recovers its logs or catches up, it reports
 * that and begins the time limit anew.
 */
public final class BrokerProgress {
  private static final Duration INTERVAL = Duration.ofSeconds(5);
  private static final Duration STALL = Duration.ofMinutes(1);
  private static final int LINES = 200;

  private final KubernetesWriter writer;
  private final KubernetesAccess access;
  private final PodWatch watch;
  private final ProgressTracker tracker;
  private final Map<String, Backlog> minBacklogs = new ConcurrentHashMap<>();
  private final Map<String, Deadline> stalls = new ConcurrentHashMap<>();
  private final Map<String, Integer> earlierRestarts = new ConcurrentHashMap<>();
  private final Set<String> restarted = ConcurrentHashMap.newKeySet();
  private final Set<String> withOtherLeaders = ConcurrentHashMap.newKeySet();
  private CompletableFuture<Void> running = CompletableFuture.completedFuture(null);
  private Deadline pause;

  /**
   * Creates the watch.
   *
   * @param isNew whether the cluster is being created. Its brokers seldom have logs, so the first
   *     check comes later
   */
  public BrokerProgress(
      KubernetesWriter writer,
      KubernetesAccess access,
      PodWatch watch,
      ProgressTracker tracker,
      boolean isNew) {
    this.pause = Deadline.exact(isNew ? tracker.limit().dividedBy(4) : INTERVAL);
    this.writer = writer;
    this.access = access;
    this.watch = watch;
    this.tracker = tracker;
  }

  /** Begins a check if one is due. It has its own thread, since brokers may not respond. */
  public void poll() {
    if (!running.isDone() || !pause.passed()) {
      return;
    }
    pause = Deadline.exact(INTERVAL);
    Map<String, Pod> pods = watch.pods();
    running =
        CompletableFuture.runAsync(
            () -> check(pods),
            task -> CallThreads.factory("slipway-progress").newThread(task).start());
  }

  private void check(Map<String, Pod> pods) {
    for (BrokerPlan broker : access.plan().brokers()) {
      Pod pod = pods.get(broker.name());
      if (pod == null
          || !PodHealth.runs(pod)
          || PodHealth.isReady(pod)
          || PodHealth.isStopping(pod)) {
        continue;
      }
      Optional<String> recovery = recovery(broker.name());
      if (recovery.isPresent()) {
        // A broker that fails in each recovery makes no progress.
        if (restarts(pod) < 2) {
          tracker.reach(recovery.get());
        }
        tracker.report("await", broker.name() + " is loading its log segments");
      } else if (access.plan().brokers().stream().anyMatch(other -> watch.isReady(other.name()))) {
        try (ClusterAdmin admin = access.admin()) {
          admin
              .backlog(broker.id())
              .filter(backlog -> backlog.replicas() > 0)
              .ifPresent(backlog -> {
                report(pod, backlog);
                restartIfStalled(broker, pod, admin);
              });
        }
      }
    }
  }

  /** Returns the restarts of a container since this deployment has first seen its pod. */
  private int restarts(Pod pod) {
    return PodHealth.restarts(pod)
        - earlierRestarts.computeIfAbsent(
            pod.getMetadata().getUid(), first -> PodHealth.restarts(pod));
  }

  private void report(Pod pod, Backlog now) {
    Backlog before = minBacklogs.get(pod.getMetadata().getUid());
    if (before == null || now.replicas() < before.replicas() || now.bytes() < before.bytes()) {
      minBacklogs.put(
          pod.getMetadata().getUid(),
          before == null
              ? now
              : new Backlog(
                  Math.min(now.replicas(), before.replicas()),
                  Math.min(now.bytes(), before.bytes())));
      stalls.put(pod.getMetadata().getUid(), Deadline.exact(STALL));
      if (before != null) {
        tracker.beginAnew();
      }
    }
    tracker.report("await", pod.getMetadata().getName() + " has " + now);
  }

  /**
   * Helps a broker that doesn't catch up during a migration. The controllers take over while the
   * last broker starts, and a leader can then lose its request to add the broker to the replicas in
   * sync. First the partitions get other leaders. Then the broker restarts once, since controllers
   * send all states again to a broker that registers.
   */
  private void restartIfStalled(BrokerPlan broker, Pod pod, ClusterAdmin admin) {
    Deadline stall = stalls.get(pod.getMetadata().getUid());
    if (access.plan().spec().migration().isEmpty() || stall == null || !stall.passed()) {
      return;
    }
    if (withOtherLeaders.add(pod.getMetadata().getUid())
        && admin.changeLeadersOf(broker.id()) > 0) {
      tracker.report(
          "await",
          broker.name() + " doesn't catch up, so other leaders were elected for its partitions");
      stall.restart();
      tracker.beginAnew();
    } else if (admin.whyNotRestart(broker.id()).isEmpty() && restarted.add(broker.name())) {
      tracker.report("restart", broker.name() + " restarts, since its replicas don't catch up");
      new BrokerShutdown(writer, access.plan(), tracker).delete(pod);
      tracker.beginAnew();
    }
  }

  /** Checks whether a broker runs and is loading its logs. */
  public boolean recovers(String node) {
    return access.plan().workloadOf(node).role() == NodeRole.BROKER
        && Optional.ofNullable(watch.pods().get(node))
            .filter(pod -> PodHealth.runs(pod) && !PodHealth.isReady(pod) && restarts(pod) < 2)
            .isPresent()
        && recovery(node).isPresent();
  }

  private Optional<String> recovery(String broker) {
    return LogRecovery.in(
        PodLog.tail(
            writer.client(),
            PodNames.namespace(access.plan(), NodeRole.BROKER),
            broker,
            NodeRole.BROKER,
            LINES));
  }
}
