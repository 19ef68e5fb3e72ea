package dev.slipway.kubernetes.internal.step.setting;

import dev.slipway.core.internal.change.TopicState;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.TopicSpec;
import dev.slipway.core.plan.TopicPlan;
import dev.slipway.core.problem.Problem;
import dev.slipway.kubernetes.internal.call.session.SkippedEntities;
import dev.slipway.kubernetes.internal.call.write.UpdateScope;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Decides what a call has to change in the topics of its plan.
 *
 * @param specified the numbers of partitions in the specification before the call, by topic
 */
public record TopicScope(UpdateScope scope, Map<String, Integer> specified) {

  /** Returns the scope of a call that follows a deployed specification, if there is one. */
  public static TopicScope of(UpdateScope scope, Optional<ClusterSpec> deployed) {
    return new TopicScope(
        scope,
        deployed.stream()
            .flatMap(spec -> spec.kafka().topics().stream())
            .collect(Collectors.toMap(TopicSpec::name, TopicSpec::partitions)));
  }

  /**
   * The topics that have to match their plans.
   *
   * @param skipped the warnings about what stays as it is
   */
  public record Selection(List<TopicPlan> topics, List<Problem> skipped) {}

  /**
   * Returns the plans to carry out. A topic keeps partitions that were added by hand, unless the
   * call changes their number. A topic outside the scope only gets its default number of replicas,
   * if the call changes that.
   */
  public Selection select(List<TopicPlan> planned, Map<String, TopicState> existing) {
    List<TopicPlan> topics = new ArrayList<>();
    List<Problem> skipped = new ArrayList<>();
    for (TopicPlan topic : planned) {
      TopicState state = existing.get(topic.name());
      if (!scope.hasTopic(topic.name())) {
        if (state != null && !topic.replicasAsked() && scope.hasDefaultReplicas()) {
          topics.add(
              new TopicPlan(topic.name(), state.partitions(), topic.replicas(), false, Map.of()));
        }
      } else if (state != null
          && state.partitions() > topic.partitions()
          && specified.getOrDefault(topic.name(), 0) == topic.partitions()) {
        topics.add(
            new TopicPlan(
                topic.name(),
                state.partitions(),
                topic.replicas(),
                topic.replicasAsked(),
                topic.settings()));
        skipped.add(
            SkippedEntities.topic(
                topic.name(),
                "The topic has %d partitions instead of %d, and Kafka can't remove partitions."
                    .formatted(state.partitions(), topic.partitions()),
                "specify " + state.partitions() + " partitions"));
      } else {
        topics.add(topic);
      }
    }
    return new Selection(topics, skipped);
  }
}
