package dev.slipway.kubernetes.internal.session;

import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.kubernetes.internal.image.DataValidation;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Set;
import java.util.TreeSet;

/**
 * The nodes that may start without data, stored in a file of their configuration. The file has
 * another field manager than the others, so a deployment doesn't delete it.
 *
 * @see DataValidation
 */
public final class ExemptNodes {
  private final KubernetesClient client;
  private final WorkloadPlan nodes;

  /** Creates a writer for the nodes of a workload to which {@link DataValidation} applies. */
  public ExemptNodes(KubernetesClient client, WorkloadPlan nodes) {
    this.client = client;
    this.nodes = nodes;
  }

  /**
   * Writes the names of the exempt pods, which replace all earlier ones. Nothing is written if the
   * workload has no configuration yet.
   */
  public void write(Set<String> pods) {
    new UnrenderedFile(client, nodes, DataValidation.EXEMPT)
        .write(String.join("\n", new TreeSet<>(pods)));
  }
}
