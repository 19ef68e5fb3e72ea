package dev.slipway.kubernetes.internal.step;

import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.internal.call.changeset.ChangeStep;
import dev.slipway.kubernetes.internal.call.session.RbacPermission;
import dev.slipway.kubernetes.internal.call.write.Effect;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import java.util.List;
import java.util.Set;

/**
 * A step of a deployment. It owns its part of a cluster: the difference with its risks, the
 * permissions, the preconditions, what the gate admits, and the requests. {@link
 * DeploymentSteps#ALL} has the steps in order.
 */
interface DeploymentStep {

  /** Returns the kind that the events of this step have. */
  Step.Kind kind();

  /** Returns the changes that follow from the planned and the existing objects alone. */
  default List<ChangeStep> changes(Difference difference) {
    return List.of();
  }

  /**
   * Returns all work of this step: the {@link #changes}, what differs in the running cluster, and
   * what an interrupted call has left. A diff lists it, and a deployment runs no step without any.
   */
  default Work inspect(ClusterInspection cluster) {
    return Work.of(changes(cluster.difference()));
  }

  /** Returns the permissions that this step needs besides those of every deployment. */
  default Set<RbacPermission> permissions(Difference difference) {
    return Set.of();
  }

  /** Throws if the step is impossible in the present state, for a diff too. Nothing is changed. */
  default void require(ClusterInspection cluster) {}

  /** Throws if the work needs a consent that a call without an approval lacks. */
  default void requireConsent(ClusterInspection cluster) {}

  /** Returns what Kubernetes or Kafka would refuse. A diff lists it, and a deployment fails. */
  default List<Refusal> refusals(ClusterInspection cluster) {
    return List.of();
  }

  /**
   * Checks whether the gate admits an effect for this step. It admits planned or approved values of
   * topics, settings and users for all steps.
   */
  default boolean admits(Effect effect, Consent consent) {
    return false;
  }

  /**
   * Carries out the work, and returns when the next step may begin. Changes that are already made
   * are skipped, so that a later deployment can continue an interrupted one.
   */
  void run(Rollout rollout);

  /** Checks or awaits the result of this step if no step runs. Nothing is changed. */
  default void confirm(ClusterInspection cluster) {}
}
