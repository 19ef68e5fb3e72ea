package dev.slipway.kubernetes.internal.setting;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toSet;

import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.TopicDefaults;
import dev.slipway.core.internal.change.TopicState;
import dev.slipway.core.internal.write.Retentions;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.TopicPlan;
import dev.slipway.core.probe.ClusterAdmin;
import dev.slipway.kubernetes.internal.session.DeploymentAnnotations;
import dev.slipway.kubernetes.internal.session.DeploymentAnnotations.AnnotationKey;
import dev.slipway.kubernetes.internal.write.UpdateScope;
import dev.slipway.kubernetes.internal.write.WriteAdmission;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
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
    notes.add(AnnotationKey.TOPIC_SETTINGS, leftOut(deployed, plan));
  }

  private static Set<String> leftOut(ClusterSpec deployed, ClusterPlan plan) {
    Set<String> planned = plan.topics().stream().map(TopicPlan::name).collect(toSet());
    Set<String> leftOut =
        deployed.kafka().topics().stream()
            .filter(had -> planned.contains(had.name()))
            .flatMap(had -> had.settings().keySet().stream().map(key -> had.name() + "/" + key))
            .collect(Collectors.toCollection(TreeSet::new));
    leftOut.removeAll(configured(plan));
    return leftOut;
  }

  /** Compares the running topics with a plan, including the settings that are to be deleted. */
  public static List<Delta> deltas(
      ClusterSpec deployed, ClusterPlan plan, ClusterAdmin admin, DeploymentAnnotations notes) {
    return compare(deployed, plan, plan.topics(), admin, notes).deltas();
  }

  /**
   * The differences between running topics and their plans.
   *
   * @param dynamicDefaults the dynamic values of the brokers that topics inherit in place of
   *     deleted settings, by the name of the topic's setting
   * @param selection the plans that the deltas lead to
   */
  public record Comparison(
      List<Delta> deltas, Map<String, String> dynamicDefaults, TopicScope.Selection selection) {}

  /** Compares some of the planned topics. */
  public static Comparison compare(
      ClusterSpec deployed,
      ClusterPlan plan,
      List<TopicPlan> topics,
      ClusterAdmin admin,
      DeploymentAnnotations notes) {
    return compare(
        notes.admission(), deployed, plan, topics, admin, notes.read(AnnotationKey.TOPIC_SETTINGS));
  }

  /**
   * Compares some of the planned topics.
   *
   * @param recorded the settings that earlier calls have yet to delete, as {@code topic/setting}
   */
  public static Comparison compare(
      WriteAdmission admission,
      ClusterSpec deployed,
      ClusterPlan plan,
      List<TopicPlan> topics,
      ClusterAdmin admin,
      Set<String> recorded) {
    UpdateScope scope = admission.updateScope();
    Set<String> leftOut = leftOut(deployed, plan);
    leftOut.addAll(recorded);
    Map<String, Set<String>> removed = new HashMap<>(byTopic(leftOut));
    removed.keySet().removeIf(topic -> !scope.hasTopic(topic));
    Map<String, Set<String>> read = new HashMap<>();
    for (TopicPlan topic : topics) {
      Set<String> names = new HashSet<>(topic.settings().keySet());
      for (String name : removed.getOrDefault(topic.name(), Set.of())) {
        names.add(name);
        names.add(TopicDefaults.DYNAMIC + name);
      }
      read.put(topic.name(), names);
    }
    KeptSettings kept = new KeptSettings(admin, admission);
    Map<String, TopicState> states = kept.read(topics, read);
    for (TopicPlan topic : topics) {
      removed.computeIfPresent(
          topic.name(), (same, names) -> deletable(topic, names, states, kept));
    }
    Map<String, String> dynamic = new HashMap<>();
    for (TopicState state : states.values()) {
      state
          .settings()
          .forEach(
              (name, value) -> {
                if (name.startsWith(TopicDefaults.DYNAMIC)) {
                  dynamic.put(name.substring(TopicDefaults.DYNAMIC.length()), value);
                }
              });
    }
    TopicScope.Selection selection =
        TopicScope.of(scope, Optional.of(deployed)).select(kept.ofTopics(topics, states), states);
    return new Comparison(
        TopicState.deltas(selection.topics(), states, removed), dynamic, selection);
  }

  /** Returns those of some settings that a topic neither has in its plan nor keeps. */
  private static Set<String> deletable(
      TopicPlan topic, Set<String> names, Map<String, TopicState> states, KeptSettings kept) {
    TopicState state = states.get(topic.name());
    return names.stream()
        .filter(name -> !topic.settings().containsKey(name))
        .filter(name -> state == null || !kept.keeps(topic.name(), state, name, Optional.empty()))
        .collect(toSet());
  }

  /** Removes the record of the settings that are to be deleted from some topics. */
  public static void forgetRemovedSettings(Set<String> topics, DeploymentAnnotations annotations) {
    Set<String> recorded = new TreeSet<>(annotations.read(AnnotationKey.TOPIC_SETTINGS));
    recorded.removeIf(setting -> topics.contains(setting.substring(0, setting.indexOf('/'))));
    annotations.write(AnnotationKey.TOPIC_SETTINGS, recorded);
  }

  static Map<String, Set<String>> byTopic(Set<String> settings) {
    return settings.stream()
        .map(words -> words.split("/", 2))
        .collect(groupingBy(words -> words[0], mapping(words -> words[1], toSet())));
  }

  private static Set<String> configured(ClusterPlan plan) {
    return plan.topics().stream().flatMap(TopicSettings::configured).collect(toSet());
  }

  private static Stream<String> configured(TopicPlan topic) {
    return topic.settings().keySet().stream().map(key -> topic.name() + "/" + key);
  }

  /**
   * Deletes the recorded settings from the planned topics in the scope of the call, which then use
   * the defaults of the brokers. The same request has the planned settings, since a new cleanup
   * policy may replace a retention.
   */
  public static void deleteLeftOut(
      ClusterPlan plan, ClusterAdmin admin, DeploymentAnnotations notes) {
    Set<String> recorded = new TreeSet<>(notes.read(AnnotationKey.TOPIC_SETTINGS));
    if (recorded.isEmpty()) {
      return;
    }
    UpdateScope scope = notes.admission().updateScope();
    List<TopicPlan> topics =
        plan.topics().stream().filter(topic -> scope.hasTopic(topic.name())).toList();
    Set<String> leftOut = new TreeSet<>(recorded);
    leftOut.removeAll(configured(plan));
    Map<String, Set<String>> removed = byTopic(leftOut);
    Map<String, Map<String, Optional<String>>> changes = new TreeMap<>();
    // A topic that is left out stays as it is.
    List<TopicPlan> affected =
        topics.stream().filter(topic -> removed.containsKey(topic.name())).toList();
    Map<String, Set<String>> read = new HashMap<>();
    affected.forEach(topic -> read.put(topic.name(), Set.copyOf(Retentions.OF_TOPICS)));
    KeptSettings kept = new KeptSettings(admin, notes.admission());
    Map<String, TopicState> states = kept.read(affected, read);
    List<TopicPlan> remaining = kept.ofTopics(affected, states);
    for (int index = 0; index < affected.size(); index++) {
      TopicPlan topic = affected.get(index);
      Map<String, Optional<String>> values = new TreeMap<>();
      deletable(topic, removed.getOrDefault(topic.name(), Set.of()), states, kept)
          .forEach(name -> values.put(name, Optional.empty()));
      if (!values.isEmpty()) {
        remaining
            .get(index)
            .settings()
            .forEach((name, value) -> values.put(name, Optional.of(value)));
        changes.put(topic.name(), values);
      }
    }
    admin.configureTopics(changes);
    Set<String> others =
        plan.topics().stream().map(TopicPlan::name).collect(Collectors.toCollection(HashSet::new));
    topics.forEach(topic -> others.remove(topic.name()));
    leftOut.removeIf(setting -> !others.contains(setting.substring(0, setting.indexOf('/'))));
    notes.write(AnnotationKey.TOPIC_SETTINGS, leftOut);
  }
}
