package dev.slipway.admin.internal.request;

import dev.slipway.core.internal.admin.ClusterAdmin.SettingInForce;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.common.config.ConfigResource;

/** Reads the settings of brokers, with the layers from which they come. */
public record BrokerReader(KafkaRequests kafka) {

  /** Returns those of some settings that have a value, by the id of the broker. */
  public Map<Integer, Map<String, SettingInForce>> settings(
      Collection<String> keys, Collection<Integer> brokers) {
    List<ConfigResource> resources = brokers.stream().map(BrokerReader::resource).toList();
    Map<Integer, Map<String, SettingInForce>> found = new TreeMap<>();
    kafka
        .await(
            kafka
                .admin()
                .describeConfigs(resources, new DescribeConfigsOptions().includeSynonyms(true))
                .all())
        .forEach((resource, config) ->
            found.put(
                Integer.parseInt(resource.name()),
                keys.stream()
                    .flatMap(key -> Stream.ofNullable(config.get(key)))
                    .filter(entry -> entry.value() != null || inFile(entry).isPresent())
                    .collect(Collectors.toMap(ConfigEntry::name, BrokerReader::inForce))));
    return found;
  }

  private static SettingInForce inForce(ConfigEntry entry) {
    // A dynamic value of a synonym can leave a setting of the file without a value.
    return new SettingInForce(
        Optional.ofNullable(entry.value()).or(() -> inFile(entry)).orElseThrow(),
        isOfOneBroker(entry),
        inFile(entry));
  }

  private static Optional<String> inFile(ConfigEntry entry) {
    return entry.synonyms().stream()
        // Other synonyms are settings with a different name that also affect this one.
        .filter(other -> other.name().equals(entry.name()))
        .filter(other -> other.source() == ConfigEntry.ConfigSource.STATIC_BROKER_CONFIG)
        .map(ConfigEntry.ConfigSynonym::value)
        .filter(Objects::nonNull)
        .findFirst();
  }

  public static boolean isOfOneBroker(ConfigEntry entry) {
    return entry.source() == ConfigEntry.ConfigSource.DYNAMIC_BROKER_CONFIG;
  }

  public static ConfigResource resource(int broker) {
    return new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(broker));
  }
}
