package dev.slipway.kubernetes.internal.step.setting;

import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.change.TopicState;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.TopicPlan;
import dev.slipway.core.problem.KafkaRequestException;
import dev.slipway.kubernetes.internal.call.session.StateStore;
import dev.slipway.kubernetes.internal.call.state.StateField;
import java.util.Map;
import java.util.Optional;

/**
 * The requests that carry out a {@link TopicProtection}.
 *
 * @param after the planned settings of the brokers
 */
public record ProtectionRequests(
    TopicProtection protection, ClusterPlan plan, Map<String, String> after) {
  /**
   * Writes the values. They are recorded first, so that a later deployment that lacks them deletes
   * them.
   *
   * @return the planned topics that existed, as they were before
   * @throws KafkaRequestException if the brokers refuse or don't respond
   */
  public Map<String, TopicState> apply(ClusterAdmin admin, StateStore notes) {
    KeptSettings kept = new KeptSettings(admin, notes.admission());
    Map<String, TopicState> existing =
        kept.read(plan.topics(), protection.toRead(notes.read(StateField.TOPIC_SETTINGS)));
    Map<String, Map<String, Optional<String>>> changes =
        protection.changes(existing, notes.admission().updateScope());
    for (TopicPlan topic : plan.topics()) {
      TopicState state = existing.get(topic.name());
      Map<String, Optional<String>> values = changes.get(topic.name());
      if (state != null && values != null) {
        values.keySet().removeIf(name -> kept.keepsInheriting(topic, state, name, after));
        // If brokers have different defaults, no single value may protect the records on all.
        values
            .entrySet()
            .removeIf(value -> kept.keeps(topic.name(), state, value.getKey(), value.getValue()));
      }
    }
    changes.values().removeIf(Map::isEmpty);
    notes.add(StateField.TOPIC_SETTINGS, TopicProtection.keys(changes));
    admin.configureTopics(changes);
    return existing;
  }
}
