package dev.slipway.kubernetes.internal.step.replica;

import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.replica.PartitionReplicas;
import dev.slipway.core.model.DataSize;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.call.session.StateStore;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.call.state.StateField;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;

/**
 * The throttle for moves of partitions. Kafka keeps a throttle if the deployment is interrupted. So
 * the throttled topics are recorded first, and the next deployment removes the throttle.
 *
 * @param perSecond the limit for each broker; empty if there is none
 * @param annotations the annotations that contain the throttled topics
 */
public record ReplicationThrottle(Optional<DataSize> perSecond, StateStore annotations) {
  /** Returns the throttle that is configured for the target. */
  public static ReplicationThrottle of(TargetContext target) {
    return new ReplicationThrottle(target.options().transition().replicationRate(), target.state());
  }

  /**
   * Moves replicas with the throttle, as {@link ClusterAdmin#place} does. If the time limit passes,
   * the moves continue with the throttle.
   */
  public void place(
      ClusterAdmin admin,
      List<PartitionReplicas> moves,
      ProgressTracker tracker,
      IntConsumer left) {
    keep(
        admin,
        moves.stream().map(PartitionReplicas::topic).toList(),
        () ->
            admin.place(
                moves,
                tracker.limit(),
                count -> {
                  tracker.beginAnew();
                  left.accept(count);
                }));
  }

  /**
   * Runs an action that copies replicas of these topics with the throttle, and removes the throttle
   * afterwards. Moves of an interrupted deployment get the same limit.
   */
  public void keep(ClusterAdmin admin, Collection<String> topics, Runnable sending) {
    set(admin, topics);
    sending.run();
    lift(admin);
  }

  /**
   * Throttles these topics, and those of an interrupted deployment, until the throttle is
   * {@linkplain #lift lifted}. Without a limit, it only lifts the earlier throttle.
   */
  public void set(ClusterAdmin admin, Collection<String> topics) {
    Set<String> throttled = new TreeSet<>(annotations.read(StateField.THROTTLED));
    if (perSecond.isEmpty()) {
      lift(admin, throttled);
      return;
    }
    throttled.addAll(topics);
    if (!throttled.isEmpty()) {
      annotations.write(StateField.THROTTLED, throttled);
      admin.throttle(throttled, perSecond.get().bytes());
    }
  }

  /**
   * Runs an action that copies replicas of some topics with the throttle. Other throttled topics
   * keep theirs.
   *
   * @param own the topics whose throttle is removed afterwards, also that of an earlier call
   * @param moved those of them whose replicas move
   */
  public void keepOnly(ClusterAdmin admin, Set<String> own, Set<String> moved, Runnable sending) {
    if (perSecond.isPresent() && !moved.isEmpty()) {
      annotations.add(StateField.THROTTLED, moved);
      admin.throttle(moved, perSecond.get().bytes());
    }
    sending.run();
    Set<String> others = new TreeSet<>(annotations.read(StateField.THROTTLED));
    Set<String> ended = new TreeSet<>(others);
    ended.retainAll(own);
    others.removeAll(own);
    if (others.isEmpty()) {
      lift(admin, ended);
    } else if (!ended.isEmpty()) {
      Map<String, Optional<String>> none =
          Map.of(
              "leader.replication.throttled.replicas",
              Optional.empty(),
              "follower.replication.throttled.replicas",
              Optional.empty());
      admin.configureTopics(
          ended.stream().collect(Collectors.toMap(topic -> topic, topic -> none)));
      annotations.write(StateField.THROTTLED, others);
    }
  }

  public boolean isRecorded() {
    return !annotations.read(StateField.THROTTLED).isEmpty();
  }

  /** Removes the recorded throttle, if there is one. */
  public void lift(ClusterAdmin admin) {
    lift(admin, annotations.read(StateField.THROTTLED));
  }

  private void lift(ClusterAdmin admin, Set<String> throttled) {
    if (!throttled.isEmpty()) {
      admin.unthrottle(throttled);
      annotations.write(StateField.THROTTLED, Set.of());
    }
  }
}
