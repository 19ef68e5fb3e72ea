package dev.slipway.admin.internal.client;

import dev.slipway.admin.internal.request.Batches;
import dev.slipway.admin.internal.request.KafkaErrors;
import dev.slipway.admin.internal.request.KafkaRequests;
import dev.slipway.admin.internal.request.TopicReader;
import dev.slipway.core.internal.admin.IncompleteOperationException;
import dev.slipway.core.internal.replica.PartitionReplicas;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ElectionNotNeededException;

/** Makes replicas that are out of sync the leaders of their partitions. */
final class UncleanElection {

  private final KafkaRequests kafka;
  private final TopicReader topics;

  UncleanElection(KafkaRequests kafka) {
    this.kafka = kafka;
    this.topics = new TopicReader(kafka);
  }

  /** Elects the leaders one after the other, and stops at the first that Kafka doesn't elect. */
  void elect(Map<PartitionReplicas, Integer> leaders) {
    Map<TopicPartition, List<Integer>> moves = leaders.isEmpty() ? Map.of() : topics.moves();
    leaders.forEach((partition, leader) ->
        elect(key(partition), moves.getOrDefault(key(partition), partition.brokers()), leader));
  }

  private static TopicPartition key(PartitionReplicas partition) {
    return new TopicPartition(partition.topic(), partition.partition());
  }

  /**
   * Moves a leader to the front for its election, since Kafka elects the first running replica.
   *
   * @param replicas the replicas of the partition, or the target of its reassignment
   */
  private void elect(TopicPartition partition, List<Integer> replicas, int leader) {
    if (kafka.brokers().stream().noneMatch(broker -> broker.id() == leader)) {
      throw new IncompleteOperationException(
          "broker "
              + leader
              + " has the latest records of "
              + partition
              + ", but is not registered");
    }
    boolean isFirst = replicas.get(0) == leader;
    Optional<Throwable> error;
    try {
      if (!isFirst) {
        reassign(
            partition, Stream.concat(Stream.of(leader), replicas.stream()).distinct().toList());
      }
      error =
          kafka
              .await(
                  kafka.admin().electLeaders(ElectionType.UNCLEAN, Set.of(partition)).partitions())
              .getOrDefault(partition, Optional.empty());
      if (error.isEmpty()) {
        requireLeader(partition, leader);
      }
    } finally {
      if (!isFirst) {
        reassign(partition, replicas);
      }
    }
    if (error.isPresent() && !(error.get() instanceof ElectionNotNeededException)) {
      throw KafkaErrors.failure("no leader of " + partition + " is elected", error.get());
    }
  }

  private void reassign(TopicPartition partition, List<Integer> brokers) {
    kafka.await(
        kafka
            .admin()
            .alterPartitionReassignments(
                Map.of(partition, Optional.of(new NewPartitionReassignment(brokers))))
            .all());
  }

  /** Checks the winner. Kafka takes the next replica if the first one has just failed. */
  private void requireLeader(TopicPartition partition, int chosen) {
    int elected =
        kafka
            .deadline()
            .pollRequest(
                () ->
                    TopicReader.leader(
                        topics.describe(partition.topic()).partitions().get(partition.partition())),
                leader -> leader >= 0);
    if (elected < 0) {
      throw KafkaErrors.timeout(
          "the brokers know no leader of " + partition + " after its election");
    }
    if (elected != chosen) {
      throw new IncompleteOperationException(
          "Kafka has elected broker %d for %s instead of broker %d, which has the latest records. Broker %d discards the records that the leader lacks when it follows; to save them, copy its volume before it starts"
              .formatted(elected, partition, chosen, chosen));
    }
  }

  /** Describes the transactions that are open in some partitions. */
  List<String> openTransactions(Collection<PartitionReplicas> partitions) {
    List<String> open = new ArrayList<>();
    for (List<TopicPartition> batch :
        Batches.of(partitions.stream().map(UncleanElection::key).toList())) {
      kafka
          .await(kafka.admin().describeProducers(batch).all())
          .forEach((partition, state) ->
              state
                  .activeProducers()
                  .forEach(producer ->
                      producer
                          .currentTransactionStartOffset()
                          .ifPresent(offset ->
                              open.add(
                                  partition
                                      + " from offset "
                                      + offset
                                      + ", of producer "
                                      + producer.producerId()))));
    }
    Collections.sort(open);
    return open;
  }
}
