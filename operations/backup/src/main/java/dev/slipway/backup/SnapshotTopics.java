package dev.slipway.backup;

import dev.slipway.admin.internal.request.KafkaRequests;
import dev.slipway.admin.internal.request.Response;
import dev.slipway.admin.internal.request.TopicReader;
import dev.slipway.backup.ClusterSnapshot.Range;
import dev.slipway.backup.ClusterSnapshot.Topic;
import dev.slipway.core.internal.text.Quantities;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.problem.BackupException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.admin.TopicListing;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Reads the topics of a cluster while clients may create and delete them. */
final class SnapshotTopics {
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(100);
  private static final int TIMEOUT = (int) Duration.ofSeconds(30).toMillis();
  private static final ListOffsetsOptions COMMITTED =
      new ListOffsetsOptions(IsolationLevel.READ_COMMITTED).timeoutMs(TIMEOUT);
  private static final ListOffsetsOptions UNCOMMITTED =
      new ListOffsetsOptions(IsolationLevel.READ_UNCOMMITTED).timeoutMs(TIMEOUT);

  /**
   * The time after which an empty list of topics is accepted. A broker that has just started
   * returns no topics at first.
   */
  private static final Duration STARTED = Duration.ofSeconds(2);

  private static final Duration RETRY_LIMIT = Duration.ofSeconds(10);

  private final KafkaRequests kafka;
  private final TopicReader reader;
  private final List<String> notes;

  /**
   * Creates a reader.
   *
   * @param notes receives notes on what can't be read
   */
  SnapshotTopics(KafkaRequests kafka, List<String> notes) {
    this.kafka = kafka;
    this.reader = new TopicReader(kafka);
    this.notes = notes;
  }

  /**
   * Returns the names of all topics, except Kafka's internal topics and the probe topic, which are
   * created again when needed.
   */
  List<String> names() {
    return listed().stream()
        .filter(topic -> !topic.isInternal())
        .map(TopicListing::name)
        .filter(name -> !name.equals(ClusterPlan.PROBE_TOPIC))
        .sorted()
        .toList();
  }

  /** Returns the topics that were deleted and created again since the snapshot. */
  List<String> recreatedSince(ClusterSnapshot then) {
    Map<String, String> before = new HashMap<>();
    then.topics().forEach(topic -> before.put(topic.name(), topic.id()));
    return listed().stream()
        .filter(topic -> before.get(topic.name()) != null)
        .filter(topic -> !topic.topicId().toString().equals(before.get(topic.name())))
        .map(TopicListing::name)
        .sorted()
        .toList();
  }

  private Collection<TopicListing> listed() {
    return Deadline.adaptive(STARTED)
        .poll(
            CHECK_INTERVAL,
            () -> Response.of(reader::list).get("topics can't be listed").values(),
            listed -> !listed.isEmpty());
  }

  /** Describes all topics, except Kafka's internal topics and the probe topic. */
  Map<String, TopicDescription> described() {
    Map<String, TopicDescription> described = new TreeMap<>();
    Set<String> unknown = new TreeSet<>(describe(names(), described));
    // The topic was deleted after it was listed, or the broker does not have it yet.
    if (!unknown.isEmpty()
        && !Deadline.adaptive(RETRY_LIMIT)
            .until(
                CHECK_INTERVAL,
                () -> {
                  unknown.retainAll(names());
                  unknown.retainAll(describe(unknown, described));
                  return unknown.isEmpty();
                })) {
      throw new BackupException("topics can't be described: no broker has " + unknown);
    }
    return described;
  }

  /** Describes topics, and returns those that the broker does not have. */
  private Set<String> describe(Collection<String> topics, Map<String, TopicDescription> described) {
    Set<String> unknown = new TreeSet<>();
    reader
        .responses(topics)
        .forEach((topic, response) -> {
          if (response.is(UnknownTopicOrPartitionException.class)) {
            unknown.add(topic);
          } else {
            described.put(topic, response.get(topic + " can't be described"));
          }
        });
    return unknown;
  }

  /** Reads the settings and the ranges of offsets of all topics. */
  List<Topic> topics() {
    Map<String, TopicDescription> described = described();
    described.keySet().removeIf(name -> name.startsWith(TopicRestorer.RESTORE_MARKER));
    Map<TopicPartition, List<Integer>> moves =
        Response.of(reader::moves)
            .orElse(error -> {
              notes.add(
                  "reassignments can't be listed, so the backup may have too high a replication factor for partitions that move: "
                      + error);
              return Map.of();
            });
    Map<String, Map<String, String>> settings = settings(described);
    Map<TopicPartition, Long> firsts = offsets(described, OffsetSpec.earliest(), COMMITTED);
    Map<TopicPartition, Long> all = offsets(described, OffsetSpec.latest(), UNCOMMITTED);
    Map<TopicPartition, Long> ends = offsets(described, OffsetSpec.latest(), COMMITTED);
    ends.forEach((partition, end) -> {
      long more = all.getOrDefault(partition, end) - end;
      if (more > 0) {
        notes.add(
            "%s: the backup lacks %s from %d on, since a transaction was open"
                .formatted(partition, Quantities.count(more, "offset"), end));
      }
    });
    return described.values().stream()
        .map(topic ->
            new Topic(
                topic.name(),
                topic.topicId().toString(),
                TopicReader.replicas(topic, moves).getMax(),
                settings.getOrDefault(topic.name(), Map.of()),
                TopicReader.partitions(List.of(topic)).keySet().stream()
                    .map(each ->
                        new Range(firsts.getOrDefault(each, 0L), ends.getOrDefault(each, 0L)))
                    .toList()))
        .toList();
  }

