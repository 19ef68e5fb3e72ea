package dev.slipway.kubernetes.internal.setting;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toSet;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.TopicPlan;
import dev.slipway.core.probe.ClusterAdmin;
import dev.slipway.kubernetes.internal.session.DeploymentAnnotations;
import dev.slipway.kubernetes.internal.session.DeploymentAnnotations.AnnotationKey;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Deletes topic settings that a new specification leaves out. Users may have set others on the
 * topics themselves, so only settings of the last specification are deleted.
 */
public final class TopicSettings {
  private TopicSettings() {}

  /**
   * Records the settings that the new plan leaves out, before the specification that contains them
   * is replaced.
   */
  public static void recordRemovedSettings(
      ClusterSpec deployed, ClusterPlan plan, DeploymentAnnotations notes) {
    Set<String> leftOut =
        deployed.kafka().topics().stream()
            .filter(had -> plan.topics().stream().anyMatch(is -> is.name().equals(had.name())))
            .flatMap(had -> had.settings().keySet().stream().map(key -> had.name() + "/" + key))
            .collect(Collectors.toCollection(TreeSet::new));
    leftOut.removeAll(configured(plan));
    if (!leftOut.isEmpty()) {
      leftOut.addAll(notes.read(AnnotationKey.TOPIC_SETTINGS));
      notes.write(AnnotationKey.TOPIC_SETTINGS, leftOut);
    }
  }

  private static Set<String> configured(ClusterPlan plan) {
    return plan.topics().stream().flatMap(TopicSettings::configured).collect(toSet());
  }

  private static Stream<String> configured(TopicPlan topic) {
    return topic.settings().keySet().stream().map(key -> topic.name() + "/" + key);
  }

  /**
   * Deletes the recorded settings from their topics, which then use the defaults of the brokers.
   */
  public static void deleteLeftOut(
      ClusterPlan plan, ClusterAdmin admin, DeploymentAnnotations notes, Duration limit) {
    Set<String> leftOut = new TreeSet<>(notes.read(AnnotationKey.TOPIC_SETTINGS));
    if (leftOut.isEmpty()) {
      return;
    }
    leftOut.removeAll(configured(plan));
    admin.forgetTopicSettings(
        leftOut.stream()
            .map(words -> words.split("/", 2))
            .collect(groupingBy(words -> words[0], mapping(words -> words[1], toSet()))),
        limit);
    notes.write(AnnotationKey.TOPIC_SETTINGS, Set.of());
  }
}
