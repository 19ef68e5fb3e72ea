package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.call.state.StateValues;
import dev.slipway.kubernetes.internal.step.apply.VolumeMove;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import dev.slipway.kubernetes.internal.step.difference.OutdatedPods;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the outdated nodes that move to other volumes at their turn to restart, so that they
 * restart only once. A move needs all other nodes, so a restart that repairs or resizes comes
 * first.
 */
final class MovesInsteadOfRestarts {
  private MovesInsteadOfRestarts() {}

  /** Returns the names of these nodes. Nodes move only in the last stage of a change. */
  static Set<String> of(Difference difference, boolean isLastStage) {
    return difference.volumeMoves().open().stream()
        .filter(move ->
            isLastStage
                && !resizesZooKeeper(move, difference)
                && !repairsOthers(move, difference)
                && !OutdatedPods.losesMetadata(
                    difference.rendered(),
                    difference.pods(),
                    difference.observed(),
                    difference.request()))
        .flatMap(move -> move.claims().entrySet().stream())
        // Any restart of a node whose claim is deleted completes its move.
        .filter(node ->
            node.getValue().isMarkedForDeletion() || difference.isReady(node.getKey().name()))
        .map(node -> node.getKey().name())
        .filter(difference.restarts()::containsKey)
        .collect(Collectors.toSet());
  }

  private static boolean resizesZooKeeper(VolumeMove move, Difference difference) {
    return move.workload().role() == NodeRole.ZOOKEEPER
        && Stream.concat(
                difference.observed().like(move.set()).stream()
                    .map(there -> ((StatefulSet) there).getSpec().getReplicas()),
                StateValues.of(difference.observed().state(difference.rendered().plan().name()))
                    .read(StateField.SERVERS)
                    .stream())
            .anyMatch(servers -> servers != move.workload().replicas());
  }

  /** Checks whether brokers that aren't ready restart only after these nodes of the quorum. */
  private static boolean repairsOthers(VolumeMove move, Difference difference) {
    List<String> brokers = PodNames.nodes(difference.rendered().plan(), NodeRole.BROKER);
    return move.workload().role() != NodeRole.BROKER
        && difference.outdated().stream()
            .anyMatch(node -> brokers.contains(node) && !difference.isReady(node));
  }
}