  /**
   * Returns the end offsets of all partitions, and removes the topics that are deleted meanwhile.
   */
  Map<TopicPartition, Long> ends(Map<String, TopicDescription> topics) {
    return offsets(topics, OffsetSpec.latest(), COMMITTED);
  }

  /**
   * Reads the offsets of partitions. The exception names the partitions without a leader, which
   * later requests would wait for in vain.
   */
  private Map<TopicPartition, Long> offsets(
      Map<String, TopicDescription> topics, OffsetSpec which, ListOffsetsOptions of) {
    Set<TopicPartition> partitions = TopicReader.partitions(topics.values()).keySet();
    Map<TopicPartition, Long> offsets = new TreeMap<>(PartitionNames.IN_ORDER);
    Map<TopicPartition, Throwable> silent = new TreeMap<>(PartitionNames.IN_ORDER);
    silent.putAll(
        request(
            topics,
            partitions,
            TopicPartition::topic,
            (missing, errors) -> {
              ListOffsetsResult result =
                  kafka
                      .admin()
                      .listOffsets(
                          missing.stream()
                              .collect(
                                  Collectors.toMap(partition -> partition, partition -> which)),
                          of);
              for (TopicPartition partition : missing) {
                var response = kafka.response(result.partitionResult(partition));
                response.value().ifPresent(found -> offsets.put(partition, found.offset()));
                response.error().ifPresent(error -> errors.put(partition, error));
              }
            }));
    if (!silent.isEmpty()) {
      throw new BackupException(
          "offsets of partitions can't be read: "
              + silent
              + ". Each partition needs a leader.\n  fix: start the brokers that have the replicas of these partitions");
    }
    offsets.keySet().removeIf(partition -> !topics.containsKey(partition.topic()));
    return offsets;
  }

  /**
   * Sends a request for parts of topics, and repeats it for those that a broker doesn't have yet.
   * Topics that were deleted meanwhile are removed from the map.
   *
   * @return the errors of the other topics
   */
  private <K> Map<K, Throwable> request(
      Map<String, TopicDescription> topics,
      Collection<K> keys,
      Function<K, String> topic,
      BiConsumer<List<K>, Map<K, Throwable>> request) {
    List<K> missing = new ArrayList<>(keys);
    Deadline.Attempt<Map<K, Throwable>, RuntimeException> attempt =
        () -> {
          Map<K, Throwable> errors = new HashMap<>();
          request.accept(List.copyOf(missing), errors);
          if (!errors.isEmpty()) {
            Map<String, Uuid> ids =
                listed().stream()
                    .collect(Collectors.toMap(TopicListing::name, TopicListing::topicId));
            errors.keySet().stream()
                .map(topic)
                .forEach(name ->
                    topics.computeIfPresent(
                        name,
                        (same, before) -> before.topicId().equals(ids.get(name)) ? before : null));
            errors.keySet().removeIf(key -> !topics.containsKey(topic.apply(key)));
          }
          missing.retainAll(errors.keySet());
          return errors;
        };
    return Deadline.adaptive(RETRY_LIMIT)
        .poll(
            CHECK_INTERVAL,
            attempt,
            errors ->
                errors.isEmpty()
                    || !errors.values().stream()
                        .allMatch(UnknownTopicOrPartitionException.class::isInstance));
  }

  private Map<String, Map<String, String>> settings(Map<String, TopicDescription> topics) {
    Map<String, Map<String, String>> settings = new TreeMap<>();
    Map<String, Throwable> errors =
        request(
            topics,
            topics.keySet(),
            topic -> topic,
            (missing, failed) ->
                reader.settings(
                    missing,
                    (topic, response) -> {
                      response
                          .value()
                          .ifPresent(
                              config -> settings.put(topic, own(config, SnapshotTopics::isStored)));
                      response.error().ifPresent(error -> failed.put(topic, error));
                    }));
    if (!errors.isEmpty()) {
      throw new BackupException(
          "settings of topics can't be read: " + errors.values().iterator().next());
    }
    return settings;
  }

  /**
   * Checks whether the backup stores a value as the topic's own setting. That includes the values
   * of the brokers that control the deletion of records, since other brokers could delete more.
   * Kafka reports a retention from {@code log.retention.hours} as its default.
   */
  static boolean isStored(ConfigEntry entry) {
    String byDefault = TopicRetention.DEFAULTS.get(entry.name());
    return TopicReader.isOwn(entry)
        || (byDefault != null
            && (entry.source() != ConfigSource.DEFAULT_CONFIG || !byDefault.equals(entry.value())));
  }

  /** Returns the selected settings, except those of a running reassignment. */
  Map<String, String> own(Config config, Predicate<ConfigEntry> chosen) {
    Map<String, String> own = new TreeMap<>();
    for (ConfigEntry entry : config.entries()) {
      if (!chosen.test(entry) || entry.name().endsWith(".throttled.replicas")) {
        continue;
      }
      if (entry.value() == null) {
        notes.add(
            "the setting "
                + entry.name()
                + " is not backed up, since Kafka doesn't return its value");
      } else {
        own.put(entry.name(), entry.value());
      }
    }
    return own;
  }
}
