package dev.slipway.kubernetes.internal.engine;

import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.kubernetes.internal.call.session.ClusterRef;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A place in the queue of the threads that update a cluster through one client. They take turns in
 * the order of their calls, and only the first one waits in the queue of the Lease.
 */
final class UpdateQueue implements AutoCloseable {
  private static final Map<Key, Deque<UpdateQueue>> QUEUES = new HashMap<>();

  private final Key key;
  private final ProgressTracker tracker;
  private final Deque<UpdateQueue> queue;

  private record Key(KubernetesClient client, ClusterRef cluster) {}

  UpdateQueue(TargetContext target, ProgressTracker tracker) {
    this.key = new Key(target.options().client(), target.cluster());
    this.tracker = tracker;
    synchronized (QUEUES) {
      queue = QUEUES.computeIfAbsent(key, first -> new ArrayDeque<>());
      queue.add(this);
    }
  }

  void awaitTurn() {
    synchronized (QUEUES) {
      if (!tracker.deadline().await(QUEUES, () -> equals(queue.peek()))) {
        throw new NotReadyException(
            FailureCode.CONCURRENT_CHANGE,
            key.cluster().prefix()
                + "the update timed out while it waited for an earlier update(...) in this JVM; nothing was changed\n  fix: repeat the call",
            List.of());
      }
    }
  }

  /** Gives the place up for the Lease, and begins the time limits of all others anew. */
  void leave() {
    synchronized (QUEUES) {
      queue.forEach(place -> place.tracker.beginAnew());
      close();
    }
  }

  @Override
  public void close() {
    synchronized (QUEUES) {
      if (queue.remove(this) && queue.isEmpty()) {
        QUEUES.remove(key);
      }
      QUEUES.notifyAll();
    }
  }
}
