package dev.slipway.core.internal.change;

import dev.slipway.core.internal.text.Secrets;
import dev.slipway.core.plan.TopicPlan;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * A topic as it exists.
 *
 * <p>This type must stay compatible, since the released {@code ClusterAdmin.topics} exposes it.
 *
 * @param fewestReplicas the lowest number of replicas among its partitions
 * @param mostReplicas the highest number
 * @param settings the effective values of the settings that were read
 * @param own the names of those among them that don't come from the brokers
 */
public record TopicState(
    int partitions,
    int fewestReplicas,
    int mostReplicas,
    Map<String, String> settings,
    Set<String> own) {
  /** Returns the state of a topic that nobody has changed since it was deployed. */
  public static TopicState of(TopicPlan topic) {
    return new TopicState(
        topic.partitions(),
        topic.replicas(),
        topic.replicas(),
        topic.settings(),
        topic.settings().keySet());
  }

  /**
   * Returns the changes that make topics match their plans.
   *
   * @param existing the topics that exist, by name
   * @param removed the settings that are deleted unless they are planned, by topic
   */
  public static List<Delta> deltas(
      List<TopicPlan> planned, Map<String, TopicState> existing, Map<String, Set<String>> removed) {
    List<Delta> deltas = new ArrayList<>();
    for (TopicPlan topic : planned) {
      TopicState state = existing.get(topic.name());
      deltas.addAll(
          state == null
              ? List.of(creation(topic))
              : state.deltas(topic, removed.getOrDefault(topic.name(), Set.of())));
    }
    return deltas;
  }

  private static Delta creation(TopicPlan topic) {
    Map<String, Object> fields = new TreeMap<>();
    topic.settings().forEach((name, value) -> fields.put(name, Secrets.masked(name, value)));
    fields.put(Subject.Topic.PARTITIONS, topic.partitions());
    fields.put(Subject.Topic.REPLICAS, topic.replicas());
    return Delta.of(new Subject.Topic(topic.name()), Subject.Topic.WHOLE, null, fields);
  }

  private List<Delta> deltas(TopicPlan topic, Set<String> removed) {
    Map<String, Object> before = new HashMap<>(settings);
    before
        .keySet()
        .removeIf(name ->
            !topic.settings().containsKey(name) && !(removed.contains(name) && own.contains(name)));
    Map<String, Object> after = new HashMap<>(topic.settings());
    before.put(Subject.Topic.PARTITIONS, partitions);
    after.put(Subject.Topic.PARTITIONS, topic.partitions());
    // Replicas are removed only if the specification has their number.
    boolean removesReplicas = mostReplicas > topic.replicas() && topic.replicasAsked();
    if (removesReplicas || fewestReplicas < topic.replicas()) {
      before.put(Subject.Topic.REPLICAS, removesReplicas ? mostReplicas : fewestReplicas);
      after.put(Subject.Topic.REPLICAS, topic.replicas());
    }
    Subject subject = new Subject.Topic(topic.name());
    List<Delta> deltas = new ArrayList<>(SettingValues.deltas(subject, before, after));
    // An inherited value would change with the default of the brokers.
    new TreeMap<>(topic.settings())
        .forEach((name, value) -> {
          String present = settings.get(name);
          if (!own.contains(name)
              && present != null
              && SettingValues.areSame(name, value, present)) {
            deltas.add(Delta.of(subject, name, value, value));
          }
        });
    return deltas;
  }
}
