package dev.slipway.kubernetes.internal.step.restart;

import dev.slipway.core.plan.NodePlan;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Optional;

/** The actions that turn the restart of a node into the replacement of its volume. */
public interface VolumeReplacement {

  /** Shows that the node can get a new volume for its data. */
  void prepare(NodePlan node);

  /** Begins that for the node that is likely to follow, and doesn't wait. */
  void anticipate(NodePlan next);

  /** Returns the reason why the node must keep its volume at the moment; empty if it needn't. */
  Optional<String> whyNotNow(NodePlan node);

  /** Runs the restart, which returns when the node has copied its data. */
  void copy(NodePlan node, Runnable restart);

  /** Deletes the node's claim and its pod. */
  void delete(NodePlan node, Pod pod);
}
