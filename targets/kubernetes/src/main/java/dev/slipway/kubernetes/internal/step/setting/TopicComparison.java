package dev.slipway.kubernetes.internal.step.setting;

import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.admin.Retentions;
import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.change.TopicDefaults;
import dev.slipway.core.internal.change.TopicRequests;
import dev.slipway.core.internal.change.TopicState;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.TopicPlan;
import dev.slipway.core.problem.KafkaRequestException;
import dev.slipway.kubernetes.internal.call.session.StateStore;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.call.state.StateValues;
import dev.slipway.kubernetes.internal.call.state.TopicSetting;
import dev.slipway.kubernetes.internal.call.write.UpdateScope;
import dev.slipway.kubernetes.internal.call.write.WriteAdmission;
import dev.slipway.kubernetes.internal.change.risk.RiskContext;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The differences between running topics and their plans. A diff lists them, Kafka validates them,
 * and a call carries them out.
 *
 * @param dynamicDefaults the dynamic values of the brokers that topics inherit in place of deleted
 *     settings, by the name of the topic's setting
 * @param selection the plans that the deltas lead to
 */
public record TopicComparison(
    List<Delta> deltas, Map<String, String> dynamicDefaults, TopicScope.Selection selection) {

  /** Compares some of the planned topics of a cluster on Kubernetes. */
  public static TopicComparison of(
      Optional<ClusterSpec> deployed,
      ClusterPlan plan,
      List<TopicPlan> topics,
      ClusterAdmin admin,
      StateStore notes) {
    return of(deployed, plan, topics, admin, notes.admission(), notes, () -> RiskContext.UNKNOWN);
  }

  /**
   * Compares some of the planned topics.
   *
   * @param deployed the specification before the call; empty if there was none
   * @param notes returns what earlier steps and calls have recorded
   * @param later returns the brokers' defaults, if these change before the topics do. It must be
   *     {@link RiskContext#UNKNOWN} for a comparison that is carried out.
   */
  public static TopicComparison of(
      Optional<ClusterSpec> deployed,
      ClusterPlan plan,
      List<TopicPlan> topics,
      ClusterAdmin admin,
      WriteAdmission admission,
      StateValues notes,
      Supplier<RiskContext> later) {
    UpdateScope scope = admission.updateScope();
    Set<TopicSetting> leftOut = new HashSet<>(notes.read(StateField.TOPIC_SETTINGS));
    deployed.ifPresent(before -> leftOut.addAll(TopicSettings.leftOut(before, plan)));
    Map<String, Set<String>> removed = new HashMap<>(TopicSettings.byTopic(leftOut));
    removed.keySet().removeIf(topic -> !scope.hasTopic(topic));
    Map<String, Set<String>> read = new HashMap<>();
    for (TopicPlan topic : topics) {
      Set<String> names = new HashSet<>();
      if (scope.hasTopic(topic.name())) {
        names.addAll(topic.settings().keySet());
      }
      for (String name : removed.getOrDefault(topic.name(), Set.of())) {
        names.add(name);
        names.add(TopicDefaults.DYNAMIC + name);
      }
      read.put(topic.name(), names);
    }
    KeptSettings kept = new KeptSettings(admin, admission);
    Map<String, TopicState> states = kept.read(topics, read);
    SecondCopies.leaveOut(notes.read(StateField.SECOND_COPIES), states, admin);
    for (TopicPlan topic : topics) {
      removed.computeIfPresent(
          topic.name(), (same, names) -> deletable(topic, names, states, kept, later));
    }
    TopicScope.Selection selection =
        TopicScope.of(scope, deployed).select(kept.ofTopics(topics, states), states);
    return new TopicComparison(
        TopicState.deltas(selection.topics(), states, removed), dynamicDefaults(states), selection);
  }

  /** Returns those of some settings that a topic neither has in its plan nor keeps. */
  private static Set<String> deletable(
      TopicPlan topic,
      Set<String> names,
      Map<String, TopicState> states,
      KeptSettings kept,
      Supplier<RiskContext> later) {
    TopicState state = states.get(topic.name());
    return names.stream()
        .filter(name -> !topic.settings().containsKey(name))
        .filter(name ->
            state == null
                || keepsRecordsWithout(topic, name, state, later)
                || !kept.keeps(topic.name(), state, name, Optional.empty()))
        .collect(Collectors.toSet());
  }

  /** Checks whether the later default keeps all records that a topic's own value keeps. */
  private static boolean keepsRecordsWithout(
      TopicPlan topic, String name, TopicState state, Supplier<RiskContext> later) {
    return Retentions.OF_TOPICS.contains(name)
        && state.own().contains(name)
        && later
            .get()
            .withDynamicDefaults(dynamicDefaults(Map.of(topic.name(), state)))
            .keepsRecords(
                Delta.of(new Subject.Topic(topic.name()), name, state.settings().get(name), null));
  }

  private static Map<String, String> dynamicDefaults(Map<String, TopicState> states) {
    Map<String, String> dynamic = new HashMap<>();
    for (TopicState state : states.values()) {
      state
          .settings()
          .forEach((name, value) -> {
            if (name.startsWith(TopicDefaults.DYNAMIC)) {
              dynamic.put(name.substring(TopicDefaults.DYNAMIC.length()), value);
            }
          });
    }
    return dynamic;
  }

  /** Returns a copy with some of the deltas. */
  public TopicComparison only(Predicate<Delta> which) {
    return new TopicComparison(deltas.stream().filter(which).toList(), dynamicDefaults, selection);
  }

  public TopicRequests requests() {
    return TopicRequests.of(deltas, selection.topics());
  }

  /**
   * Carries out the deltas.
   *
   * @throws KafkaRequestException if Kafka refuses a change, or doesn't respond within the limit
   */
  public void apply(ClusterAdmin admin, Duration limit) {
    if (!deltas.isEmpty()) {
      admin.changeTopics(requests(), limit);
    }
  }
}
