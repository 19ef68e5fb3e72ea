package dev.slipway.it.simulation;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.TopicSpec;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/**
 * The protection of a topic's records by its effective settings.
 *
 * @param aspects a number for each aspect, which is higher if records are safer
 */
record Protection(Map<String, Long> aspects) {
  static Protection of(Map<String, String> ofBroker, Map<String, String> ofTopic) {
    Map<String, String> settings = KafkaModel.topicDefaults(ofBroker);
    settings.putAll(ofTopic);
    String policy = settings.getOrDefault("cleanup.policy", "");
    ToLongFunction<String> retention =
        name -> {
          long limit = Long.parseLong(settings.getOrDefault(name, ""));
          return limit < 0 || !policy.contains("delete") ? Long.MAX_VALUE : limit;
        };
    return new Protection(
        Map.of(
            "retention by time",
            retention.applyAsLong("retention.ms"),
            "retention by size",
            retention.applyAsLong("retention.bytes"),
            "cleanup policy",
            policy.contains("compact") ? 0L : 1L,
            "minimum of replicas",
            Long.valueOf(settings.getOrDefault(KafkaModel.MINIMUM, "")),
            "leader election",
            "true".equals(settings.get("unclean.leader.election.enable")) ? 0L : 1L));
  }

  /** Returns the protection that a specification with at least three brokers gives a topic. */
  static Protection of(ClusterSpec spec, String topic) {
    Map<String, String> ofBroker = new HashMap<>(spec.kafka().settings());
    ofBroker.putIfAbsent(KafkaModel.MINIMUM, "2");
    return of(
        ofBroker,
        spec.kafka().topics().stream()
            .filter(one -> one.name().equals(topic))
            .findFirst()
            .map(TopicSpec::settings)
            .orElse(Map.of()));
  }

  List<String> weakerThanAll(List<Protection> others) {
    return aspects.entrySet().stream()
        .filter(own ->
            others.stream()
                .allMatch(other -> own.getValue() < other.aspects.getOrDefault(own.getKey(), 0L)))
        .map(Map.Entry::getKey)
        .toList();
  }
}
