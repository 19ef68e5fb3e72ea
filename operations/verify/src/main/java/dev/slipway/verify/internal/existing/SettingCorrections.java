package dev.slipway.verify.internal.existing;

import dev.slipway.core.internal.settings.SettingsCatalog;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.model.TopicSpec;
import dev.slipway.core.problem.Omission.Impact;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.core.problem.Severity;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Lowers or leaves out the settings that the planner refuses. A reader passes its settings through
 * this class, which repeats the reading until no refused setting remains. An instance is for one
 * cluster.
 */
public final class SettingCorrections {
  private static final int MAX_UNKNOWN_SETTINGS = 1_000;

  /** The key of the correction of a topic's replication factor. */
  public static final String REPLICAS = "replicas";

  private static final String MIN_ISR = "min.insync.replicas";

  /** The corrections so far, by their places in the specification. */
  private final Map<String, Correction> corrections = new HashMap<>();

  /** The errors of the last reading that have caused no correction yet, by their places. */
  private final Map<String, Problem> pending = new HashMap<>();

  private List<Problem> errors = List.of();
  private int brokers;
  private boolean hasChanged;
  private boolean hasChangedDefaults;

  /**
   * A value that differs from the original.
   *
   * @param original empty if the original has no such setting
   * @param value empty if the setting is left out
   * @param cause the first refusal of the value
   */
  public record Correction(
      String key, Optional<String> original, Optional<String> value, Problem cause) {
    public Impact impact() {
      return switch (cause.code()) {
        case SETTING_READ_ONLY -> Impact.OTHER;
        case REPLICATION_ABOVE_BROKERS, MIN_ISR_BLOCKS_RESTART -> Impact.DATA;
        case HEAP_ABOVE_MEMORY -> Impact.AVAILABILITY;
        default -> SettingImpacts.of(key);
      };
    }

    public String reason() {
      return PrintableText.escaped(key)
          + value.map(lower -> " is lowered to " + lower).orElse(" is left out")
          + ", since Slipway refuses the original value ("
          + cause.code().id()
          + ")";
    }
  }

  /**
   * Returns the result of the last reading.
   *
   * @param reading builds the specification with the methods of this instance
   */
  public ClusterSpec read(
      Supplier<ClusterSpec> reading, Function<ClusterSpec, List<Problem>> validation) {
    ClusterSpec spec = reading.get();
    do {
      errors =
          validation.apply(withFewUnknownSettings(spec)).stream()
              .filter(problem -> problem.severity() == Severity.ERROR)
              .toList();
      if (errors.isEmpty()) {
        return spec;
      }
      errors.forEach(error -> pending.putIfAbsent(error.place(), error));
      brokers = spec.kafka().brokers();
      hasChanged = false;
      hasChangedDefaults = false;
      spec = reading.get();
      pending.clear();
    } while (hasChanged);
    return spec;
  }

  /** Leaves out the unknown settings of topics if their warnings could fill the heap. */
  private static ClusterSpec withFewUnknownSettings(ClusterSpec spec) {
    SettingsCatalog catalog = SettingsCatalog.kafkaTopic(spec.kafka().version());
    List<TopicSpec> topics = spec.kafka().topics();
    long unknown =
        topics.stream()
            .flatMap(topic -> topic.settings().keySet().stream())
            .filter(key -> !catalog.knows(key))
            .count();
    if (unknown <= MAX_UNKNOWN_SETTINGS) {
      return spec;
    }
    KafkaSpec.Builder kafka = spec.kafka().toBuilder();
    for (TopicSpec topic : topics) {
      TopicSpec.Builder known =
          TopicSpec.builder().name(topic.name()).partitions(topic.partitions());
      topic.replicas().ifPresent(known::replicas);
      topic.settings().entrySet().stream()
          .filter(setting -> catalog.knows(setting.getKey()))
          .forEach(setting -> known.setting(setting.getKey(), setting.getValue()));
      kafka.topic(known.build());
    }
    return spec.toBuilder().kafka(kafka.build()).build();
  }

  /** Returns the errors that remain after {@link #read}. */
  public List<Problem> errors() {
    return errors;
  }

