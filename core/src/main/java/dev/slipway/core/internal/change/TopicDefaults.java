package dev.slipway.core.internal.change;

import dev.slipway.core.settings.Setting;
import dev.slipway.core.settings.SettingsCatalog;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The settings of brokers that topics inherit. */
public final class TopicDefaults {
  /**
   * The settings in other units that apply if the one in milliseconds is missing, in their order.
   */
  private static final Map<String, List<String>> OTHER_UNITS =
      Map.of(
          "log.retention.ms",
          List.of("log.retention.minutes", "log.retention.hours"),
          "log.roll.ms",
          List.of("log.roll.hours"),
          "log.roll.jitter.ms",
          List.of("log.roll.jitter.hours"));

  private final SettingsCatalog topics;

  /** Creates the defaults of a version of Kafka. */
  public TopicDefaults(String version) {
    this.topics = SettingsCatalog.kafkaTopic(version);
  }

  /** Returns the names of all these settings. */
  public Set<String> names() {
    return topics.names().stream()
        .flatMap(this::sources)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private Stream<String> sources(String ofTopic) {
    return topics.find(ofTopic).flatMap(Setting::brokerSetting).stream()
        .flatMap(
            name ->
                Stream.concat(Stream.of(name), OTHER_UNITS.getOrDefault(name, List.of()).stream()));
  }

  /** Returns the value that a topic inherits from a broker with these settings. */
  public Optional<String> inherited(String ofTopic, Map<String, String> ofBroker) {
    return sources(ofTopic)
        .filter(ofBroker::containsKey)
        .findFirst()
        .map(name -> inMillis(name, ofBroker.getOrDefault(name, "").strip()))
        .or(() -> topics.find(ofTopic).flatMap(Setting::defaultValue));
  }

  private static String inMillis(String name, String value) {
    long unit = name.endsWith(".hours") ? 3_600_000 : name.endsWith(".minutes") ? 60_000 : 1;
    return unit > 1 && value.matches("\\d{1,10}")
        ? Long.toString(Long.parseLong(value) * unit)
        : value;
  }
}
