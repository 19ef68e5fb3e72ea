package dev.slipway.admin.internal.client;

import dev.slipway.admin.internal.request.KafkaRequests;
import dev.slipway.admin.internal.request.Response;
import dev.slipway.admin.internal.request.TopicReader;
import dev.slipway.core.internal.change.TopicDefaults;
import dev.slipway.core.internal.change.TopicState;
import dev.slipway.core.plan.TopicPlan;
import java.util.Collections;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Reads the state of topics. A partition that moves counts with the replicas of its target. */
record TopicStates(KafkaRequests kafka) {
  private static final Set<ConfigEntry.ConfigSource> DYNAMIC_SOURCES =
      Set.of(
          ConfigEntry.ConfigSource.DYNAMIC_BROKER_CONFIG,
          ConfigEntry.ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG);

  /** Reads those of the planned topics that exist, with their planned settings. */
  Map<String, TopicState> of(List<TopicPlan> topics) {
    Map<String, Set<String>> names = new HashMap<>();
    topics.forEach(topic -> names.put(topic.name(), topic.settings().keySet()));
    return read(names);
  }

  /** Reads those topics that exist, with these settings of each. */
  Map<String, TopicState> read(Map<String, Set<String>> names) {
    if (names.isEmpty()) {
      return Map.of();
    }
    TopicReader reader = new TopicReader(kafka);
    // A move may begin or end while the topics are read.
    Map<TopicPartition, List<Integer>> moves = new HashMap<>(moves());
    List<TopicDescription> existing = reader.existing(names.keySet());
    if (!existing.isEmpty()) {
      moves.putAll(moves());
    }
    Map<String, List<ConfigEntry>> settings = new HashMap<>();
    reader.settings(
        existing.stream()
            .map(TopicDescription::name)
            .filter(topic -> !names.getOrDefault(topic, Set.of()).isEmpty())
            .toList(),
        names.values().stream()
            .flatMap(Set::stream)
            .anyMatch(name -> name.startsWith(TopicDefaults.DYNAMIC)),
        (topic, response) ->
            response
                .unless(UnknownTopicOrPartitionException.class)
                .ifPresent(config ->
                    settings.put(
                        topic,
                        names.getOrDefault(topic, Set.of()).stream()
                            .flatMap(name -> entry(config, name).stream())
                            .toList())));
    Map<String, TopicState> states = new TreeMap<>();
    for (TopicDescription topic : existing) {
      IntSummaryStatistics counts = TopicReader.replicas(topic, moves);
      List<ConfigEntry> entries = settings.getOrDefault(topic.name(), List.of());
      states.put(
          topic.name(),
          new TopicState(
              topic.partitions().size(),
              counts.getMin(),
              counts.getMax(),
              entries.stream().collect(Collectors.toMap(ConfigEntry::name, ConfigEntry::value)),
              entries.stream()
                  .filter(TopicReader::isOwn)
                  .map(ConfigEntry::name)
                  .collect(Collectors.toUnmodifiableSet())));
    }
    return Collections.unmodifiableMap(states);
  }

  /** Returns a setting of a topic, or the dynamic value of the brokers that it overrides. */
  private static Optional<ConfigEntry> entry(Config config, String name) {
    if (!name.startsWith(TopicDefaults.DYNAMIC)) {
      return Optional.ofNullable(config.get(name)).filter(entry -> entry.value() != null);
    }
    return Stream.ofNullable(config.get(name.substring(TopicDefaults.DYNAMIC.length())))
        .flatMap(entry -> entry.synonyms().stream())
        .filter(synonym -> synonym.value() != null && DYNAMIC_SOURCES.contains(synonym.source()))
        .findFirst()
        .map(synonym -> new ConfigEntry(name, synonym.value()));
  }

  /** Returns the targets of moves. An account that may not list moves can't begin one either. */
  Map<TopicPartition, List<Integer>> moves() {
    return Response.of(new TopicReader(kafka)::moves)
        .unless(AuthorizationException.class)
        .orElse(Map.of());
  }
}
