package dev.slipway.kubernetes.internal.step.replica;

import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.replica.PartitionReplicas;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.call.session.StateStore;
import dev.slipway.kubernetes.internal.call.state.StateField;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The reassignments with which Slipway empties brokers. They are recorded, so that a later
 * deployment can cancel them, and no others.
 */
public record DrainMoves(StateStore annotations) {

  public void add(List<PartitionReplicas> moves) {
    if (!moves.isEmpty()) {
      annotations.add(
          StateField.DRAIN_MOVES, moves.stream().map(DrainMoves::word).collect(Collectors.toSet()));
    }
  }

  private static String word(PartitionReplicas move) {
    return Stream.concat(
            Stream.of(move.name()), move.brokers().stream().sorted().map(String::valueOf))
        .collect(Collectors.joining("/"));
  }

  public boolean areRecorded() {
    return !annotations.read(StateField.DRAIN_MOVES).isEmpty();
  }

  /** Cancels the recorded reassignments, and returns the topics of those that have to go on. */
  public Set<String> cancel(ClusterAdmin admin) {
    Set<String> recorded = annotations.read(StateField.DRAIN_MOVES);
    return recorded.isEmpty() ? Set.of() : admin.cancelMoves(move -> recorded.contains(word(move)));
  }

  /** Cancels the recorded reassignments, and returns when none of them is left. */
  public void end(ClusterAdmin admin, ProgressTracker tracker) {
    Set<String> going = cancel(admin);
    if (!going.isEmpty()) {
      admin.awaitMoves(going, tracker.limit());
      tracker.beginAnew();
    }
    forget();
  }

  public void forget() {
    if (areRecorded()) {
      annotations.write(StateField.DRAIN_MOVES, Set.of());
    }
  }
}
