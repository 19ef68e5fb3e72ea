package dev.slipway.kubernetes.internal.replica;

import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.text.Quantities;
import dev.slipway.core.replica.PartitionReplicas;
import dev.slipway.core.replica.ReplicaAdmin;
import dev.slipway.core.replica.ReplicaSpread;
import dev.slipway.kubernetes.internal.session.DeploymentAnnotations.AnnotationKey;
import dev.slipway.kubernetes.internal.session.ProgressTracker;
import dev.slipway.kubernetes.internal.write.Acceptance;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Temporary second replicas of partitions that only one broker has. They keep the records while
 * brokers without volumes restart. They are recorded in annotations, so that the next deployment
 * removes them if this one is interrupted.
 */
public record TemporaryReplicas(
    ReplicaAdmin replicas, ReplicationThrottle throttle, ProgressTracker tracker) {
  /**
   * Adds the replicas, and returns when they are in sync.
   *
   * @param brokers the ids of the planned brokers; others are removed
   * @throws IllegalStateException if the broker with the only replica of a partition isn't
   *     registered
   */
  public void add(List<Integer> brokers) {
    Map<Integer, String> serving = replicas.racks();
    List<PartitionReplicas> alone =
        replicas.assignments().stream()
            .filter(partition -> partition.brokers().size() == 1 && !partition.isOfProbes())
            // A partition whose only broker was removed can't be copied.
            .filter(partition -> brokers.contains(partition.brokers().get(0)))
            .toList();
    alone.stream()
        .filter(partition -> !serving.containsKey(partition.brokers().get(0)))
        .findFirst()
        .ifPresent(
            partition -> {
              throw new IllegalStateException(
                  "the only replica of "
                      + partition.name()
                      + " is on broker "
                      + partition.brokers().get(0)
                      + ", which is not registered");
            });
    if (alone.isEmpty()) {
      return;
    }
    Set<String> noted = new TreeSet<>(throttle.annotations().read(AnnotationKey.SECOND_COPIES));
    alone.stream().map(TemporaryReplicas::word).forEach(noted::add);
    throttle.annotations().write(AnnotationKey.SECOND_COPIES, noted);
    Map<String, Integer> two =
        alone.stream()
            .map(PartitionReplicas::topic)
            .distinct()
            .collect(Collectors.toMap(topic -> topic, topic -> 2));
    throttle.place(
        replicas,
        ReplicaSpread.copied(alone, serving, two),
        tracker,
        left ->
            tracker.report(
                "restart",
                "copying partitions whose only replica is on a broker without a volume: "
                    + Quantities.count(left, "partition")
                    + " left"));
  }

  private static String word(PartitionReplicas partition) {
    return partition.topic() + "/" + partition.partition() + "/" + partition.brokers().get(0);
  }

  /** Removes the temporary replicas, except where the replicas were changed meanwhile. */
  public void remove() {
    Set<String> noted = throttle.annotations().read(AnnotationKey.SECOND_COPIES);
    if (noted.isEmpty()) {
      return;
    }
    List<PartitionReplicas> moves =
        replicas.partitions().stream()
            .flatMap(partition -> alone(partition, noted).stream())
            .toList();
    Set<String> topics = moves.stream().map(PartitionReplicas::topic).collect(Collectors.toSet());
    throttle
        .annotations()
        .admission()
        .whileUndoing(
            Acceptance.changing(
                delta ->
                    delta.path().equals(Subject.Topic.REPLICAS)
                        && topics.contains(delta.subject().name())),
            () ->
                throttle.place(
                    replicas,
                    moves,
                    tracker,
                    left ->
                        tracker.report(
                            "restart",
                            "removing temporary replicas: "
                                + Quantities.count(left, "partition")
                                + " left")));
    throttle.annotations().write(AnnotationKey.SECOND_COPIES, Set.of());
  }

  /** Returns the partitions without temporary replicas. */
  public List<PartitionReplicas> asBefore(List<PartitionReplicas> partitions) {
    Set<String> noted = throttle.annotations().read(AnnotationKey.SECOND_COPIES);
    return partitions.stream().map(partition -> alone(partition, noted).orElse(partition)).toList();
  }

  /** Returns a partition without its temporary replica; empty if it has none. */
  private static Optional<PartitionReplicas> alone(PartitionReplicas partition, Set<String> noted) {
    if (partition.brokers().size() != 2) {
      return Optional.empty();
    }
    return partition.brokers().stream()
        .map(
            broker ->
                new PartitionReplicas(
                    partition.topic(), partition.partition(), List.of(broker), partition.bytes()))
        .filter(alone -> noted.contains(word(alone)))
        .findFirst();
  }
}
