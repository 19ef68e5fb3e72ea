package dev.slipway.kubernetes.internal.render.image;

import dev.slipway.core.internal.layout.NodeLayout;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.NodeRole;
import java.util.Optional;

/**
 * The parts of a layout on which the data of a volume depends. Its claim has them, since it may
 * outlive the cluster.
 */
public final class DataLayout {
  /** The annotation of a PersistentVolumeClaim. It is missing if the layout is the default. */
  public static final String ANNOTATION = "slipway.dev/layout";

  private DataLayout() {}

  /** Returns the value of the annotation; empty for the default. */
  public static Optional<String> of(ClusterSpec spec, NodeRole role) {
    return Optional.of(text(NodeLayout.of(spec, role)))
        .filter(text -> !text.equals(text(NodeLayout.byDefault(spec.name(), role))));
  }

  private static String text(NodeLayout layout) {
    return "statefulSet=%s firstId=%s dataFolder=%s component=%s"
        .formatted(layout.statefulSet(), layout.firstId(), layout.dataFolder(), layout.component());
  }
}
