package dev.slipway.kubernetes.internal.step.replica;

import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.admin.IncompleteOperationException;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.replica.PartitionReplicas;
import dev.slipway.core.internal.replica.ReplicaSpread;
import dev.slipway.core.internal.text.Quantities;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.call.state.SecondCopy;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.call.write.Acceptance;
import dev.slipway.kubernetes.internal.step.setting.SecondCopies;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Temporary second replicas of partitions that only one broker has. They keep the records while
 * brokers without volumes restart, and while a broker moves to another volume. They are recorded in
 * annotations, so that the next deployment removes them if this one is interrupted.
 */
public record TemporaryReplicas(
    ClusterAdmin admin, ReplicationThrottle throttle, ProgressTracker tracker) {
  /**
   * Adds the replicas, and returns when they are in sync.
   *
   * @param brokers the ids of the brokers whose partitions are copied
   * @throws IncompleteOperationException if the broker with the only replica of a partition isn't
   *     registered
   */
  public void add(List<Integer> brokers) {
    Map<Integer, String> serving = admin.racks();
    List<PartitionReplicas> alone = single(brokers);
    alone.stream()
        .filter(partition -> !serving.containsKey(partition.brokers().get(0)))
        .findFirst()
        .ifPresent(partition -> {
          throw new IncompleteOperationException(
              "the only replica of "
                  + partition.name()
                  + " is on broker "
                  + partition.brokers().get(0)
                  + ", which is not registered");
        });
    if (alone.isEmpty()) {
      return;
    }
    throttle
        .annotations()
        .add(
            StateField.SECOND_COPIES,
            alone.stream().map(SecondCopies::of).collect(Collectors.toSet()));
    throttle.place(
        admin,
        doubled(alone, serving),
        tracker,
        left ->
            tracker.report(
                "restart",
                "copying partitions whose only replica is on a broker that starts empty: "
                    + Quantities.count(left, "partition")
                    + " left"));
  }

  /** Returns partitions that have a single replica, each with a second one. */
  public static List<PartitionReplicas> doubled(
      List<PartitionReplicas> alone, Map<Integer, String> serving) {
    Map<String, Integer> two = new HashMap<>();
    alone.forEach(partition -> two.put(partition.topic(), 2));
    return ReplicaSpread.copied(alone, serving, two);
  }

  /** Returns the partitions that {@link #add} copies. */
  public List<PartitionReplicas> single(List<Integer> brokers) {
    return admin.assignments().stream()
        .filter(partition -> partition.brokers().size() == 1 && !partition.isOfProbes())
        // A partition whose only broker was removed can't be copied.
        .filter(partition -> brokers.contains(partition.brokers().get(0)))
        .toList();
  }

  /** Returns the partitions that have a temporary replica, each without it. */
  public List<PartitionReplicas> existing() {
    Set<SecondCopy> noted = throttle.annotations().read(StateField.SECOND_COPIES);
    return noted.isEmpty()
        ? List.of()
        : admin.assignments().stream()
            .flatMap(partition -> SecondCopies.alone(partition, noted).stream())
            .toList();
  }

  /** Returns the acceptance of {@link #remove}, for the topics that are recorded by then. */
  public static Acceptance removal(Supplier<Set<SecondCopy>> noted) {
    return Acceptance.changing(delta ->
        delta.path().equals(Subject.Topic.REPLICAS)
            && delta.after().equals(Optional.of("1"))
            && noted.get().stream().anyMatch(copy -> copy.topic().equals(delta.subject().name())));
  }

  /** Removes the temporary replicas, except where the replicas were changed meanwhile. */
  public void remove() {
    if (throttle.annotations().read(StateField.SECOND_COPIES).isEmpty()) {
      return;
    }
    List<PartitionReplicas> moves = existing();
    throttle.place(
        admin,
        moves,
        tracker,
        left ->
            tracker.report(
                "restart",
                "removing temporary replicas: " + Quantities.count(left, "partition") + " left"));
    throttle.annotations().write(StateField.SECOND_COPIES, Set.of());
  }

  /** Returns the partitions without temporary replicas. */
  public List<PartitionReplicas> asBefore(List<PartitionReplicas> partitions) {
    Set<SecondCopy> noted = throttle.annotations().read(StateField.SECOND_COPIES);
    return partitions.stream()
        .map(partition -> SecondCopies.alone(partition, noted).orElse(partition))
        .toList();
  }
}
