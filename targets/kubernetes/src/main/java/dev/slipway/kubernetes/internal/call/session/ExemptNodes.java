package dev.slipway.kubernetes.internal.call.session;

import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.kubernetes.internal.call.write.KubernetesWriter;
import dev.slipway.kubernetes.internal.render.image.DataValidation;
import java.util.Set;
import java.util.TreeSet;

/**
 * The nodes that may start without data, stored in a file of their configuration. The file has
 * another field manager than the others, so a deployment doesn't delete it.
 *
 * @see DataValidation
 */
public final class ExemptNodes {
  private final KubernetesWriter writer;
  private final WorkloadPlan nodes;

  /** Creates a writer for the nodes of a workload to which {@link DataValidation} applies. */
  public ExemptNodes(KubernetesWriter writer, WorkloadPlan nodes) {
    this.writer = writer;
    this.nodes = nodes;
  }

  /**
   * Writes the names of the exempt pods, which replace all earlier ones. Nothing is written if the
   * workload has no configuration yet.
   */
  public void write(Set<String> pods) {
    new UnrenderedFile(writer, nodes, DataValidation.EXEMPT)
        .write(String.join("\n", new TreeSet<>(pods)));
  }
}
