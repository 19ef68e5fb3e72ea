package dev.slipway.node.internal.admin;

import dev.slipway.core.internal.time.Deadline;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeProducersOptions;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Waits for the partitions of a data folder that an earlier cluster has used. */
final class PartitionAwaiter {

  /**
   * The time limit for the descriptions of all stored partitions. It is needed because brokers
   * never describe a partition whose topic was deleted while a broker was down.
   */
  private static final Duration DESCRIPTIONS = Duration.ofSeconds(10);

  private final Admin admin;
  private final Deadline deadline;

  PartitionAwaiter(Admin admin, Deadline deadline) {
    this.admin = admin;
    this.deadline = deadline;
  }

  /**
   * Waits until the leaders of all partitions respond, and returns the names of their topics.
   * Partitions without a running replica in sync aren't awaited, since only their users can repair
   * them.
   */
  String[] awaitLeaders() throws ExecutionException, TimeoutException {
    DescribeProducersOptions attempt =
        new DescribeProducersOptions().timeoutMs((int) DESCRIPTIONS.toMillis());
    return deadline.retryRequest(
        () -> {
          List<TopicPartition> partitions =
              topics().stream()
                  .flatMap(
                      topic ->
                          topic.partitions().stream()
                              .filter(
                                  partition ->
                                      partition.isr().stream()
                                          .anyMatch(broker -> !broker.isEmpty()))
                              .map(
                                  partition ->
                                      new TopicPartition(topic.name(), partition.partition())))
                  .toList();
          deadline.await(admin.describeProducers(partitions, attempt).all());
          return partitions.stream().map(TopicPartition::topic).distinct().toArray(String[]::new);
        },
        // A topic may have been deleted meanwhile.
        RetriableException.class::isInstance);
  }

  /**
   * Returns the descriptions of all topics. They are requested repeatedly, since the metadata of
   * brokers that have just started may lack partitions that they store.
   */
  Collection<TopicDescription> topics() throws ExecutionException, TimeoutException {
    Set<TopicPartition> stored = stored();
    return Deadline.adaptive(DESCRIPTIONS)
        .pollRequest(
            this::described,
            topics ->
                topics.stream()
                    .flatMap(PartitionAwaiter::partitions)
                    .collect(Collectors.toSet())
                    .containsAll(stored));
  }

  private Set<TopicPartition> stored() throws ExecutionException, TimeoutException {
    List<Integer> brokers =
        deadline.await(admin.describeCluster().nodes()).stream().map(Node::id).toList();
    return deadline.await(admin.describeLogDirs(brokers).allDescriptions()).values().stream()
        .flatMap(folders -> folders.values().stream())
        .map(LogDirDescription::replicaInfos)
        .flatMap(replicas -> replicas.keySet().stream())
        .collect(Collectors.toSet());
  }

  private Collection<TopicDescription> described() throws ExecutionException, TimeoutException {
    Set<String> names =
        deadline.await(admin.listTopics(new ListTopicsOptions().listInternal(true)).names());
    try {
      return deadline.await(admin.describeTopics(names).allTopicNames()).values();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof UnknownTopicOrPartitionException) {
        return List.of();
      }
      throw e;
    }
  }

  private static Stream<TopicPartition> partitions(TopicDescription topic) {
    return topic.partitions().stream()
        .map(partition -> new TopicPartition(topic.name(), partition.partition()));
  }
}
