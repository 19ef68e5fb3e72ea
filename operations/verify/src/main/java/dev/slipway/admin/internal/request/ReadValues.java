package dev.slipway.admin.internal.request;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeConfigsResult;
import org.apache.kafka.clients.admin.DescribeTopicsResult;
import org.apache.kafka.clients.admin.ListPartitionReassignmentsResult;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;

/**
 * The settings, partitions and replicas that an admin client has read last. They show what a
 * request replaces, without a further request.
 */
final class ReadValues {

  private static final ConfigResource ALL_BROKERS =
      new ConfigResource(ConfigResource.Type.BROKER, "");
  private static final Set<ConfigEntry.ConfigSource> OF_BROKERS =
      Set.of(
          ConfigEntry.ConfigSource.DYNAMIC_BROKER_CONFIG,
          ConfigEntry.ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG);

  private final Map<ConfigResource, KafkaFuture<Config>> settings = new ConcurrentHashMap<>();
  private final Map<String, KafkaFuture<TopicDescription>> topics = new ConcurrentHashMap<>();
  private final Map<TopicPartition, PartitionReassignment> moves = new ConcurrentHashMap<>();

  /** Records the result of a request, which may be incomplete. Other results are ignored. */
  @SuppressWarnings("FutureReturnValueIgnored") // The caller of the request handles its failure.
  void record(@Nullable Object result) {
    if (result instanceof DescribeConfigsResult configs) {
      configs.values().forEach(this::recordSettings);
    } else if (result instanceof DescribeTopicsResult described
        && described.topicNameValues() != null) {
      topics.putAll(described.topicNameValues());
    } else if (result instanceof ListPartitionReassignmentsResult listed) {
      BiConsumer<Map<TopicPartition, PartitionReassignment>, Throwable> keep =
          (running, failure) -> Optional.ofNullable(running).ifPresent(this::recordMoves);
      listed.reassignments().whenComplete(keep::accept);
    }
  }

  void recordMoves(Map<TopicPartition, PartitionReassignment> running) {
    moves.putAll(running);
  }

  private void recordSettings(ConfigResource resource, KafkaFuture<Config> config) {
    settings.put(resource, config);
    if (resource.type() == ConfigResource.Type.BROKER) {
      settings.put(ALL_BROKERS, config);
    }
  }

  /** Returns the effective value of a setting. For all brokers, it is that of any one of them. */
  Optional<String> setting(ConfigResource resource, String name) {
    return completed(settings.get(resource))
        .map(config -> config.get(name))
        .map(ConfigEntry::value);
  }

  /** Checks whether a setting was read, and has no dynamic value that a request could delete. */
  boolean isInherited(ConfigResource resource, String name) {

    return completed(settings.get(resource))
        .map(config -> config.get(name))
        .filter(entry ->
            resource.type() == ConfigResource.Type.BROKER
                ? !OF_BROKERS.contains(entry.source())
                : !TopicReader.isOwn(entry))
        .isPresent();
  }

  Optional<Integer> partitions(String topic) {
    return completed(topics.get(topic)).map(described -> described.partitions().size());
  }

  /** Returns the number of replicas, without those that a reassignment removes. */
  Optional<Integer> replicas(TopicPartition partition) {
    Optional<Integer> described =
        completed(topics.get(partition.topic()))
            .filter(topic -> partition.partition() < topic.partitions().size())
            .map(topic -> topic.partitions().get(partition.partition()).replicas().size());
    PartitionReassignment move = moves.get(partition);
    return described.map(count ->
        move != null && move.replicas().size() == count
            ? count - move.removingReplicas().size()
            : count);
  }

  private static <T> Optional<T> completed(@Nullable KafkaFuture<T> future) {
    return future == null || !future.isDone() || future.isCompletedExceptionally()
        ? Optional.empty()
        : Optional.of(future.toCompletionStage().toCompletableFuture().join());
  }
}
