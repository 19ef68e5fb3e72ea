package dev.slipway.kubernetes.internal.step.await;

import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.internal.call.pods.PodHealth;
import dev.slipway.kubernetes.internal.call.session.NameList;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.HashMap;
import java.util.Map;

/** Reports the states of pods during a wait, each only when it changes. */
public final class PodProgress {
  private final ProgressTracker tracker;
  private final Map<String, String> reported = new HashMap<>();

  /** The restarting pods with their positions, such as {@code broker 2 of 3}. */
  private final Map<String, String> positions = new HashMap<>();

  PodProgress(ProgressTracker tracker) {
    this.tracker = tracker;
  }

  public void beginRestart(String pod, NodeRole role, int number, int total) {
    String position = NameList.noun(role) + " " + number + " of " + total;
    positions.put(pod, position);
    tracker.report("rollout", "restarting " + position);
    tracker.report("restart", pod + " is stopping");
  }

  public void endRestart(String pod) {
    report(pod, subject(pod) + " is ready");
    positions.remove(pod);
  }

  void reportHealth(Pod pod, PodHealth health) {
    String name = pod.getMetadata().getName();
    if (!(pod.isMarkedForDeletion() && positions.containsKey(name))) {
      report(name, health.describe(subject(name)));
    }
  }

  void reportProblem(String subject, String problem) {
    report(subject, subject + ": " + problem);
  }

  void reportReady(long ready, int total) {
    if (positions.isEmpty() && ready > 0 && ready < total) {
      report("", ready + " of " + total + " pods " + (ready == 1 ? "is" : "are") + " ready");
    }
  }

  private String subject(String pod) {
    return positions.containsKey(pod) ? positions.get(pod) + " (" + pod + ")" : pod;
  }

  private void report(String key, String message) {
    if (!message.equals(reported.put(key, message))) {
      tracker.report("await", message);
    }
  }
}
