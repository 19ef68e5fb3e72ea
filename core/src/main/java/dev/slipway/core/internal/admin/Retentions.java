package dev.slipway.core.internal.admin;

import dev.slipway.core.internal.admin.ClusterAdmin.SettingInForce;
import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.RetentionUnits;
import dev.slipway.core.internal.change.SettingValues;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.change.TopicDefaults;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The settings by which running brokers delete records, through all their layers: the topic, one
 * broker, all brokers, the broker's file, and Kafka's defaults.
 *
 * @param brokers the settings of {@link #OF_BROKERS} that each broker reports
 */
public record Retentions(Collection<Map<String, SettingInForce>> brokers) {

  private static final String POLICY = "cleanup.policy";
  private static final String HOURS = "log.retention.hours";

  /** The settings of topics. Their names and defaults are the same in all versions. */
  public static final List<String> OF_TOPICS =
      List.of(
          "retention.ms",
          "retention.bytes",
          POLICY,
          "delete.retention.ms",
          "min.compaction.lag.ms");

  private static final TopicDefaults DEFAULTS = new TopicDefaults("4.0");

  /** The settings of brokers from which topics inherit them. */
  public static final List<String> OF_BROKERS =
      Stream.concat(OF_TOPICS.stream().map(Retentions::ofBrokers), RetentionUnits.NAMES.stream())
          .distinct()
          .toList();

  /** Returns the dynamic setting of brokers from which topics inherit a setting. */
  public static String ofBrokers(String ofTopic) {
    return DEFAULTS.brokerSetting(ofTopic).orElseThrow();
  }

  /**
   * Returns the setting of topics that a change affects; empty if it is none of {@link #OF_TOPICS}.
   */
  public static Optional<String> settingOf(Subject subject, String path) {
    return OF_TOPICS.stream()
        .filter(name ->
            subject instanceof Subject.Topic
                ? name.equals(path)
                : subject instanceof Subject.Settings && ofBrokers(name).equals(path))
        .findFirst();
  }

  /** Returns the value that a topic inherits from a broker with these settings. */
  public static String inherited(String ofTopic, Map<String, String> ofBroker) {
    return DEFAULTS.inherited(ofTopic, ofBroker).orElseThrow();
  }

  /** Checks whether a value of a topic's setting may delete records that another one keeps. */
  public static boolean isStricter(String ofTopic, String value, String other) {
    if (SettingValues.areSame(ofTopic, value, other)) {
      return false;
    }
    return ofTopic.equals(POLICY)
        ? !SettingValues.elements(other).containsAll(SettingValues.elements(value))
        : SettingValues.limit(Optional.of(value), 0)
            < SettingValues.limit(Optional.of(other), Long.MAX_VALUE);
  }

  /** Checks whether an effective change, as this class returns it, may delete records. */
  public static boolean deletesRecords(Delta effective) {
    return isStricter(
        settingOf(effective.subject(), effective.path()).orElseThrow(),
        effective.after().orElseThrow(),
        effective.before().orElseThrow());
  }

  /**
   * Returns the effective values before and after a change of a topic, on the broker that loses
   * most.
   *
   * @param change has the topic's own values; empty where it inherits one
   * @param running is called only if a value is inherited
   */
  public static Delta ofTopic(Delta change, Supplier<Retentions> running) {
    if (change.before().isPresent() && change.after().isPresent()) {
      return change;
    }
    return worst(
            running.get().brokers.stream()
                .map(broker -> inherited(change.path(), inForce(broker)))
                .map(value ->
                    Delta.of(
                        change.subject(),
                        change.path(),
                        change.before().orElse(value),
                        change.after().orElse(value))))
        .orElseThrow();
  }

  /**
   * Returns the effective defaults before and after a change for all brokers, on the broker that
   * loses most. A broker with a value of its own keeps it.
   *
   * @param value the new dynamic value; empty if it is deleted
   */
  public Delta ofDefault(String ofTopic, Optional<String> value) {
    String name = ofBrokers(ofTopic);
    return worst(
            brokers.stream()
                .map(broker -> {
                  Optional<SettingInForce> present = Optional.ofNullable(broker.get(name));
                  Map<String, String> after =
                      present.filter(SettingInForce::changed).isPresent()
                          ? inForce(broker)
                          : SettingValues.with(
                              inForce(broker),
                              Map.of(
                                  name, value.or(() -> present.flatMap(SettingInForce::inFile))));
                  return Delta.of(
                      new Subject.Settings(),
                      name,
                      inherited(ofTopic, inForce(broker)),
                      inherited(ofTopic, after));
                }))
        .orElseThrow();
  }

  /** Checks whether each broker has the same default without the dynamic value for all brokers. */
  public boolean isFromFiles(String ofTopic) {
    Delta deletion = ofDefault(ofTopic, Optional.empty());
    return deletion.before().equals(deletion.after());
  }

  /**
   * Checks whether each broker has a default of its own. Then none reports the value for all
   * brokers, which applies again when an own value is deleted.
   */
  public boolean isHidden(String ofTopic) {
    return brokers.stream()
        .map(broker -> Optional.ofNullable(broker.get(ofBrokers(ofTopic))))
        .allMatch(setting -> setting.filter(SettingInForce::changed).isPresent());
  }

  private static Map<String, String> inForce(Map<String, SettingInForce> broker) {
    Map<String, String> values = new HashMap<>();
    broker.forEach((name, setting) -> values.put(name, setting.value()));
    // While a broker has a dynamic value in milliseconds, it reports Kafka's default for the hours.
    Optional.ofNullable(broker.get(HOURS))
        .flatMap(SettingInForce::inFile)
        .ifPresent(hours -> values.put(HOURS, hours));
    return values;
  }

  private static Optional<Delta> worst(Stream<Delta> changes) {
    return changes.max(
        Comparator.comparing(Retentions::deletesRecords)
            .thenComparingLong(change -> SettingValues.limit(change.before(), 0))
            .thenComparing(Delta::toString));
  }
}
