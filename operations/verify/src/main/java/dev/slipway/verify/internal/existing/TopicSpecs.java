package dev.slipway.verify.internal.existing;

import dev.slipway.core.model.Secrets;
import dev.slipway.core.model.TopicSpec;
import dev.slipway.core.plan.ClusterPlan;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/** Reads the topics of a running cluster as specifications. */
public record TopicSpecs(Admin admin, Responses responses, Omissions omissions) {
  private static final int TOPICS_IN_REQUEST = 500;

  /** Checks whether Kafka or Slipway creates a topic for itself. */
  public static boolean isInternal(String name) {
    return name.equals(ClusterPlan.PROBE_TOPIC)
        || name.matches(
            "__(consumer_offsets|transaction_state|share_group_state|remote_log_metadata|cluster_metadata)");
  }

  /** Reads these topics, without those of Kafka and of Slipway. */
  public List<TopicSpec> read(Set<String> listed) {
    List<String> names = listed.stream().filter(name -> !isInternal(name)).sorted().toList();
    KafkaFuture<Map<TopicPartition, PartitionReassignment>> requested =
        admin.listPartitionReassignments().reassignments();
    List<Batch> batches = new ArrayList<>();
    for (int first = 0; first < names.size(); first += TOPICS_IN_REQUEST) {
      batches.add(request(names.subList(first, Math.min(names.size(), first + TOPICS_IN_REQUEST))));
    }
    Map<TopicPartition, PartitionReassignment> moves =
        responses.optional("moves of partitions", requested).orElse(Map.of());
    List<TopicSpec> topics = new ArrayList<>();
    for (Batch batch : batches) {
      batch.topics.forEach(
          (name, description) ->
              responses
                  .optional("topics", name, description)
                  .ifPresent(topic -> topics.add(topic(topic, batch, moves))));
    }
    return topics;
  }

  /**
   * The responses for some topics. Only their own settings are kept, since each has dozens of
   * others.
   */
  private record Batch(
      Map<String, KafkaFuture<TopicDescription>> topics,
      Map<String, KafkaFuture<Map<String, String>>> settings) {}

  private Batch request(List<String> names) {
    Map<String, KafkaFuture<Map<String, String>>> settings = new HashMap<>();
    admin
        .describeConfigs(
            names.stream()
                .map(name -> new ConfigResource(ConfigResource.Type.TOPIC, name))
                .toList())
        .values()
        .forEach(
            (topic, config) ->
                settings.put(topic.name(), config.thenApply(TopicSpecs::ownSettings)));
    return new Batch(new TreeMap<>(admin.describeTopics(names).topicNameValues()), settings);
  }

  /** Returns the settings of a topic without the throttles of a move. Secrets are masked. */
  private static Map<String, String> ownSettings(Config config) {
    return config.entries().stream()
        .filter(
            entry ->
                entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG
                    && !entry.name().endsWith(".throttled.replicas"))
        .collect(
            Collectors.toMap(
                ConfigEntry::name,
                entry ->
                    entry.value() == null
                        ? Secrets.MASK
                        : Secrets.masked(entry.name(), entry.value())));
  }

  private TopicSpec topic(
      TopicDescription topic, Batch batch, Map<TopicPartition, PartitionReassignment> moves) {
    // A partition that moves has its old and its new replicas.
    IntSummaryStatistics replicas =
        topic.partitions().stream()
            .mapToInt(
                partition ->
                    Optional.ofNullable(
                            moves.get(new TopicPartition(topic.name(), partition.partition())))
                        .map(move -> move.replicas().size() - move.removingReplicas().size())
                        .orElse(partition.replicas().size()))
            .summaryStatistics();
    TopicSpec.Builder spec =
        TopicSpec.builder().name(topic.name()).partitions(topic.partitions().size());
    if (replicas.getMin() == replicas.getMax()) {
      spec.replicas(replicas.getMin());
    } else {
      // A deployment would remove replicas of partitions that have more than a stated number.
      omissions.note(
          "partitions have different numbers of replicas, so none is stated", topic.name());
    }
    new TreeMap<>(
            responses
                .optional(
                    "settings of topics",
                    topic.name(),
                    Objects.requireNonNull(batch.settings.get(topic.name())))
                .orElse(Map.of()))
        .forEach(
            (key, value) -> {
              if (Secrets.isMasked(value)) {
                omissions.add("secret settings of topics are left out", key);
              } else {
                spec.setting(key, value);
              }
            });
    return spec.build();
  }
}
