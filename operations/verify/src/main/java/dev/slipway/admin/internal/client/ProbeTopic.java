package dev.slipway.admin.internal.client;

import dev.slipway.admin.internal.request.KafkaErrors;
import dev.slipway.admin.internal.request.KafkaRequests;
import dev.slipway.admin.internal.request.Response;
import dev.slipway.admin.internal.request.TopicReader;
import dev.slipway.admin.internal.request.TopicWriter;
import dev.slipway.core.plan.ClusterPlan;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.ElectionNotNeededException;
import org.apache.kafka.common.errors.TopicExistsException;

/**
 * The topic for test records. It has one partition for each broker, with that broker as the
 * preferred leader.
 */
public final class ProbeTopic {
  private static final int REPLICAS = 3;

  private final KafkaRequests kafka;
  private final List<Integer> ids;
  private final int brokers;

  /** Creates the topic of the brokers with these ids, which get the partitions in this order. */
  public ProbeTopic(KafkaRequests kafka, List<Integer> ids) {
    this.kafka = kafka;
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
  public Map<Integer, Integer> ensure() {
    // A broker may not be registered yet, or the controller may have lost its ZooKeeper session.
    Map<Integer, Integer> leaders =
        kafka
            .retry(
                Throwable.class,
                () -> {
                  complete();
                  return leaders();
                })
            .get();
    if (leaders.isEmpty()) {
      throw KafkaErrors.timeout("no partition of the probe topic has a known leader");
    }
    return leaders;
  }

  private void complete() {
    List<TopicPartitionInfo> there = partitions();
    if (there.isEmpty()) {
      create();
      return;
    }
    if (there.size() < brokers) {
      // Kafka refuses an assignment with another number of replicas than the topic has, and the
      // partitions may have different numbers after brokers were added.
      new TopicWriter(kafka).add(Map.of(ClusterPlan.PROBE_TOPIC, brokers));
      there = kafka.deadline().pollRequest(this::partitions, now -> now.size() >= brokers);
    }
    restoreAssignment(there);
  }

  private List<TopicPartitionInfo> partitions() {
    return new TopicReader(kafka)
        .existing(List.of(ClusterPlan.PROBE_TOPIC)).stream()
            .flatMap(topic -> topic.partitions().stream())
            .toList();
  }

  /**
   * Reassigns partitions to their own brokers. After a change of the number of brokers, partitions
   * can be on others or have too few replicas.
   */
  private void restoreAssignment(List<TopicPartitionInfo> there) {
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
      kafka.await(kafka.admin().alterPartitionReassignments(misplaced).all());
    }
  }

  private void create() {
    Map<Integer, List<Integer>> assignment = new HashMap<>();
    replicas().forEach(replicas -> assignment.put(assignment.size(), replicas));
    NewTopic topic =
        new NewTopic(ClusterPlan.PROBE_TOPIC, assignment)
            .configs(Map.of("retention.ms", "3600000", "cleanup.policy", "delete"));
    // The leaders are checked afterwards, since a broker that is down is no failure of this topic.
    for (Throwable error : new TopicWriter(kafka).request(List.of(topic)).values()) {
      // Another verification can create the topic at the same time.
      if (!(error instanceof TopicExistsException)) {
        throw KafkaErrors.failure("the probe topic can't be created", error);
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
  private Map<Integer, Integer> leaders() {
    boolean[] elected = {false};
    return kafka
        .deadline()
        .check(
            () -> {
              Map<Integer, Integer> leaders = currentLeaders();
              if (!elected[0] && leaders.size() == brokers && !preferred(leaders)) {
                elected[0] = elect(leaders);
              }
              return leaders;
            },
            leaders -> leaders.size() == brokers && preferred(leaders));
  }

  private boolean preferred(Map<Integer, Integer> leaders) {
    return leaders.entrySet().stream()
        .allMatch(entry -> ids.get(entry.getKey()).equals(entry.getValue()));
  }

  private Map<Integer, Integer> currentLeaders() {
    Map<Integer, Integer> leaders = new HashMap<>();
    // After a failure, the next check requests the topic again.
    for (TopicPartitionInfo partition : Response.of(this::partitions).orElse(error -> List.of())) {
      // Partitions of removed brokers remain, since Kafka can't remove partitions.
      if (partition.partition() < brokers && TopicReader.leader(partition) >= 0) {
        leaders.put(partition.partition(), TopicReader.leader(partition));
      }
    }
    return leaders;
  }

  private boolean elect(Map<Integer, Integer> leaders) {
    Set<TopicPartition> misplaced = new HashSet<>();
    leaders.forEach((partition, leader) -> {
      if (!ids.get(partition).equals(leader)) {
        misplaced.add(partition(partition));
      }
    });
    // With any other error, a preferred leader is not in sync yet, and the next check tries again.
    return kafka
        .response(kafka.admin().electLeaders(ElectionType.PREFERRED, misplaced).partitions())
        .value()
        .filter(errors ->
            errors.values().stream()
                .flatMap(Optional::stream)
                .allMatch(ElectionNotNeededException.class::isInstance))
        .isPresent();
  }
}
