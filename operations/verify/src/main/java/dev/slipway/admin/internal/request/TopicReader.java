package dev.slipway.admin.internal.request;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.DescribeConfigsResult;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.admin.TopicListing;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicCollection;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Reads topics, in several requests if there are many. Clients may delete topics meanwhile. */
public record TopicReader(KafkaRequests kafka) {
  /** The weight of a topic in a batch. Each response has about 35 settings for it. */
  private static final int SETTINGS = 2;

  /** Sends the request for all topics, including internal ones, and doesn't wait. */
  public KafkaFuture<Map<String, TopicListing>> requestList() {
    return kafka.admin().listTopics(new ListTopicsOptions().listInternal(true)).namesToListings();
  }

  /** Sends the request for one topic, and doesn't wait. */
  public KafkaFuture<TopicDescription> request(String topic) {
    return Objects.requireNonNull(request(List.of(topic)).get(topic));
  }

  /** Sends the request for the topic with an id, and doesn't wait. */
  public KafkaFuture<TopicDescription> request(Uuid id) {
    return Objects.requireNonNull(
        kafka
            .admin()
            .describeTopics(TopicCollection.ofTopicIds(List.of(id)))
            .topicIdValues()
            .get(id));
  }

  private Map<String, KafkaFuture<TopicDescription>> request(List<String> topics) {
    return kafka.admin().describeTopics(topics).topicNameValues();
  }

  /** Sends the request for the settings of one topic, and doesn't wait. */
  public KafkaFuture<Config> requestSettings(String topic) {
    return Objects.requireNonNull(requestSettings(List.of(topic)).values().get(resource(topic)));
  }

  /** Sends one request for the settings of all these topics, and doesn't wait. */
  public DescribeConfigsResult requestSettings(Collection<String> topics) {
    return requestSettings(topics, false);
  }

  private DescribeConfigsResult requestSettings(Collection<String> topics, boolean withSynonyms) {
    return kafka
        .admin()
        .describeConfigs(
            topics.stream().map(TopicReader::resource).toList(),
            new DescribeConfigsOptions().includeSynonyms(withSynonyms));
  }

  /** Lists all topics, including internal ones, in the order of their names. */
  public Map<String, TopicListing> list() {
    return new TreeMap<>(kafka.await(requestList()));
  }

  /** Returns the names of all topics, including internal ones. The caller may change the set. */
  public Set<String> names() {
    return new TreeSet<>(list().keySet());
  }

  /** Returns the response for each topic, in the order of their names. */
  public Map<String, Response<TopicDescription>> responses(Collection<String> topics) {
    Map<String, Response<TopicDescription>> responses = new TreeMap<>();
    kafka.forEachResponse(Batches.of(topics), topic -> topic, this::request, responses::put);
    return responses;
  }

  /**
   * Describes a topic, and waits for it, since a broker may receive it later than the controller.
   */
  public TopicDescription describe(String topic) {
    return kafka.retry(RetriableException.class, () -> kafka.await(request(topic))).get();
  }

  /** Describes topics, all of which have to exist. */
  public List<TopicDescription> describe(Collection<String> topics) {
    return responses(topics).values().stream().map(Response::get).toList();
  }

  /** Describes those of the topics that exist. */
  public List<TopicDescription> existing(Collection<String> topics) {
    List<TopicDescription> existing = new ArrayList<>();
    for (Response<TopicDescription> response : responses(topics).values()) {
      response.unless(UnknownTopicOrPartitionException.class).ifPresent(existing::add);
    }
    return existing;
  }

  /** Describes all topics, including internal ones. */
  public List<TopicDescription> all() {
    return existing(names());
  }

  /** Returns the partitions of all topics, in the order of the topics' names. */
  public Map<TopicPartition, TopicPartitionInfo> partitions() {
    return partitions(all());
  }

