package dev.slipway.strimzi.internal.reading;

import dev.slipway.core.model.DataSize;
import dev.slipway.core.model.TopicSpec;
import dev.slipway.kubernetes.internal.render.template.ResourceField;
import dev.slipway.strimzi.internal.resource.ApiVersion;
import dev.slipway.strimzi.internal.resource.IgnoredSettings;
import dev.slipway.verify.internal.existing.SettingCorrections;
import dev.slipway.verify.internal.existing.SettingCorrections.Correction;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads the settings of nodes and topics, without the values that the planner refuses. */
final class SettingsReader {
  /** Kafka's defaults, which apply under Strimzi, of the settings for which Slipway has others. */
  private static final Map<String, String> KAFKA_DEFAULTS =
      Map.of("default.replication.factor", "1", "min.insync.replicas", "1");

  /** A reference to a configuration provider that the operator adds. */
  private static final Pattern OF_OPERATOR = Pattern.compile("\\$\\{strimzi[a-z]+:");

  private final SettingCorrections corrections;
  private final List<Corrected> corrected = new ArrayList<>();

  /** A field whose value the specification lacks. */
  record Corrected(ResourceField field, Correction correction) {}

  SettingsReader(SettingCorrections corrections) {
    this.corrections = corrections;
  }

  /** Returns the corrections of the last reading. */
  List<Corrected> corrected() {
    return corrected;
  }

  /** Starts a further reading. */
  void reset() {
    corrected.clear();
  }

  Map<String, String> ofBrokers(ResourceField config, ApiVersion api) {
    Map<String, String> settings = new TreeMap<>(KAFKA_DEFAULTS);
    settings.putAll(read(config, key -> IgnoredSettings.isOfBrokers(key, api)));
    // These values are valid for the operator, so a deployment through it needs them.
    Map<String, String> provided = new TreeMap<>(settings);
    provided.values().removeIf(value -> !OF_OPERATOR.matcher(value).find());
    settings.keySet().removeAll(provided.keySet());
    provided.putAll(corrections.settings("kafka", settings, at(config::get)));
    return provided;
  }

  Map<String, String> ofZooKeeper(ResourceField config) {
    return corrections.settings(
        "zookeeper", read(config, IgnoredSettings::isOfZooKeeper), at(config::get));
  }

  /** Returns the heap of the nodes at a place of the specification; empty if it doesn't fit. */
  Optional<DataSize> heap(String nodes, ResourceField option, DataSize heap) {
    return corrections.option(nodes + ".resources.heap", "-Xmx", heap, at(key -> option));
  }

  TopicSpec topic(String name, ResourceField resource, Map<String, String> ofBrokers) {
    ResourceField spec = resource.get("spec");
    TopicSpec.Builder topic =
        TopicSpec.builder()
            .name(name)
            .partitions(
                spec.get("partitions").number(1).orElseGet(() -> partitions(resource, ofBrokers)))
            .settings(read(spec.get("config"), key -> false));
    spec.get("replicas").number(1).ifPresent(topic::replicas);
    return corrections.topic(
        topic.build(), at(key -> spec.get("config", key).or(spec.get("replicas"))));
  }

  private static int partitions(ResourceField topic, Map<String, String> ofBrokers) {
    String byDefault = ofBrokers.getOrDefault("num.partitions", "1").strip();
    if (byDefault.matches("0*[1-9]\\d{0,8}")) {
      return Integer.parseInt(byDefault);
    }
    topic
        .get("metadata", "name")
        .omit("the topic has one partition, since the brokers' num.partitions is unknown");
    return 1;
  }

  private Consumer<Correction> at(Function<String, ResourceField> fields) {
    return correction -> corrected.add(new Corrected(fields.apply(correction.key()), correction));
  }

  private static Map<String, String> read(ResourceField config, Predicate<String> isIgnored) {
    Map<String, String> settings = new TreeMap<>();
    config
        .entries()
        .forEach((key, value) -> {
          if (isIgnored.test(key)) {
            value.note("the operator ignores this setting");
          } else if (value.isList()) {
            value.skip();
            settings.put(
                key,
                value.items().stream()
                    .map(ResourceField::required)
                    .collect(Collectors.joining(",")));
          } else {
            settings.put(key, value.required());
          }
        });
    return settings;
  }
}
