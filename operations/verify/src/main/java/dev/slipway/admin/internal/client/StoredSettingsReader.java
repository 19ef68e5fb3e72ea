package dev.slipway.admin.internal.client;

import dev.slipway.admin.internal.request.BrokerReader;
import dev.slipway.admin.internal.request.KafkaRequests;
import dev.slipway.admin.internal.request.TopicReader;
import dev.slipway.core.internal.version.StoredSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Reads the own settings of all topics, and the dynamic settings of brokers. */
record StoredSettingsReader(KafkaRequests kafka) {
  private static final ConfigResource ALL_BROKERS =
      new ConfigResource(ConfigResource.Type.BROKER, "");

  StoredSettings read() {
    List<Integer> ids = TopicReader.ids(kafka.brokers());
    List<ConfigResource> resources = new ArrayList<>(List.of(ALL_BROKERS));
    ids.forEach(id -> resources.add(BrokerReader.resource(id)));
    Map<ConfigResource, Config> configs =
        kafka.await(
            "settings of the brokers can't be read",
            kafka.admin().describeConfigs(resources).all());
    Map<Integer, Map<String, Optional<String>>> brokers = new TreeMap<>();
    for (int id : ids) {
      Config config = Objects.requireNonNull(configs.get(BrokerReader.resource(id)));
      brokers.put(id, values(config, ConfigSource.DYNAMIC_BROKER_CONFIG));
    }
    Config clusterWide = Objects.requireNonNull(configs.get(ALL_BROKERS));
    return new StoredSettings(
        topics(), values(clusterWide, ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG), brokers);
  }

  private Map<String, Map<String, Optional<String>>> topics() {
    Map<String, Map<String, Optional<String>>> topics = new TreeMap<>();
    TopicReader reader = new TopicReader(kafka);
    reader.settings(
        reader.names(),
        (topic, response) -> {
          if (!response.is(UnknownTopicOrPartitionException.class)) {
            Config config = response.get("settings of topic " + topic + " can't be read");
            topics.put(topic, values(config, ConfigSource.DYNAMIC_TOPIC_CONFIG));
          }
        });
    return topics;
  }

  private static Map<String, Optional<String>> values(Config config, ConfigSource source) {
    Map<String, Optional<String>> values = new TreeMap<>();
    config.entries().stream()
        .filter(entry -> entry.source() == source)
        .forEach(entry -> values.put(entry.name(), Optional.ofNullable(entry.value())));
    return values;
  }
}
