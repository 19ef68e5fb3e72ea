package dev.slipway.verify.internal.admin;

import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.plan.ClusterPlan;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.ElectionNotNeededException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/**
 * The topic for test records. It has one partition for each broker, with that broker as the
 * preferred leader.
 */
public final class ProbeTopic {
  private static final int REPLICAS = 3;

  private final Admin admin;
  private final List<Integer> ids;
  private final int brokers;

  /** Creates the topic of the brokers with these ids, which get the partitions in this order. */
  public ProbeTopic(Admin admin, List<Integer> ids) {
    this.admin = admin;
    this.ids = ids;
    this.brokers = ids.size();
  }

  public static TopicPartition partition(int ordinal) {
    return new TopicPartition(ClusterPlan.PROBE_TOPIC, ordinal);
  }

  /**
   * Creates the topic, or adds partitions for new brokers.
   *
   * @return the leader of each partition
   */
  public Map<Integer, Integer> ensure(Deadline deadline)
      throws ExecutionException, TimeoutException {
    Map<Integer, Integer> leaders =
        deadline.retryRequest(
            () -> {
              complete(deadline);
              return leaders(deadline);
            },
            // A broker may not be registered yet, or the controller may have lost its ZooKeeper
            // session.
            cause -> true);
    if (leaders.isEmpty()) {
      throw new TimeoutException("no leader of its partitions is known");
    }
    return leaders;
  }

  private void complete(Deadline deadline) throws ExecutionException, TimeoutException {
    List<TopicPartitionInfo> there = partitions(deadline);
    if (there.isEmpty()) {
      create(deadline);
      return;
    }
    if (there.size() < brokers) {
      // Kafka refuses an assignment with another number of replicas than the topic has, and the
      // partitions may have different numbers after brokers were added.
      deadline.await(
          admin
              .createPartitions(Map.of(ClusterPlan.PROBE_TOPIC, NewPartitions.increaseTo(brokers)))
              .all());
      there = deadline.pollRequest(() -> partitions(deadline), now -> now.size() >= brokers);
    }
    restoreAssignment(there, deadline);
  }

  private List<TopicPartitionInfo> partitions(Deadline deadline)
      throws ExecutionException, TimeoutException {
    try {
      return describe(deadline).partitions();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof UnknownTopicOrPartitionException) {
        return List.of();
      }
      throw e;
    }
  }

  /**
   * Reassigns partitions to their own brokers. After a change of the number of brokers, partitions
   * can be on others or have too few replicas.
   */
  private void restoreAssignment(List<TopicPartitionInfo> there, Deadline deadline)
      throws ExecutionException, TimeoutException {
    List<List<Integer>> homes = replicas();
    Map<TopicPartition, Optional<NewPartitionReassignment>> misplaced = new HashMap<>();
    for (TopicPartitionInfo partition : there) {
      int broker = partition.partition();
      if (broker < brokers
          && (partition.replicas().get(0).id() != ids.get(broker)
              || partition.replicas().size() != homes.get(broker).size())) {
        misplaced.put(
            partition(broker), Optional.of(new NewPartitionReassignment(homes.get(broker))));
      }
    }
    if (!misplaced.isEmpty()) {
      deadline.await(admin.alterPartitionReassignments(misplaced).all());
    }
  }

  private void create(Deadline deadline) throws ExecutionException, TimeoutException {
    Map<Integer, List<Integer>> assignment = new HashMap<>();
    List<List<Integer>> replicas = replicas();
    for (int broker = 0; broker < brokers; broker++) {
      assignment.put(broker, replicas.get(broker));
    }
    NewTopic topic =
        new NewTopic(ClusterPlan.PROBE_TOPIC, assignment)
            .configs(Map.of("retention.ms", "3600000", "cleanup.policy", "delete"));
    try {
      deadline.await(admin.createTopics(Set.of(topic)).all());
    } catch (ExecutionException e) {
      // Another verification can create the topic at the same time.
      if (!(e.getCause() instanceof TopicExistsException)) {
        throw e;
      }
    }
  }

  private List<List<Integer>> replicas() {
    List<List<Integer>> replicas = new ArrayList<>();
    for (int broker = 0; broker < brokers; broker++) {
      List<Integer> ofPartition = new ArrayList<>();
      for (int i = 0; i < Math.min(REPLICAS, brokers); i++) {
        ofPartition.add(ids.get((broker + i) % brokers));
      }
      replicas.add(ofPartition);
    }
    return replicas;
  }

  /** Returns the leader of each partition, after an election of the preferred leaders. */
  private Map<Integer, Integer> leaders(Deadline deadline) {
    boolean[] elected = {false};
    return deadline.check(
        () -> {
          Map<Integer, Integer> leaders = currentLeaders(deadline);
          if (!elected[0] && leaders.size() == brokers && !preferred(leaders)) {
            elected[0] = elect(leaders, deadline);
          }
          return leaders;
        },
        leaders -> leaders.size() == brokers && preferred(leaders));
  }

  private boolean preferred(Map<Integer, Integer> leaders) {
    return leaders.entrySet().stream()
        .allMatch(entry -> ids.get(entry.getKey()).equals(entry.getValue()));
  }

  private Map<Integer, Integer> currentLeaders(Deadline deadline) {
    Map<Integer, Integer> leaders = new HashMap<>();
    try {
      for (TopicPartitionInfo partition : describe(deadline).partitions()) {
        Node leader = partition.leader();
        // Partitions of removed brokers remain, since Kafka can't remove partitions.
        if (partition.partition() < brokers && leader != null && !leader.isEmpty()) {
          leaders.put(partition.partition(), leader.id());
        }
      }
    } catch (ExecutionException | TimeoutException e) {
      // The broker may not have the topic yet. The next check requests it again.
      return leaders;
    }
    return leaders;
  }

  private boolean elect(Map<Integer, Integer> leaders, Deadline deadline) {
    Set<TopicPartition> misplaced = new HashSet<>();
    leaders.forEach(
        (partition, leader) -> {
          if (!ids.get(partition).equals(leader)) {
            misplaced.add(partition(partition));
          }
        });
    try {
      // With any other error, a preferred leader is not in sync yet, and the next check tries
      // again.
      return deadline
          .await(admin.electLeaders(ElectionType.PREFERRED, misplaced).partitions())
          .values()
          .stream()
          .flatMap(Optional::stream)
          .allMatch(ElectionNotNeededException.class::isInstance);
    } catch (ExecutionException | TimeoutException e) {
      return false;
    }
  }

  private TopicDescription describe(Deadline deadline) throws ExecutionException, TimeoutException {
    return deadline
        .await(admin.describeTopics(Set.of(ClusterPlan.PROBE_TOPIC)).allTopicNames())
        .values()
        .iterator()
        .next();
  }
}
