package dev.slipway.kubernetes.internal.call.changeset;

import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.plan.TopicPlan;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.internal.change.detail.Cause;
import dev.slipway.kubernetes.internal.change.detail.ChangeReason;
import dev.slipway.kubernetes.internal.change.detail.ChangeSubject;
import dev.slipway.kubernetes.internal.change.detail.ValueChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Groups the deltas of topics and users into changes. */
public final class KafkaChanges {
  private KafkaChanges() {}

  /**
   * Returns one change for each topic, by its name.
   *
   * @param planned the plans of the topics, at least of those that are created
   */
  public static Map<String, ChangeItem> ofTopics(List<Delta> deltas, List<TopicPlan> planned) {
    Map<String, List<Delta>> byTopic =
        deltas.stream()
            .filter(delta -> delta.subject() instanceof Subject.Topic)
            .collect(Collectors.groupingBy(delta -> delta.subject().name()));
    Map<String, ChangeItem> changes = new TreeMap<>();
    for (TopicPlan topic : planned) {
      if (byTopic.getOrDefault(topic.name(), List.of()).stream()
          .anyMatch(KafkaChanges::createsTopic)) {
        changes.put(topic.name(), creation(topic));
      }
    }
    byTopic.forEach((topic, own) ->
        changes.computeIfAbsent(
            topic,
            existing ->
                new ChangeItem(
                    Action.PATCH,
                    ChangeSubject.topic(topic),
                    own.stream().<Cause>map(ValueChange::of).toList())));
    return changes;
  }

  /** Checks whether a delta is the creation of a topic. */
  public static boolean createsTopic(Delta delta) {
    return delta.subject() instanceof Subject.Topic && delta.path().equals(Subject.Topic.WHOLE);
  }

  private static ChangeItem creation(TopicPlan topic) {
    Map<String, String> values = new TreeMap<>(topic.settings());
    values.put(Subject.Topic.PARTITIONS, Integer.toString(topic.partitions()));
    values.put(Subject.Topic.REPLICAS, Integer.toString(topic.replicas()));
    List<Cause> causes = new ArrayList<>();
    values.forEach((name, value) ->
        causes.add(ValueChange.ofSetting(ValueChange.Kind.INITIAL, name, null, value)));
    return new ChangeItem(Action.CREATE, ChangeSubject.topic(topic.name()), causes);
  }

  /** Returns a change for each ACL, password and quota. */
  public static List<ChangeItem> ofUsers(List<Delta> deltas) {
    return deltas.stream().flatMap(delta -> ofUser(delta).stream()).toList();
  }

  private static Optional<ChangeItem> ofUser(Delta delta) {
    ChangeSubject subject = new ChangeSubject.InKafka(delta.subject());
    Action action =
        delta.before().isEmpty()
            ? Action.CREATE
            : delta.after().isEmpty() ? Action.REMOVE : Action.PATCH;
    if (delta.subject() instanceof Subject.Acl) {
      String acl = delta.after().or(delta::before).orElseThrow();
      return Optional.of(ChangeItem.of(action, subject, ChangeReason.DESCRIBED.of(acl)));
    }
    if (delta.subject() instanceof Subject.Password) {
      ChangeReason reason =
          action == Action.PATCH ? ChangeReason.OTHER_PASSWORD : ChangeReason.PASSWORD;
      return Optional.of(ChangeItem.of(action, subject, reason.of()));
    }
    return delta.subject() instanceof Subject.Quotas
        ? Optional.of(ChangeItem.of(Action.PATCH, subject, ValueChange.of(delta)))
        : Optional.empty();
  }
}
