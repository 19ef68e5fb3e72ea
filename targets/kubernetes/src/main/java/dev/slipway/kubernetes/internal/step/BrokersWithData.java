package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.kubernetes.internal.call.session.UnrenderedFile;
import dev.slipway.kubernetes.internal.call.write.KubernetesWriter;
import dev.slipway.kubernetes.internal.render.image.NodeAgent;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;

/**
 * Records the brokers with volumes that have served, in a file of their configuration. From it, the
 * agent in a broker with an empty volume knows that the cluster isn't new.
 */
final class BrokersWithData {
  private BrokersWithData() {}

  /** Records what the existing objects show, before pods are created. */
  static void keep(KubernetesWriter writer, Difference difference) {
    Set<String> names = ServedBrokers.of(difference);
    if (!names.isEmpty()) {
      write(writer, difference.rendered().plan(), names);
    }
  }

  static void write(KubernetesWriter writer, ClusterPlan plan, Collection<String> names) {
    ServedBrokers.brokers(plan)
        .ifPresent(nodes ->
            new UnrenderedFile(writer, nodes, NodeAgent.BROKERS_WITH_DATA)
                .write(String.join("\n", new TreeSet<>(names))));
  }
}
