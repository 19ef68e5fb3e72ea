package dev.slipway.kubernetes.internal.render;

import dev.slipway.core.model.NodeRequirement;
import dev.slipway.kubernetes.internal.render.image.RackLookup;
import dev.slipway.kubernetes.internal.render.image.Workload;
import dev.slipway.kubernetes.internal.render.template.PodTemplates;
import dev.slipway.kubernetes.spi.RenderContext;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraint;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Determines the Kubernetes nodes on which the pods of one kind may run. */
final class Placement {
  private final Workload workload;
  private final RenderContext context;

  Placement(Workload workload, RenderContext context) {
    this.workload = workload;
    this.context = context;
  }

  /** Returns the labels that a Kubernetes node must have: the user's and those of contributions. */
  Map<String, String> machineLabels() {
    Map<String, String> labels = new TreeMap<>(workload.placement().nodeSelector());
    labels.putAll(workload.added().machineLabels());
    return labels;
  }

  /**
   * Returns the affinity to nodes and the anti-affinity to other pods. A broker with a rack needs a
   * node with its label.
   */
  @Nullable Affinity affinity() {
    return template()
        .affinity(
            Stream.concat(
                    workload.placement().nodeAffinity().stream(),
                    RackLookup.label(workload).map(NodeRequirement::exists).stream())
                .distinct()
                .toList(),
            workload.added().apart())
        .orElse(null);
  }

  /** Returns the spread. API servers before 1.27 don't support a minimum number of domains. */
  List<TopologySpreadConstraint> spread() {
    return template().spread(context.version().atLeast(1, 27));
  }

  List<Toleration> tolerations() {
    return template().tolerations();
  }

  private PodTemplates template() {
    return new PodTemplates(workload.placement(), context.selector(workload.role()));
  }
}
