package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.TopicRequests;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Step.Kind;
import dev.slipway.kubernetes.internal.call.changeset.ChangeItem;
import dev.slipway.kubernetes.internal.call.changeset.KafkaChanges;
import dev.slipway.kubernetes.internal.call.changeset.NotCompared;
import dev.slipway.kubernetes.internal.call.changeset.PlannedChanges;
import dev.slipway.kubernetes.internal.call.session.StateStore;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.change.detail.ChangeReason;
import dev.slipway.kubernetes.internal.change.detail.ChangeSubject;
import dev.slipway.kubernetes.internal.step.replica.AddedReplicas;
import dev.slipway.kubernetes.internal.step.replica.Transfer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Adds the replicas that topics lack after brokers were added, and extends the probe topic. It
 * comes before the settings, which may raise the minimum of replicas in sync.
 */
final class AddReplicas implements DeploymentStep {
  private static final Duration PROBES = Duration.ofSeconds(5);

  @Override
  public Kind kind() {
    return Kind.SETTINGS;
  }

  /** The changes of the topics that {@link UpdateTopics} doesn't list with other replicas. */
  private record Replicas(List<Delta> deltas, Set<String> outdatedMinimums) {}

  private static Replicas compare(ClusterInspection cluster) {
    return cluster.once(
        Replicas.class,
        () -> {
          Replicas all =
              cluster
                  .read(NotCompared.Kind.TOPICS, admin -> read(cluster, admin))
                  .orElse(new Replicas(List.of(), Set.of()));
          Set<String> listed =
              UpdateTopics.compare(cluster)
                  .map(topics -> topics.requests().moved())
                  .orElse(Set.of());
          return new Replicas(
              all.deltas().stream()
                  .filter(delta -> !listed.contains(delta.subject().name()))
                  .toList(),
              all.outdatedMinimums());
        });
  }

  private static Replicas read(ClusterInspection cluster, ClusterAdmin admin) {
    AddedReplicas replicas =
        new AddedReplicas(cluster.goal(), admin, cluster.throttle(), cluster.context().tracker());
    return new Replicas(
        replicas.deltas(cluster.running().orElseThrow().brokers().size() == 1),
        replicas.outdatedMinimums().keySet());
  }

  /** Returns the topics that get more replicas, in this step or as planned topics. */
  static Set<String> growing(ClusterInspection cluster) {
    return cluster.difference().isOnlyRestart() ? Set.of() : moreReplicas(cluster).keySet();
  }

  /** Returns the new numbers of replicas of these topics. */
  static Map<String, Integer> moreReplicas(ClusterInspection cluster) {
    List<Delta> deltas = new ArrayList<>(compare(cluster).deltas());
    UpdateTopics.compare(cluster).ifPresent(topics -> deltas.addAll(topics.deltas()));
    return TopicRequests.of(deltas, List.of()).moreReplicas();
  }

  /** Checks whether this step lists the {@link AddedBytes}. Otherwise {@link UpdateTopics} does. */
  static boolean listsBytes(ClusterInspection cluster) {
    return !compare(cluster).deltas().isEmpty();
  }

  @Override
  public List<Refusal> refusals(ClusterInspection cluster) {
    return Refusal.of(
        new ChangeSubject.Named("replicas", "Added replicas"),
        () -> AddedBytes.of(cluster).requireSpace(cluster.plan().name(), "the added replicas"));
  }

  @Override
  public Work inspect(ClusterInspection cluster) {
    Replicas replicas = compare(cluster);
    List<ChangeItem> changes =
        new ArrayList<>(KafkaChanges.ofTopics(replicas.deltas(), List.of()).values());
    Set<ChangeSubject> read = changes.stream().map(ChangeItem::subject).collect(Collectors.toSet());
    cluster.running().stream()
        .flatMap(before -> PlannedChanges.ofAddedBrokers(before, cluster.goal()).stream())
        .filter(change -> !read.contains(change.subject()))
        .forEach(changes::add);
    for (String topic : new TreeSet<>(replicas.outdatedMinimums())) {
      changes.add(
          ChangeItem.of(
              Action.PATCH, ChangeSubject.topic(topic), ChangeReason.OUTDATED_MINIMUM.of()));
    }
    return Work.of(Kind.SETTINGS, "topics for the number of brokers", changes)
        .describing((listsBytes(cluster) ? AddedBytes.of(cluster) : Transfer.NONE)::describe)
        .withValues(replicas.deltas());
  }

  @Override
  public void run(Rollout rollout) {
    StateStore notes = rollout.annotations();
    rollout.withAllBrokers(admin -> {
      AddedReplicas replicas =
          new AddedReplicas(rollout.plan(), admin, rollout.throttle(), rollout.context().tracker());
      if (!replicas.areComplete()) {
        // Moves can take hours, and the brokers may have started with new defaults.
        rollout.difference().topicProtection().requests().apply(admin, notes);
        replicas.add();
        replicas.removeOutdatedMinimums();
      }
      notes.write(StateField.FROM_ONE_BROKER, false);
      admin.prepareProbes(rollout.plan().brokerIds(), PROBES);
    });
  }
}
