package dev.slipway.kubernetes.internal.engine;

import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.replica.PartitionReplicas;
import dev.slipway.core.internal.settings.NameSuggestion;
import dev.slipway.core.internal.text.Quantities;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.TopicSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.problem.Problem;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.internal.call.access.KubernetesAccess;
import dev.slipway.kubernetes.internal.call.changeset.ChangeDigest;
import dev.slipway.kubernetes.internal.call.changeset.ChangeItem;
import dev.slipway.kubernetes.internal.call.changeset.ChangeRisk;
import dev.slipway.kubernetes.internal.call.changeset.ChangeSet;
import dev.slipway.kubernetes.internal.call.changeset.ChangeStep;
import dev.slipway.kubernetes.internal.call.observe.StateReader;
import dev.slipway.kubernetes.internal.call.session.ClusterRef;
import dev.slipway.kubernetes.internal.call.session.SkippedEntities;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.call.state.ClusterState;
import dev.slipway.kubernetes.internal.change.detail.ChangeReason;
import dev.slipway.kubernetes.internal.change.detail.ChangeSubject;
import dev.slipway.kubernetes.internal.change.risk.RiskCode;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The topics that a deletion would remove from Kafka or from the specification.
 *
 * @param state the uid of the cluster's state
 * @param found the partitions of each of these topics; none if it is only specified
 * @param warnings a warning for each other name that the caller has given
 */
public record TopicDeletionReview(
    ClusterRef cluster,
    String state,
    SortedMap<String, List<PartitionReplicas>> found,
    List<Problem> warnings) {

  /** Reads the topics of these names. It refuses what their deletion would refuse. */
  public static TopicDeletionReview read(TargetContext target, Set<String> topics) {
    ClusterRef cluster = target.cluster();
    ClusterState state = cluster.state(target.client()).orElseThrow(cluster::notFound);
    StateReader reader = new StateReader(target);
    ClusterSpec spec = reader.spec(state);
    new TopicDeletion(topics).requirePossible(spec);
    ClusterPlan plan = reader.plan(state, spec);
    RunningBrokers.requireAny(target, plan);
    SortedMap<String, List<PartitionReplicas>> found = new TreeMap<>();
    spec.kafka().topics().stream().map(TopicSpec::name).forEach(name -> found.put(name, List.of()));
    try (KubernetesAccess access = new KubernetesAccess(target, plan);
        ClusterAdmin admin = access.admin()) {
      found.putAll(
          admin.partitions().stream().collect(Collectors.groupingBy(PartitionReplicas::topic)));
    }
    NameSuggestion similar = new NameSuggestion(found.keySet());
    found.keySet().retainAll(topics);
    return new TopicDeletionReview(
        cluster,
        state.object().getMetadata().getUid(),
        found,
        topics.stream()
            .filter(name -> !found.containsKey(name))
            .map(name ->
                SkippedEntities.topic(
                    name,
                    "Neither Kafka nor the specification has this topic.",
                    "correct the name, unless the topic is deleted already"
                        + similar.to(name).map(other -> "; a similar one is " + other).orElse("")))
            .toList());
  }

  /** Returns the topics to delete, if their changes have this approval. */
  public Set<String> approvedBy(String approval) {
    if (!found.isEmpty()) {
      Approvals.requireSame(cluster.name(), approval, changes());
    }
    return found.keySet();
  }

  /** Returns the deletions. Their approval stands for the names, whatever records are added. */
  public ChangeSet changes() {
    if (found.isEmpty()) {
      return ChangeSet.NONE.withWarnings(warnings);
    }
    List<ChangeItem> removals =
        found.entrySet().stream().map(TopicDeletionReview::removal).toList();
    List<ChangeStep> steps = List.of(new ChangeStep(Step.Kind.DELETE_TOPICS, "", removals));
    return ChangeSet.of(steps, List.of(ChangeRisk.ofChanges(RiskCode.DELETED_TOPICS, removals)))
        .withApproval(ChangeDigest.of(Stream.of(state), steps))
        .withWarnings(warnings);
  }

  private static ChangeItem removal(Map.Entry<String, List<PartitionReplicas>> topic) {
    List<PartitionReplicas> partitions = topic.getValue();
    long bytes = partitions.stream().mapToLong(PartitionReplicas::bytes).sum();
    return ChangeItem.of(
        Action.REMOVE,
        ChangeSubject.topic(topic.getKey()),
        ChangeReason.DESCRIBED.of(
            partitions.isEmpty()
                ? "it is only in the specification"
                : Quantities.count(partitions.size(), "partition")
                    // A partition without a size may be offline instead of empty.
                    + (bytes == 0 ? "" : " with " + Quantities.bytes(bytes))));
  }
}
