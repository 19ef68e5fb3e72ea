package dev.slipway.core.internal.change;

import dev.slipway.core.internal.settings.Setting;
import dev.slipway.core.internal.settings.SettingsCatalog;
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
   * The prefix with which {@code ClusterAdmin.topics} reads the dynamic value of the brokers that a
   * topic would inherit without its own, as in {@code dynamic:retention.ms}.
   */
  public static final String DYNAMIC = "dynamic:";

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
    return brokerSetting(ofTopic).stream()
        .flatMap(name ->
            Stream.concat(Stream.of(name), OTHER_UNITS.getOrDefault(name, List.of()).stream()));
  }

  /**
   * Returns the {@linkplain SettingValues#canonical canonical} value that a topic inherits from a
   * broker with these settings.
   */
  public Optional<String> inherited(String ofTopic, Map<String, String> ofBroker) {
    return sources(ofTopic)
        .filter(ofBroker::containsKey)
        .findFirst()
        .map(name -> inMillis(name, ofBroker.getOrDefault(name, "")))
        .or(() -> topics.find(ofTopic).flatMap(Setting::defaultValue))
        .map(value -> SettingValues.canonical(ofTopic, value));
  }

  /** Returns the setting of brokers from which topics inherit a setting, in the same unit. */
  public Optional<String> brokerSetting(String ofTopic) {
    return topics.find(ofTopic).flatMap(Setting::brokerSetting);
  }

  /**
   * Returns the milliseconds of a duration that brokers accept in several units, such as their
   * retention; empty for other settings.
   *
   * @param name the name of the broker's setting in any unit
   */
  public Optional<String> duration(String name, Map<String, String> ofBroker) {
    String inMillis = name.replaceFirst("\\.(hours|minutes)$", ".ms");
    return OTHER_UNITS.containsKey(inMillis)
        ? topics.names().stream()
            .filter(ofTopic -> sources(ofTopic).anyMatch(name::equals))
            .findFirst()
            .flatMap(ofTopic -> inherited(ofTopic, ofBroker))
        : Optional.empty();
  }

  private static String inMillis(String name, String value) {
    long unit = name.endsWith(".hours") ? 3_600_000 : name.endsWith(".minutes") ? 60_000 : 1;
    if (unit == 1 && !OTHER_UNITS.containsKey(name)) {
      return value;
    }
    // Kafka reads each negative retention as -1.
    return SettingValues.integer(value)
        .map(number -> Long.toString(number < 0 ? -1 : number * unit))
        .orElse(value);
  }
}
