package dev.slipway.kubernetes.internal.step.difference;

import dev.slipway.core.internal.layout.NodeLayout;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.kubernetes.internal.call.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.step.planning.RenderedPlan;
import dev.slipway.kubernetes.spi.ProviderSource;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The existing and the planned number of brokers.
 *
 * @param layout the layout of the brokers
 * @param currentReplicas the existing number, or the planned one if there are no brokers
 * @param desiredReplicas the planned number
 */
public record Scaling(NodeLayout layout, int currentReplicas, int desiredReplicas) {
  /**
   * Determines the existing number as the highest one that any source has. The StatefulSet is
   * missing while one of its nodes is stopped, users may have scaled it, and an interrupted change
   * has already stored a lower number.
   */
  static Scaling of(RenderedPlan rendered, ExistingObjects observed, ProviderSource providers) {
    WorkloadPlan brokers = rendered.plan().workload(NodeRole.BROKER).orElseThrow();
    Stream<Integer> deployed =
        observed.spec(rendered.plan().name(), providers).stream()
            .map(spec -> spec.kafka().brokers());
    return new Scaling(
        NodeLayout.of(rendered.plan().spec(), NodeRole.BROKER),
        Stream.concat(seen(brokers.name(), observed), deployed)
            .max(Integer::compare)
            .orElse(brokers.replicas()),
        brokers.replicas());
  }

  /** Returns the number of nodes according to the StatefulSet and according to each of its pods. */
  public static Stream<Integer> seen(String workload, ExistingObjects observed) {
    Stream<Integer> made =
        observed
            .all(StatefulSet.class)
            .filter(set -> set.getMetadata().getName().equals(workload))
            .map(set -> set.getSpec().getReplicas());
    Stream<Integer> running =
        observed
            .all(Pod.class)
            .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null)
            .map(pod -> pod.getMetadata().getName())
            .filter(pod -> pod.matches(workload + "-\\d+"))
            .map(pod -> Integer.parseInt(pod.substring(workload.length() + 1)) + 1);
    return Stream.concat(made, running);
  }

  /** Returns the ids of the brokers that are to be removed. */
  public List<Integer> leaving() {
    return IntStream.range(desiredReplicas, currentReplicas).mapToObj(layout::id).toList();
  }

  /** Checks whether the plan lacks the broker with an id. */
  public boolean isRemoved(int broker) {
    return layout.ordinal(broker) >= desiredReplicas;
  }

  /** Returns the pod of the broker with an id. */
  public String pod(int broker) {
    return layout.node(layout.ordinal(broker));
  }
}