  /**
   * Returns the settings of nodes. Call it before {@link #topic}.
   *
   * @param nodes their place in the specification, such as {@code kafka}
   * @param applied receives each correction
   */
  public Map<String, String> settings(
      String nodes, Map<String, String> settings, Consumer<Correction> applied) {
    Map<String, String> corrected = new TreeMap<>(settings);
    settings.forEach(
        (key, value) -> correct(nodes, key, Optional.of(value), corrected).ifPresent(applied));
    hasChangedDefaults = hasChanged;
    return corrected;
  }

  /** Returns a topic with replicas and settings that the planner accepts. */
  public TopicSpec topic(TopicSpec topic, Consumer<Correction> applied) {
    if (errors.isEmpty() && corrections.isEmpty()) {
      return topic;
    }
    if (hasChangedDefaults) {
      // The errors of topics can follow from the former defaults.
      pending.keySet().removeIf(place -> place.startsWith("kafka.topics["));
      hasChangedDefaults = false;
    }
    String place = "kafka.topics[" + topic.name() + "]";
    TopicSpec.Builder builder =
        TopicSpec.builder().name(topic.name()).partitions(topic.partitions());
    topic.replicas().ifPresent(replicas -> builder.replicas(replicas(place, replicas, applied)));
    Map<String, String> settings = new TreeMap<>(topic.settings());
    topic
        .settings()
        .forEach(
            (key, value) -> correct(place, key, Optional.of(value), settings).ifPresent(applied));
    if (!topic.settings().containsKey(MIN_ISR)) {
      correct(place, MIN_ISR, Optional.empty(), settings).ifPresent(applied);
    }
    return builder.settings(settings).build();
  }

  /**
   * Returns a value other than a setting; empty if it is refused.
   *
   * @param key its name in the original
   */
  public <T> Optional<T> option(String place, String key, T value, Consumer<Correction> applied) {
    Optional.ofNullable(pending.remove(place))
        .ifPresent(error ->
            add(
                place,
                new Correction(key, Optional.of(value.toString()), Optional.empty(), error)));
    Optional.ofNullable(corrections.get(place)).ifPresent(applied);
    return corrections.containsKey(place) ? Optional.empty() : Optional.of(value);
  }

  private int replicas(String topic, int original, Consumer<Correction> applied) {
    String place = topic + "." + REPLICAS;
    Problem error = pending.remove(place);
    if (error != null && error.code() == ProblemCode.REPLICATION_ABOVE_BROKERS) {
      add(place, new Correction(REPLICAS, text(original), text(brokers), error));
    } else if (error != null && error.code() == ProblemCode.MIN_ISR_BLOCKS_RESTART) {
      // The topic gets a minimum of its own, so that other topics keep that of the brokers.
      add(
          place(topic, MIN_ISR),
          new Correction(MIN_ISR, Optional.empty(), text(Math.min(original, brokers) - 1), error));
    }
    Optional.ofNullable(corrections.get(place)).ifPresent(applied);
    return corrections.containsKey(place) ? brokers : original;
  }

  /** Applies the correction of a setting to a map, and returns it. */
  private Optional<Correction> correct(
      String owner, String key, Optional<String> original, Map<String, String> settings) {
    String place = place(owner, key);
    Optional<Correction> former = Optional.ofNullable(corrections.get(place));
    Optional<String> value = former.map(Correction::value).orElse(original);
    Problem error = pending.remove(place);
    if (error != null && value.isPresent()) {
      Problem cause = former.map(Correction::cause).orElse(error);
      add(place, new Correction(key, original, replacement(value.get(), error), cause));
    }
    Optional<Correction> correction = Optional.ofNullable(corrections.get(place));
    correction.ifPresent(found -> settings.compute(key, (same, old) -> found.value().orElse(null)));
    return correction;
  }

  private Optional<String> replacement(String value, Problem error) {
    return switch (error.code()) {
      case REPLICATION_ABOVE_BROKERS -> text(brokers);
      case MIN_ISR_BLOCKS_RESTART -> text(Math.min(Integer.parseInt(value.strip()), brokers) - 1);
      default -> Optional.empty();
    };
  }

  private void add(String place, Correction correction) {
    hasChanged |= !correction.equals(corrections.put(place, correction));
  }

  private static String place(String owner, String key) {
    return PrintableText.escaped(owner + ".settings[" + key + "]");
  }

  private static Optional<String> text(int number) {
    return Optional.of(Integer.toString(number));
  }
}
