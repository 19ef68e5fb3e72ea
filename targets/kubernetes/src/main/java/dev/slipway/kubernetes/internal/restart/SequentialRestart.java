package dev.slipway.kubernetes.internal.restart;

import dev.slipway.core.plan.NodePlan;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.kubernetes.internal.session.ProgressTracker;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Restarts nodes one after the other, each as soon as the {@link RestartPolicy} allows it. */
final class SequentialRestart {
  private static final Duration SHORTEST = Duration.ofMillis(500);
  private static final Duration LONGEST = Duration.ofSeconds(5);

  private final String cluster;
  private final ProgressTracker tracker;

  SequentialRestart(String cluster, ProgressTracker tracker) {
    this.cluster = cluster;
    this.tracker = tracker;
  }

  /**
   * Restarts the nodes, and returns when the last one serves again.
   *
   * @param nodes at least one node
   * @param precautions runs before each restart
   * @param restart restarts a node and returns when it serves again
   * @throws NotReadyException if the policy doesn't allow a restart within the tracker's limit
   */
  void restartAll(
      List<NodePlan> nodes,
      RestartPolicy policy,
      Runnable precautions,
      Consumer<NodePlan> restart) {
    int last = policy.last(reason -> pause(nodes.get(0), reason, SHORTEST));
    List<NodePlan> ordered =
        nodes.stream().sorted(Comparator.comparing(node -> node.id() == last)).toList();
    for (NodePlan node : ordered) {
      precautions.run();
      Optional<String> reason = policy.whyNotNow(node);
      reason.ifPresent(first -> tracker.report("restart", node.name() + " waits: " + first));
      for (Duration interval = SHORTEST;
          reason.isPresent();
          interval = Collections.min(List.of(LONGEST, interval.plus(interval.dividedBy(4))))) {
        pause(node, reason.get(), interval);
        reason = policy.whyNotNow(node);
      }
      restart.accept(node);
    }
  }

  /**
   * Waits before the next check. Polling is necessary, since Kafka and ZooKeeper send no events
   * when a replica has caught up or a leader was elected.
   */
  private void pause(NodePlan next, String reason, Duration interval) {
    if (!tracker.sleep(interval)) {
      throw stuck(
          next, (Thread.currentThread().isInterrupted() ? "interrupted while " : "") + reason);
    }
  }

  private NotReadyException stuck(NodePlan next, String reason) {
    return new NotReadyException(
        "Cluster '"
            + cluster
            + "': the restart stopped before "
            + next.name()
            + ": "
            + reason
            + "; deploy again to continue",
        List.of());
  }
}
