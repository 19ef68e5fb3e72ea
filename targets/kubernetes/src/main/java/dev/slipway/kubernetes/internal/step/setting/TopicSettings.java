package dev.slipway.kubernetes.internal.step.setting;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toSet;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.TopicPlan;
import dev.slipway.kubernetes.internal.call.session.StateStore;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.call.state.TopicSetting;
import dev.slipway.kubernetes.internal.call.write.UpdateScope;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Records the topic settings that a new specification leaves out, until they are deleted. Users may
 * have set others on the topics themselves, so only settings of the last specification are deleted.
 */
public final class TopicSettings {
  private TopicSettings() {}

  /**
   * Records the settings that the new plan leaves out, before the specification that contains them
   * is replaced.
   */
  public static void recordRemovedSettings(
      ClusterSpec deployed, ClusterPlan plan, StateStore notes) {
    notes.add(StateField.TOPIC_SETTINGS, leftOut(deployed, plan));
  }

  /** Returns the settings of planned topics that only the deployed specification has. */
  static Set<TopicSetting> leftOut(ClusterSpec deployed, ClusterPlan plan) {
    Set<String> planned = plan.topics().stream().map(TopicPlan::name).collect(toSet());
    Set<TopicSetting> leftOut =
        deployed.kafka().topics().stream()
            .filter(had -> planned.contains(had.name()))
            .flatMap(had ->
                had.settings().keySet().stream().map(key -> new TopicSetting(had.name(), key)))
            .collect(Collectors.toCollection(HashSet::new));
    leftOut.removeAll(configured(plan));
    return leftOut;
  }

  /** Removes the record of the settings that are to be deleted from some topics. */
  public static void forgetRemovedSettings(Set<String> topics, StateStore annotations) {
    Set<TopicSetting> recorded = new HashSet<>(annotations.read(StateField.TOPIC_SETTINGS));
    recorded.removeIf(setting -> topics.contains(setting.topic()));
    annotations.write(StateField.TOPIC_SETTINGS, recorded);
  }

  /**
   * Keeps only the record of the planned topics outside the scope of the call. A topic that is left
   * out stays as it is.
   */
  public static void forgetRemovedSettings(ClusterPlan plan, StateStore annotations) {
    UpdateScope scope = annotations.admission().updateScope();
    Set<String> others =
        plan.topics().stream()
            .map(TopicPlan::name)
            .filter(topic -> !scope.hasTopic(topic))
            .collect(toSet());
    Set<TopicSetting> recorded = new HashSet<>(annotations.read(StateField.TOPIC_SETTINGS));
    recorded.removeAll(configured(plan));
    recorded.removeIf(setting -> !others.contains(setting.topic()));
    annotations.write(StateField.TOPIC_SETTINGS, recorded);
  }

  /** Returns a new set of the topics that have recorded settings. */
  public static Set<String> withRemovedSettings(StateStore annotations) {
    return new HashSet<>(byTopic(annotations.read(StateField.TOPIC_SETTINGS)).keySet());
  }

  static Map<String, Set<String>> byTopic(Set<TopicSetting> settings) {
    return settings.stream()
        .collect(groupingBy(TopicSetting::topic, mapping(TopicSetting::name, toSet())));
  }

  private static Set<TopicSetting> configured(ClusterPlan plan) {
    return plan.topics().stream().flatMap(TopicSettings::configured).collect(toSet());
  }

  static Stream<TopicSetting> configured(TopicPlan topic) {
    return topic.settings().keySet().stream().map(key -> new TopicSetting(topic.name(), key));
  }
}
