package dev.slipway.kubernetes.internal.step.difference;

import dev.slipway.core.plan.NodePlan;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.kubernetes.internal.call.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.call.pods.PodHealth;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.render.image.DataValidation;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Determines which ZooKeeper servers or controllers may start without data: all of them until their
 * quorum has served for the first time, and none afterwards.
 */
public final class FirstStarts {
  private FirstStarts() {}

  /**
   * Returns the names of the pods that may start without data, in the state that a deployment
   * finds.
   *
   * @return empty if all may
   */
  public static Optional<Set<String>> exempt(WorkloadPlan nodes, ExistingObjects observed) {
    Optional<Set<String>> written = written(nodes, observed);
    if (written.isPresent()) {
      return written;
    }
    if (pods(nodes, observed).anyMatch(PodHealth::isReady)) {
      // Clusters that were deployed by old versions of Slipway don't have this information.
      return Optional.of(Set.of());
    }
    if (pods(nodes, observed).findAny().isPresent()
        || observed.all(StatefulSet.class).anyMatch(set -> isOf(nodes, set))) {
      return Optional.empty();
    }
    // The volumes are left from a deleted cluster. A node whose volume is missing has lost its
    // data.
    Set<String> kept =
        nodes.nodes().stream()
            .map(NodePlan::name)
            .filter(node ->
                observed
                    .all(PersistentVolumeClaim.class)
                    .anyMatch(claim -> PodNames.isClaimOf(claim.getMetadata().getName(), node)))
            .collect(Collectors.toSet());
    return Optional.of(kept).filter(names -> names.size() >= nodes.minAvailable());
  }

  /** Checks whether no pod may start without data, as after the first complete deployment. */
  public static boolean areOver(WorkloadPlan nodes, ExistingObjects observed) {
    return written(nodes, observed).filter(Set::isEmpty).isPresent();
  }

  private static Optional<Set<String>> written(WorkloadPlan nodes, ExistingObjects observed) {
    return observed
        .all(HasMetadata.class)
        .filter(object -> object instanceof ConfigMap || object instanceof Secret)
        .filter(object -> isOf(nodes, object))
        .flatMap(object -> DataValidation.exempt(object).stream())
        .findFirst();
  }

  private static boolean isOf(WorkloadPlan nodes, HasMetadata object) {
    return object.getMetadata().getName().equals(nodes.name())
        && object.getMetadata().getNamespace().equals(nodes.identity().namespace());
  }

  private static Stream<Pod> pods(WorkloadPlan nodes, ExistingObjects observed) {
    Set<String> names = nodes.nodes().stream().map(NodePlan::name).collect(Collectors.toSet());
    return observed.all(Pod.class).filter(pod -> names.contains(pod.getMetadata().getName()));
  }
}
