package dev.slipway.kubernetes.internal.step.restart;

import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.plan.NodePlan;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Restarts nodes one after the other, each as soon as the {@link RestartPolicy} allows it. */
final class SequentialRestart {
  private static final int CHECKED_AT_ONCE = 5;

  /** The wait after which the leader may restart before other nodes. */
  private static final Duration WAIT_BEFORE_LEADER = Duration.ofMinutes(1);

  private static final Duration MIN_INTERVAL = Duration.ofMillis(500);
  private static final Duration MAX_INTERVAL = Duration.ofSeconds(5);

  private final String cluster;
  private final ProgressTracker tracker;
  private final Function<NodePlan, Map<NodePlan, String>> unreachableOthers;
  private final Consumer<NodePlan> whileDelayed;

  private Optional<NodePlan> following = Optional.empty();

  SequentialRestart(String cluster, ProgressTracker tracker) {
    this(cluster, tracker, node -> Map.of(), node -> {});
  }

  SequentialRestart(
      String cluster,
      ProgressTracker tracker,
      Function<NodePlan, Map<NodePlan, String>> unreachableOthers,
      Consumer<NodePlan> whileDelayed) {
    this.unreachableOthers = unreachableOthers;
    this.whileDelayed = whileDelayed;
    this.cluster = cluster;
    this.tracker = tracker;
  }

  /**
   * Restarts the nodes, and returns when the last one serves again.
   *
   * @param nodes at least one node
   * @param precautions runs before each restart, and again after a delay; the first time before the
   *     order is read
   * @param restart restarts a node and returns when it serves again
   * @throws NotReadyException if the policy doesn't allow a restart within the tracker's limit
   */
  void restartAll(
      List<NodePlan> nodes,
      RestartPolicy policy,
      Runnable precautions,
      Consumer<NodePlan> restart) {
    precautions.run();
    // Polling is necessary, since Kafka and ZooKeeper send no events when a leader was elected or a
    // replica has caught up.
    RestartPolicy.Last known =
        tracker.deadline().poll(MIN_INTERVAL, policy::last, now -> now.id().isPresent());
    int last = known.id().orElseThrow(() -> stuck(nodes.get(0), known.whyUnknown()));
    List<NodePlan> remaining = new ArrayList<>(nodes);
    remaining.sort(Comparator.comparing(node -> node.id() == last));
    while (!remaining.isEmpty()) {
      if (remaining.size() < nodes.size()) {
        precautions.run();
      }
      Turn turn = awaitTurn(remaining, next(remaining), last, policy);
      while (turn.isDelayed()) {
        precautions.run();
        turn = awaitTurn(remaining, turn.node(), last, policy);
      }
      NodePlan node = turn.node();
      remaining.remove(node);
      following = remaining.stream().findFirst();
      policy.restart(node, () -> restart.accept(node));
    }
  }

  /** Returns the node that is likely to restart after the present one. */
  Optional<NodePlan> following() {
    return following;
  }

  /** Waits until nothing speaks against the restart of a node whose turn it is. */
  void await(NodePlan node, Supplier<Optional<String>> whyNotNow) {
    Optional<String> reason = whyNotNow.get();
    if (reason.isPresent()) {
      tracker.report("restart", "the restart of " + node.name() + " waits: " + reason.get());
      tracker
          .deadline()
          .poll(MIN_INTERVAL, MAX_INTERVAL, whyNotNow::get, Optional::isEmpty)
          .ifPresent(last -> {
            throw stuck(node, last);
          });
    }
  }

  /** Prefers a node that clients can't reach, since its restart may repair it. */
  private NodePlan next(List<NodePlan> remaining) {
    NodePlan first = remaining.get(0);
    if (remaining.size() == 1) {
      return first;
    }
    return remaining.stream()
        .filter(unreachableOthers.apply(first)::containsKey)
        .findFirst()
        .orElse(first);
  }

  /** A node that may restart, and whether that took a wait. */
  private record Turn(NodePlan node, boolean isDelayed) {}

  /**
   * Waits until the preferred node or another one may restart. The other one may be the reason for
   * the wait.
   */
  private Turn awaitTurn(
      List<NodePlan> remaining, NodePlan preferred, int last, RestartPolicy policy) {
    List<NodePlan> others = new ArrayList<>(remaining);
    others.remove(preferred);
    Deadline shortWait =
        Deadline.exact(Collections.min(List.of(WAIT_BEFORE_LEADER, tracker.limit().dividedBy(4))));
    List<String> reasons = new ArrayList<>();
    Optional<NodePlan> allowed =
        tracker
            .deadline()
            .poll(
                MIN_INTERVAL,
                MAX_INTERVAL,
                () -> {
                  // The others come first, so that none is chosen because the cluster has just
                  // recovered.
                  Optional<NodePlan> other =
                      reasons.isEmpty()
                          ? Optional.empty()
                          : anyAllowed(
                              others,
                              node ->
                                  (node.id() != last || shortWait.passed())
                                      && policy.whyNotNow(node).isEmpty());
                  Optional<String> reason =
                      unreachableOthers.apply(preferred).values().stream()
                          .findFirst()
                          .or(() -> policy.whyNotNow(preferred));
                  if (reason.isEmpty()) {
                    return Optional.of(preferred);
                  }
                  if (reasons.isEmpty()) {
                    tracker.report(
                        "restart",
                        "the restart of " + preferred.name() + " waits: " + reason.get());
                  }
                  reasons.add(reason.get());
                  whileDelayed.accept(preferred);
                  return other;
                },
                Optional::isPresent);
    return new Turn(
        allowed.orElseThrow(() -> stuck(preferred, reasons.get(reasons.size() - 1))),
        !reasons.isEmpty());
  }

  /**
   * Checks some nodes, and moves them to the end of the list. Each check may read all partitions.
   */
  private Optional<NodePlan> anyAllowed(List<NodePlan> nodes, Predicate<NodePlan> mayRestart) {
    Optional<NodePlan> allowed =
        nodes.stream()
            .limit(CHECKED_AT_ONCE)
            .filter(node ->
                !tracker.deadline().passed()
                    && mayRestart.test(node)
                    && unreachableOthers.apply(node).isEmpty())
            .findFirst();
    Collections.rotate(nodes, -Math.min(CHECKED_AT_ONCE, nodes.size()));
    return allowed;
  }

  private NotReadyException stuck(NodePlan next, String reason) {
    return new NotReadyException(
        FailureCode.TIMED_OUT,
        "Cluster '"
            + cluster
            + "': the rolling restart stopped before "
            + next.name()
            + ", which can't restart safely: "
            + (Thread.currentThread().isInterrupted() ? "interrupted while " : "")
            + reason
            + "\n  fix: remove this cause, and repeat the call to continue",
        List.of());
  }
}
