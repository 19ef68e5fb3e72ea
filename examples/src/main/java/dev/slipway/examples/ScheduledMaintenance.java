package dev.slipway.examples;

import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.change.Changes;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;

/** An example of a program for a CronJob, described in {@code docs/scheduled-maintenance.md}. */
public final class ScheduledMaintenance {
  private ScheduledMaintenance() {}

  /**
   * Maintains a cluster, and prints what has changed. The job fails if a change was refused.
   *
   * @param arguments the name of the cluster and the namespace of its brokers
   */
  public static void main(String[] arguments) {
    if (arguments.length != 2) {
      throw new IllegalArgumentException("Pass the name of a cluster and its namespace.");
    }
    try (KubernetesClient client = new KubernetesClientBuilder().build()) {
      Changes changes = KubernetesTarget.of(client).maintain(arguments[0], arguments[1]);
      System.out.println(changes);
      if (changes.changes().stream().anyMatch(change -> change.action() == Changes.Action.REFUSE)) {
        throw new IllegalStateException(
            "Slipway refused some changes of cluster " + arguments[0] + ". See the output above.");
      }
    }
  }
}