  /** Returns the partitions of topics, in their order. */
  public static Map<TopicPartition, TopicPartitionInfo> partitions(
      Collection<TopicDescription> topics) {
    Map<TopicPartition, TopicPartitionInfo> partitions = new LinkedHashMap<>();
    for (TopicDescription topic : topics) {
      for (TopicPartitionInfo partition : topic.partitions()) {
        partitions.put(new TopicPartition(topic.name(), partition.partition()), partition);
      }
    }
    return partitions;
  }

  /** Returns the first partitions of a topic. */
  public static List<TopicPartition> partitions(String topic, int count) {
    return IntStream.range(0, count).mapToObj(number -> new TopicPartition(topic, number)).toList();
  }

  /**
   * Passes the response with the settings of each topic to an action, so that few are in memory.
   */
  public void settings(Collection<String> topics, BiConsumer<String, Response<Config>> action) {
    settings(topics, false, action);
  }

  /**
   * Passes the response with the settings of each topic to an action.
   *
   * @param withSynonyms whether each setting lists the values of the brokers that it overrides
   */
  public void settings(
      Collection<String> topics,
      boolean withSynonyms,
      BiConsumer<String, Response<Config>> action) {
    kafka.forEachResponse(
        Batches.of(topics, topic -> SETTINGS),
        TopicReader::resource,
        batch -> requestSettings(batch, withSynonyms).values(),
        (topic, response) -> action.accept(topic.name(), response));
  }

  /** Returns one setting of those topics that exist. */
  public Map<String, ConfigEntry> setting(Collection<String> topics, String name) {
    Map<String, ConfigEntry> entries = new HashMap<>();
    settings(
        topics,
        (topic, response) ->
            response
                .unless(UnknownTopicOrPartitionException.class)
                .map(config -> config.get(name))
                .ifPresent(entry -> entries.put(topic, entry)));
    return entries;
  }

  /** Returns the effective {@code min.insync.replicas} of those topics that exist. */
  public Map<String, Integer> minimums(Collection<String> topics) {
    Map<String, Integer> minimums = new HashMap<>();
    setting(topics, TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG)
        .forEach((topic, entry) -> minimums.put(topic, Integer.valueOf(entry.value())));
    return minimums;
  }

  /**
   * Returns the replicas that moving partitions will have. Until then they have the old ones too.
   */
  public Map<TopicPartition, List<Integer>> moves() {
    Map<TopicPartition, List<Integer>> targets = new HashMap<>();
    kafka
        .await(kafka.admin().listPartitionReassignments().reassignments())
        .forEach((partition, move) ->
            targets.put(
                partition,
                move.replicas().stream()
                    .filter(id -> !move.removingReplicas().contains(id))
                    .toList()));
    return targets;
  }

  /** Returns the numbers of replicas of a topic's partitions after their {@link #moves()}. */
  public static IntSummaryStatistics replicas(
      TopicDescription topic, Map<TopicPartition, List<Integer>> moves) {
    IntSummaryStatistics replicas = new IntSummaryStatistics();
    partitions(List.of(topic))
        .forEach((key, partition) ->
            replicas.accept(moves.getOrDefault(key, ids(partition.replicas())).size()));
    return replicas;
  }

  /** Checks whether a topic has a setting of its own, instead of the brokers' default. */
  public static boolean isOwn(ConfigEntry setting) {
    return setting.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG;
  }

  /** Returns the id of a partition's leader; -1 if it has none. */
  public static int leader(TopicPartitionInfo partition) {
    return partition.leader() == null || partition.leader().isEmpty()
        ? -1
        : partition.leader().id();
  }

  public static List<Integer> ids(Collection<Node> brokers) {
    return brokers.stream().map(Node::id).toList();
  }

  public static boolean isTopic(ConfigResource resource) {
    return resource.type() == ConfigResource.Type.TOPIC;
  }

  static ConfigResource resource(String topic) {
    return new ConfigResource(ConfigResource.Type.TOPIC, topic);
  }
}
