package dev.slipway.verify.internal.existing;

import dev.slipway.admin.internal.request.Response;
import dev.slipway.admin.internal.request.TopicReader;
import dev.slipway.core.internal.text.Secrets;
import dev.slipway.core.model.TopicSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.problem.Omission.Impact;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;

/** Reads the topics of a running cluster as specifications. */
public record TopicSpecs(TopicReader reader, Responses responses, Omissions omissions) {

  /** Checks whether Kafka or Slipway creates a topic for itself. */
  public static boolean isInternal(String name) {
    return name.equals(ClusterPlan.PROBE_TOPIC)
        || name.matches(
            "__(consumer_offsets|transaction_state|share_group_state|remote_log_metadata|cluster_metadata)");
  }

  /** Reads these topics, without those of Kafka and of Slipway. */
  public List<TopicSpec> read(Set<String> listed) {
    List<String> names = listed.stream().filter(name -> !isInternal(name)).sorted().toList();
    Map<TopicPartition, List<Integer>> moves =
        responses
            .optional(Impact.OTHER, "moves of partitions", Response.of(reader::moves))
            .orElse(Map.of());
    Map<String, TopicDescription> described = new TreeMap<>();
    reader
        .responses(names)
        .forEach((name, response) ->
            responses
                .optional(Impact.DATA, "topics", name, response)
                .ifPresent(topic -> described.put(name, topic)));
    Map<String, Map<String, String>> settings = new HashMap<>();
    reader.settings(
        described.keySet(),
        (name, response) ->
            responses
                .optional(Impact.DATA, "settings of topics", name, response)
                .ifPresent(config -> settings.put(name, ownSettings(config))));
    return described.values().stream()
        .map(topic -> topic(topic, settings.getOrDefault(topic.name(), Map.of()), moves))
        .toList();
  }

  /** Returns the settings of a topic without the throttles of a move. Secrets are masked. */
  private static Map<String, String> ownSettings(Config config) {
    return config.entries().stream()
        .filter(entry -> TopicReader.isOwn(entry) && !entry.name().endsWith(".throttled.replicas"))
        .collect(
            Collectors.toMap(
                ConfigEntry::name,
                entry ->
                    entry.value() == null
                        ? Secrets.MASK
                        : Secrets.masked(entry.name(), entry.value())));
  }

  private TopicSpec topic(
      TopicDescription topic,
      Map<String, String> settings,
      Map<TopicPartition, List<Integer>> moves) {
    IntSummaryStatistics replicas = TopicReader.replicas(topic, moves);
    TopicSpec.Builder spec =
        TopicSpec.builder().name(topic.name()).partitions(topic.partitions().size());
    if (replicas.getMin() == replicas.getMax()) {
      spec.replicas(replicas.getMin());
    } else {
      // A deployment would remove replicas of partitions that have more than a stated number.
      omissions.note(
          Impact.DATA,
          "partitions have different numbers of replicas, so none is stated",
          topic.name());
    }
    new TreeMap<>(settings)
        .forEach((key, value) -> {
          if (Secrets.isMasked(value)) {
            omissions.add(SettingImpacts.of(key), "secret settings of topics are left out", key);
          } else {
            spec.setting(key, value);
          }
        });
    return spec.build();
  }
}
