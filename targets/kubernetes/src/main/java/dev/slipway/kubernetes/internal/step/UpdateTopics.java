package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.admin.ClusterAdmin.TopicRefusal;
import dev.slipway.core.internal.advice.Operation;
import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.TopicState;
import dev.slipway.core.internal.replica.PartitionReplicas;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.model.TopicSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.TopicPlan;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Step.Kind;
import dev.slipway.kubernetes.internal.call.changeset.ChangeItem;
import dev.slipway.kubernetes.internal.call.changeset.KafkaChanges;
import dev.slipway.kubernetes.internal.call.changeset.NotCompared;
import dev.slipway.kubernetes.internal.call.changeset.PlannedChanges;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.call.session.StateStore;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.change.detail.ChangeReason;
import dev.slipway.kubernetes.internal.change.detail.ChangeSubject;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import dev.slipway.kubernetes.internal.step.replica.Transfer;
import dev.slipway.kubernetes.internal.step.setting.TopicComparison;
import dev.slipway.kubernetes.internal.step.setting.TopicSettings;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Creates and changes the planned topics. They give up their former values only now, when every
 * broker has the new defaults.
 */
final class UpdateTopics implements DeploymentStep {
  private static final int MAX_NAMES = 10;
  private static final Duration ELECTION = Duration.ofSeconds(5);

  @Override
  public Kind kind() {
    return Kind.SETTINGS;
  }

  private record Topics(Optional<TopicComparison> comparison) {}

  /** Compares all planned topics; empty if they can't be read. */
  static Optional<TopicComparison> compare(ClusterInspection cluster) {
    return cluster
        .once(
            Topics.class,
            () ->
                new Topics(
                    cluster.read(
                        NotCompared.Kind.TOPICS,
                        admin -> compare(cluster, cluster.goal().topics(), admin))))
        .comparison();
  }

  private static TopicComparison compare(
      ClusterInspection cluster, List<TopicPlan> topics, ClusterAdmin admin) {
    return TopicComparison.of(
        cluster.running().map(ClusterPlan::spec),
        cluster.goal(),
        topics,
        admin,
        cluster.annotations().admission(),
        cluster.annotations(),
        cluster::brokerContext);
  }

  @Override
  public Work inspect(ClusterInspection cluster) {
    DeployContext context = cluster.context();
    List<TopicPlan> planned = cluster.goal().topics();
    Optional<TopicComparison> read = compare(cluster);
    read.ifPresent(topics ->
        context.target().skipped().addAll(topics.selection().skipped(), context.tracker()));
    List<Delta> deltas =
        read.map(TopicComparison::deltas)
            .orElseGet(() ->
                PlannedChanges.topics(
                    cluster.started().map(ClusterPlan::topics).orElse(List.of()), planned));
    return Work.of(
            Kind.SETTINGS, "topics", List.copyOf(KafkaChanges.ofTopics(deltas, planned).values()))
        .describing(
            (AddReplicas.listsBytes(cluster) ? Transfer.NONE : AddedBytes.of(cluster))::describe)
        .withValues(deltas);
  }

  /**
   * Lets Kafka validate the changes before their specification is stored. An update needs that.
   * Another deployment may be what repairs or prepares the brokers.
   */
  @Override
  public List<Refusal> refusals(ClusterInspection cluster) {
    Optional<ClusterPlan> running =
        cluster
            .running()
            .filter(plan -> !cluster.context().target().options().transition().takesOver())
            .filter(plan ->
                cluster.isUpdate()
                    || (Difference.serves(plan, cluster.difference()::isReady)
                        && TopicValidation.isConclusive(plan, cluster.difference())));
    if (running.isEmpty() || cluster.isKafkaUnreachable()) {
      return List.of();
    }
    List<TopicRefusal> refusals = validate(cluster, running.get());
    return Refusal.of(
        refusals.stream()
            .map(refusal ->
                ChangeItem.of(
                    Action.REFUSE,
                    ChangeSubject.topic(refusal.topic()),
                    ChangeReason.DESCRIBED.of(PrintableText.escaped(refusal.reason()))))
            .toList(),
        () -> TopicValidation.requireNone(running.get().name(), refusals));
  }

