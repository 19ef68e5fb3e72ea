package dev.slipway.core.target;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.problem.InvalidPlanException;
import dev.slipway.core.problem.NotReadyException;

/**
 * Launches the clusters of one test run. It is safe for use by several threads. Each cluster is
 * removed with {@link Deployment#deleteWithVolumes()}, or with {@link Deployment#closeAndKeep()} if
 * a test has failed and the user has chosen to keep failed clusters.
 */
public interface TestTarget extends AutoCloseable {
  /**
   * The cluster that a test needs.
   *
   * @param spec the specification of the cluster
   * @param oneProcessPerNode whether each node needs a process of its own, so that it can be killed
   *     and paused separately
   * @param reused whether to reuse the cluster of an earlier run if there is one, and to keep it
   *     for the next run. {@link Deployment#isReused()} returns whether the target does so.
   * @param networkFaults whether the test calls {@link Deployment#network(int)}
   */
  record Request(
      ClusterSpec spec, boolean oneProcessPerNode, boolean reused, boolean networkFaults) {}

  /**
   * Launches a cluster and waits until it works. Several clusters with the same name may run at the
   * same time, and must not affect each other.
   *
   * @throws InvalidPlanException if the specification can't be planned; nothing has been started
   *     then
   * @throws NotReadyException if the cluster doesn't start; nothing is left of it then
   */
  Deployment deploy(Request request);

  /**
   * Removes the resources of the run itself, after its clusters have been closed. Clusters that
   * {@link Deployment#endsWithProcess() end with the process} may be closed later, or by the end of
   * the process.
   */
  @Override
  void close();
}
