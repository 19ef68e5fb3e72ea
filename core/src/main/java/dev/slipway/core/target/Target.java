package dev.slipway.core.target;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.problem.InvalidPlanException;
import dev.slipway.core.problem.NotReadyException;
import java.util.Optional;

/**
 * An environment in which clusters are launched, such as Kubernetes or the local machine.
 *
 * @param <D> the type of the running cluster
 */
public interface Target<D extends Deployment> {
  /** Returns the name of the target in plans and problems. */
  String name();

  /**
   * Launches a cluster and waits until it works: the quorum is available, every broker is
   * registered, and every topic exists.
   *
   * @throws InvalidPlanException if the specification can't be planned for this target; nothing has
   *     been started then
   * @throws NotReadyException if the cluster doesn't start; the message describes what is left of
   *     it
   */
  D deploy(ClusterSpec spec);

  /**
   * Returns a readable description of the location of a cluster with this specification. Two
   * clusters with the same location are the same cluster, so deleting one deletes the other. If the
   * result is empty, each cluster has a location of its own.
   */
  default Optional<String> place(ClusterSpec spec) {
    return Optional.empty();
  }

  /**
   * Checks whether a cluster or its volumes are at the {@linkplain #place location} of a
   * specification already. Test fixtures don't delete such a cluster.
   */
  default boolean exists(ClusterSpec spec) {
    return false;
  }
}