  /** Validates all topics if they are compared already, and otherwise those that are edited. */
  private static List<TopicRefusal> validate(ClusterInspection cluster, ClusterPlan running) {
    Optional<TopicComparison> all = cluster.known(Topics.class).flatMap(Topics::comparison);
    Set<TopicSpec> stored = new HashSet<>(running.spec().kafka().topics());
    Set<String> edited =
        cluster.goal().spec().kafka().topics().stream()
            .filter(topic -> !stored.contains(topic))
            .map(TopicSpec::name)
            .collect(Collectors.toSet());
    if (all.map(topics -> topics.deltas().isEmpty()).orElse(edited.isEmpty())) {
      return List.of();
    }
    Optional<List<TopicRefusal>> refusals =
        cluster.read(
            NotCompared.Kind.REFUSALS,
            admin ->
                TopicValidation.refusals(
                    all.orElseGet(() -> compare(cluster, among(cluster.goal(), edited), admin))
                        .requests(),
                    admin));
    if (refusals.isEmpty() && cluster.started().isPresent()) {
      String reason =
          "Kafka can't validate the topics. Not compared: "
              + ShortList.of(cluster.notCompared(), MAX_NAMES);
      if (cluster.isUpdate()) {
        throw new NotReadyException(
            FailureCode.TIMED_OUT,
            "Cluster '%s': %s; nothing was changed\n  fix: repeat the call when the brokers respond"
                .formatted(running.name(), reason),
            List.of());
      }
      cluster.context().tracker().warn("topics", reason);
    }
    return refusals.orElse(List.of());
  }

  private static List<TopicPlan> among(ClusterPlan plan, Set<String> names) {
    return plan.topics().stream().filter(topic -> names.contains(topic.name())).toList();
  }

  @Override
  public void run(Rollout rollout) {
    if (!rollout.restartsBrokersLater()) {
      rollout.withAllBrokers(admin -> update(rollout, admin));
    }
  }

  private static void update(Rollout rollout, ClusterAdmin admin) {
    ClusterPlan plan = rollout.plan();
    ProgressTracker tracker = rollout.context().tracker();
    StateStore notes = rollout.annotations();
    TopicComparison topics =
        TopicComparison.of(rollout.deployedSpec(), plan, candidates(rollout), admin, notes);
    rollout.context().target().skipped().addAll(topics.selection().skipped(), tracker);
    Set<String> moved = topics.requests().moved();
    Runnable apply = () -> topics.apply(admin, tracker.left());
    if (moved.isEmpty()) {
      apply.run();
    } else {
      rollout.throttle().keep(admin, moved, apply);
      tracker.beginAnew();
    }
    TopicSettings.forgetRemovedSettings(plan, notes);
    if (!plan.topics().isEmpty()) {
      tracker.report("topics", "all topics exist");
    }
    notes.write(StateField.REQUESTED, notes.admission().handChanges().requested().removedDenials());
    reportLeaderless(admin, tracker);
  }

  /** Leaves out the topics that an earlier step has found as planned. They are slow to read. */
  private static List<TopicPlan> candidates(Rollout rollout) {
    ClusterPlan plan = rollout.plan();
    return rollout
        .topics()
        .map(existing -> {
          Set<String> names = TopicSettings.withRemovedSettings(rollout.annotations());
          TopicState.deltas(plan.topics(), existing, Map.of())
              .forEach(delta -> names.add(delta.subject().name()));
          return among(plan, names);
        })
        .orElse(plan.topics());
  }

  @Override
  public void confirm(ClusterInspection cluster) {
    cluster.read(
        NotCompared.Kind.TOPICS,
        admin -> {
          reportLeaderless(admin, cluster.context().tracker());
          return true;
        });
  }

  private static void reportLeaderless(ClusterAdmin admin, ProgressTracker tracker) {
    List<PartitionReplicas> partitions =
        Deadline.exact(ELECTION).poll(Duration.ofMillis(500), admin::leaderless, List::isEmpty);
    if (!partitions.isEmpty()) {
      tracker.warn(
          "partitions",
          "all brokers are ready, but partitions have no leader: "
              + ShortList.of(partitions, MAX_NAMES)
              + "\n  fix: start the brokers that had the last replicas in sync, with the same volumes. Don't restore a snapshot: the other replicas would discard all later records. If records that only those replicas have may be lost, run "
              + Operation.RECOVER
              + ", which runs an unclean leader election");
    }
  }
}
