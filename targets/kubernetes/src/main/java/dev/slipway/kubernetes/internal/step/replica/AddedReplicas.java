package dev.slipway.kubernetes.internal.step.replica;

import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.SettingValues;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.change.TopicState;
import dev.slipway.core.internal.replica.MissingReplicas;
import dev.slipway.core.internal.replica.PartitionReplicas;
import dev.slipway.core.internal.text.Quantities;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.TopicPlan;
import dev.slipway.core.problem.KafkaRequestException;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.call.write.UpdateScope;
import dev.slipway.kubernetes.internal.step.setting.DynamicBrokerConfigs;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Adds {@linkplain MissingReplicas replicas that topics lack} after brokers were added. This
 * happens before brokers get a higher {@code min.insync.replicas}. The topics are recorded, unless
 * the specification sets their number of replicas: they may lose these replicas when brokers are
 * removed.
 */
public record AddedReplicas(
    ClusterPlan plan, ClusterAdmin admin, ReplicationThrottle throttle, ProgressTracker tracker) {
  private static final String MINIMUM = "min.insync.replicas";

  /**
   * Adds the missing replicas, and returns their topics when all of them are in sync.
   *
   * @throws KafkaRequestException if the time limit passes or the brokers refuse; the message has
   *     the reason
   */
  public Set<String> add() {
    List<PartitionReplicas> moves = missing(partitions());
    if (moves.isEmpty()) {
      return Set.of();
    }
    Set<String> noted = new TreeSet<>(throttle.annotations().read(StateField.ADDED_REPLICAS));
    moves.forEach(partition -> noted.add(partition.topic()));
    plan.topics().stream()
        .filter(TopicPlan::replicasAsked)
        .forEach(topic -> noted.remove(topic.name()));
    throttle.annotations().write(StateField.ADDED_REPLICAS, noted);
    throttle.place(
        admin,
        moves,
        tracker,
        left ->
            tracker.report(
                "replicas", "adding replicas: " + Quantities.count(left, "partition") + " left"));
    return moves.stream().map(PartitionReplicas::topic).collect(Collectors.toSet());
  }

  private List<PartitionReplicas> partitions() {
    return new TemporaryReplicas(admin, throttle, tracker).asBefore(admin.assignments());
  }

  /** Returns the partitions that lack replicas on these brokers, with the additional ones. */
  private List<PartitionReplicas> missing(
      List<PartitionReplicas> present, Map<Integer, String> brokers, boolean growsFromOneBroker) {
    MissingReplicas missing =
        MissingReplicas.of(
            plan, growsFromOneBroker || throttle.annotations().read(StateField.FROM_ONE_BROKER));
    UpdateScope scope = throttle.annotations().admission().updateScope();
    // Settings are slow to read, and a topic's own minimum can only save it replicas.
    List<String> candidates =
        missing.among(present, brokers, Set.of()).stream().map(PartitionReplicas::topic).toList();
    return missing.among(present, brokers, withOwnMinimum(candidates)).stream()
        .filter(partition -> scope.hasDefaultReplicas() || scope.hasTopic(partition.topic()))
        .toList();
  }

  private List<PartitionReplicas> missing(List<PartitionReplicas> present) {
    Map<Integer, String> serving = admin.racks();
    return missing(present, serving, false).stream()
        // A replica on a broker that is down would never get in sync.
        .filter(partition -> serving.keySet().containsAll(partition.brokers()))
        .toList();
  }

  /**
   * Returns the changes of the numbers of replicas that follow from the planned brokers, once all
   * of them run. Topics also lose replicas if there are fewer brokers.
   *
   * @param hasOneBroker whether the cluster has only one broker so far
   */
  public List<Delta> deltas(boolean hasOneBroker) {
    List<PartitionReplicas> present = partitions();
    Map<Integer, String> brokers = new TreeMap<>();
    plan.brokerIds().forEach(id -> brokers.put(id, ""));
    Map<String, Integer> before = new TreeMap<>();
    Map<String, Integer> after = new TreeMap<>();
    for (PartitionReplicas partition : present) {
      before.merge(partition.topic(), partition.brokers().size(), Math::min);
      if (partition.brokers().size() > brokers.size() && !partition.isOfProbes()) {
        after.put(partition.topic(), brokers.size());
      }
    }
    missing(present, brokers, hasOneBroker && brokers.size() > 1)
        .forEach(partition -> after.put(partition.topic(), partition.brokers().size()));
    List<Delta> deltas = new ArrayList<>();
    after.forEach((topic, count) ->
        deltas.add(
            Delta.of(new Subject.Topic(topic), Subject.Topic.REPLICAS, before.get(topic), count)));
    return deltas;
  }

  /** Checks whether no topic lacks replicas or has an outdated minimum. */
  public boolean areComplete() {
    return missing(partitions()).isEmpty() && outdatedMinimums().isEmpty();
  }

  /**
   * Adds the missing replicas, then sets the planned {@code min.insync.replicas} for all brokers.
   * Otherwise it would differ between brokers that have restarted with new files and the others.
   * The value isn't set while a broker is down, since its partitions may still lack replicas.
   */
  public void addAndSetMinimum() {
    add();
    minimum(plan)
        .filter(value -> admin.racks().size() >= plan.brokers().size())
        .ifPresent(value ->
            new DynamicBrokerConfigs(plan, admin, tracker)
                .update(Map.of(MINIMUM, value.toString())));
  }

  /**
   * Removes the {@code min.insync.replicas} that internal topics got when there were fewer brokers.
   * Call it only when all brokers serve and {@link #add()} has returned, since the value of the
   * brokers may be higher.
   */
  public void removeOutdatedMinimums() {
    admin.forgetTopicSettings(outdatedMinimums(), tracker.left());
  }

  /** Returns what {@link #removeOutdatedMinimums} removes, by topic. */
  public Map<String, Set<String>> outdatedMinimums() {
    return minimumsOf(
        MissingReplicas.of(plan, false)
            .withOutdatedMinimum(withOwnMinimum(PartitionReplicas.OF_KAFKA.keySet())));
  }

  private Set<String> withOwnMinimum(Collection<String> topics) {
    Map<String, TopicState> states = new TreeMap<>(admin.topics(minimumsOf(topics)));
    states.values().removeIf(state -> !state.own().contains(MINIMUM));
    return states.keySet();
  }

  private static Map<String, Set<String>> minimumsOf(Collection<String> topics) {
    return topics.stream()
        .distinct()
        .collect(Collectors.toMap(topic -> topic, topic -> Set.of(MINIMUM)));
  }

  /**
   * Sets {@code min.insync.replicas} of running brokers to the value for fewer brokers, if that is
   * lower.
   */
  public static void lowerMinimum(
      ClusterPlan running, ClusterPlan next, ClusterAdmin admin, ProgressTracker tracker) {
    Optional<Integer> lower =
        minimum(next).filter(value -> minimum(running).filter(now -> now > value).isPresent());
    if (lower.isPresent()) {
      new DynamicBrokerConfigs(running, admin, tracker)
          .update(Map.of(MINIMUM, lower.get().toString()));
      // Kafka creates these topics with their own value.
      admin.forgetTopicSettings(
          Map.of("__share_group_state", Set.of(MINIMUM), "__transaction_state", Set.of(MINIMUM)),
          tracker.left());
    }
  }

  /** Returns the planned value; empty if it is a reference that only brokers resolve. */
  private static Optional<Integer> minimum(ClusterPlan plan) {
    return plan.brokers().get(0).config().value(MINIMUM).flatMap(SettingValues::count);
  }
}
