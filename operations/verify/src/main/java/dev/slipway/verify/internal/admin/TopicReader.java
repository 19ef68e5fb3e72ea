package dev.slipway.verify.internal.admin;

import dev.slipway.core.internal.change.TopicState;
import dev.slipway.verify.internal.request.Batches;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Reads many topics in several requests, so that no response holds all of them. */
public final class TopicReader {
  /** The weight of a topic in a batch. Each response has about 35 settings for it. */
  private static final int SETTINGS = 2;

  private TopicReader() {}

  /** Describes the topics, by name. */
  public static Map<String, TopicDescription> describe(Admin admin, Collection<String> topics)
      throws ExecutionException, TimeoutException {
    Map<String, TopicDescription> all = new TreeMap<>();
    for (List<String> batch : Batches.of(topics)) {
      all.putAll(KafkaAdmin.answer(admin.describeTopics(batch).allTopicNames()));
    }
    return all;
  }

  /**
   * Describes all topics, including internal ones. Those that are deleted meanwhile are left out.
   */
  public static List<TopicDescription> all(Admin admin)
      throws ExecutionException, TimeoutException {
    List<TopicDescription> all = new ArrayList<>();
    for (List<String> batch :
        Batches.of(
            new TreeSet<>(
                KafkaAdmin.answer(
                    admin.listTopics(new ListTopicsOptions().listInternal(true)).names())))) {
      Map<String, KafkaFuture<TopicDescription>> responses =
          new TreeMap<>(admin.describeTopics(batch).topicNameValues());
      for (KafkaFuture<TopicDescription> response : responses.values()) {
        try {
          all.add(KafkaAdmin.answer(response));
        } catch (ExecutionException e) {
          if (!(e.getCause() instanceof UnknownTopicOrPartitionException)) {
            throw e;
          }
        }
      }
    }
    return all;
  }

  /** Reads those topics that exist, with these settings of each. */
  static Map<String, TopicState> states(Admin admin, Map<String, Set<String>> names)
      throws ExecutionException, TimeoutException {
    Set<String> existing = new TreeSet<>(KafkaAdmin.answer(admin.listTopics().names()));
    existing.retainAll(names.keySet());
    Map<String, List<ConfigEntry>> settings = new HashMap<>();
    settings(
        admin,
        existing.stream().filter(topic -> !names.getOrDefault(topic, Set.of()).isEmpty()).toList(),
        (topic, config) ->
            settings.put(
                topic.name(),
                config.entries().stream()
                    .filter(
                        entry ->
                            entry.value() != null
                                && names
                                    .getOrDefault(topic.name(), Set.of())
                                    .contains(entry.name()))
                    .toList()));
    Map<String, TopicState> states = new TreeMap<>();
    for (TopicDescription topic : describe(admin, existing).values()) {
      IntSummaryStatistics replicas =
          topic.partitions().stream()
              .mapToInt(partition -> partition.replicas().size())
              .summaryStatistics();
      List<ConfigEntry> entries = settings.getOrDefault(topic.name(), List.of());
      states.put(
          topic.name(),
          new TopicState(
              topic.partitions().size(),
              replicas.getMin(),
              replicas.getMax(),
              entries.stream().collect(Collectors.toMap(ConfigEntry::name, ConfigEntry::value)),
              entries.stream()
                  .filter(entry -> entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG)
                  .map(ConfigEntry::name)
                  .collect(Collectors.toSet())));
    }
    return states;
  }

  /** Passes the settings of each topic to an action. */
  static void settings(
      Admin admin, Collection<String> topics, BiConsumer<ConfigResource, Config> action)
      throws ExecutionException, TimeoutException {
    for (List<String> batch : Batches.of(topics, topic -> SETTINGS)) {
      KafkaAdmin.answer(
              admin
                  .describeConfigs(
                      batch.stream()
                          .map(topic -> new ConfigResource(ConfigResource.Type.TOPIC, topic))
                          .toList())
                  .all())
          .forEach(action);
    }
  }
}
