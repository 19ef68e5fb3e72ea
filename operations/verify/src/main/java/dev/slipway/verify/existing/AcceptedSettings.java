package dev.slipway.verify.existing;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.model.OriginSpec;
import dev.slipway.core.model.TopicSpec;
import dev.slipway.core.planning.Planner;
import dev.slipway.core.problem.Omission.Impact;
import dev.slipway.verify.internal.existing.Omissions;
import dev.slipway.verify.internal.existing.SettingCorrections;
import dev.slipway.verify.internal.existing.SettingCorrections.Correction;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/** The settings and topics of a running cluster, without the values that the planner refuses. */
final class AcceptedSettings {
  /** The text between a topic and its setting in {@link OriginSpec#settings()}. */
  static final String SEPARATOR = "/";

  private static final KubernetesFacts FACTS =
      KubernetesFacts.builder().clusterId("AAAAAAAAQACAAAAAAAAAAg").build();

  private final Map<String, String> ofBrokers;
  private final List<TopicSpec> topics;
  private final SettingCorrections corrections = new SettingCorrections();

  /** The corrections, by their keys in {@link OriginSpec#settings()}. */
  private final Map<String, Correction> applied = new TreeMap<>();

  AcceptedSettings(Map<String, String> ofBrokers, List<TopicSpec> topics) {
    this.ofBrokers = ofBrokers;
    this.topics = topics;
  }

  /**
   * Finds the refused values, and lists them.
   *
   * @param reading builds the specification with {@link #kafka}
   */
  void find(Supplier<ClusterSpec> reading, Omissions omissions) {
    corrections.read(reading, spec -> Planner.problems(spec, FACTS));
    applied.forEach((key, correction) -> {
      int end = key.indexOf(SEPARATOR);
      Object[] topic = end < 0 ? new Object[0] : new Object[] {key.substring(0, end)};
      if (correction.impact() == Impact.OTHER) {
        omissions.note(Impact.OTHER, correction.reason(), topic);
      } else {
        omissions.add(correction.impact(), correction.reason(), topic);
      }
    });
  }

  /** Builds the brokers from the accepted settings and topics. */
  KafkaSpec kafka(BiFunction<Map<String, String>, List<TopicSpec>, KafkaSpec> brokers) {
    Map<String, String> settings =
        corrections.settings("kafka", ofBrokers, found -> applied.put(found.key(), found));
    return brokers.apply(settings, topics.stream().map(this::accepted).toList());
  }

  private TopicSpec accepted(TopicSpec topic) {
    return corrections.topic(
        topic, found -> applied.put(topic.name() + SEPARATOR + found.key(), found));
  }

  /** Adds the original values, and returns whether there are any. */
  boolean addTo(OriginSpec.Builder origin) {
    applied.forEach((key, correction) -> origin.setting(key, correction.original().orElse("")));
    return !applied.isEmpty();
  }
}
