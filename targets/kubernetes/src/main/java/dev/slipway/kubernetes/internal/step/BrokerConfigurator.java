package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.facts.BrokerProtocol;
import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.TopicState;
import dev.slipway.core.internal.text.Quantities;
import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.internal.write.Retentions;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.QuorumPlan;
import dev.slipway.core.plan.TopicPlan;
import dev.slipway.core.probe.ClusterAdmin;
import dev.slipway.core.probe.ClusterAdmin.FeatureChange;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.core.replica.PartitionReplicas;
import dev.slipway.kubernetes.internal.access.KubernetesAccess;
import dev.slipway.kubernetes.internal.difference.Difference;
import dev.slipway.kubernetes.internal.replica.AddedReplicas;
import dev.slipway.kubernetes.internal.replica.ReplicationThrottle;
import dev.slipway.kubernetes.internal.replica.TemporaryReplicas;
import dev.slipway.kubernetes.internal.session.DeploymentAnnotations;
import dev.slipway.kubernetes.internal.session.DeploymentAnnotations.AnnotationKey;
import dev.slipway.kubernetes.internal.session.ProgressTracker;
import dev.slipway.kubernetes.internal.session.SkippedEntities;
import dev.slipway.kubernetes.internal.setting.DynamicBrokerConfigs;
import dev.slipway.kubernetes.internal.setting.KeptSettings;
import dev.slipway.kubernetes.internal.setting.PlannedSettings;
import dev.slipway.kubernetes.internal.setting.RunningVersions;
import dev.slipway.kubernetes.internal.setting.TopicScope;
import dev.slipway.kubernetes.internal.setting.TopicSettings;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Completes the configuration of running brokers: settings, features, quorum members and topics.
 */
public final class BrokerConfigurator {
  /** The word among the recorded features while they may not be enabled yet. */
  public static final String PENDING = "pending";

  private static final int MAX_NAMES = 10;
  private static final Duration ELECTION = Duration.ofSeconds(5);
  private static final Duration PROBES = Duration.ofSeconds(5);

  private final KubernetesAccess access;
  private final ClusterPlan plan;
  private final DeploymentAnnotations notes;
  private final ReplicationThrottle throttle;
  private final ProgressTracker tracker;
  private final boolean holdsBeforeFinalizing;
  private final TopicScope topics;
  private final SkippedEntities skipped;

  /**
   * Creates the configurator for a cluster.
   *
   * @param deployed the specification before this deployment; empty if there was none
   */
  BrokerConfigurator(
      KubernetesAccess access, DeployContext context, Optional<ClusterSpec> deployed) {
    this.holdsBeforeFinalizing = context.target().options().transition().holdsBeforeFinalizing();
    this.skipped = context.target().skipped();
    this.access = access;
    this.plan = access.plan();
    this.throttle = ReplicationThrottle.of(context.target(), plan);
    this.notes = throttle.annotations();
    this.tracker = context.tracker();
    this.topics = TopicScope.of(notes.admission().updateScope(), deployed);
  }

  /**
   * Updates the brokers, and returns when all of them are registered and every topic exists.
   *
   * @param started whether every broker has to have started with the planned files
   * @param restarted the names of the nodes that earlier calls have returned
   * @return the names of nodes that have to restart for a setting before another call can continue
   */
  List<String> ensure(Difference difference, boolean started, Set<String> restarted) {
    return withBrokers(admin -> ensureOnce(admin, difference, started, restarted));
  }

  /**
   * Runs requests when all brokers are registered, and repeats them while brokers don't respond.
   */
  private <T> T withBrokers(Function<ClusterAdmin, T> work) {
    try {
      return tracker.whenBrokersRespond(
          "await",
          () -> {
            try (ClusterAdmin admin = access.admin()) {
              awaitBrokers(plan.name(), plan.brokers().size(), admin, tracker);
              return work.apply(admin);
            }
          });
    } catch (IllegalStateException e) {
      throw new NotReadyException(
          FailureCode.TIMED_OUT,
          "Cluster '"
              + plan.name()
              + "': "
              + e.getMessage()
              + "\n  fix: remove this cause, and deploy again",
          List.of(),
          e);
    }
  }

  private List<String> ensureOnce(
      ClusterAdmin admin, Difference difference, boolean started, Set<String> restarted) {
    // The brokers may not have served earlier, or may use other defaults than their files.
    Map<String, TopicState> existing = difference.topicProtection().apply(admin, notes);
    // Replicas come before settings, which may raise the minimum of replicas in sync.
    AddedReplicas replicas = new AddedReplicas(plan, admin, throttle, tracker);
    Set<String> moved = replicas.add();
    replicas.removeOutdatedMinimums();
    notes.write(AnnotationKey.FROM_ONE_BROKER, Set.of());
    DynamicBrokerConfigs running = new DynamicBrokerConfigs(plan, admin, tracker);
    PlannedSettings settings = new PlannedSettings(difference.rendered());
    if (started) {
      running.prepareRestarts(settings, notes);
      Set<String> outdated =
          new TreeSet<>(
              running.update(
                  new KeptSettings(admin, notes.admission()).ofBrokers(settings.live())));
      Map<String, List<Delta>> reported = settings.outdated(admin, broker -> true);
      outdated.addAll(reported.keySet());
      outdated.removeAll(restarted);
      reported.forEach(
          (broker, deltas) ->
              tracker.warn(
                  "settings",
                  broker
                      + " runs with settings that differ from its configuration file: "
                      + ShortList.of(deltas.stream().map(Delta::path).toList(), MAX_NAMES)));
      if (!outdated.isEmpty()) {
        return List.copyOf(outdated);
      }
      running.deleteLeftOut(settings.dynamicNames(), notes);
    }
    ensureMembers(admin, plan, tracker);
    if (plan.quorum() instanceof QuorumPlan.Kraft) {
      finishUpgrade(admin);
    }
    new TemporaryReplicas(admin.replicas(), throttle, tracker).remove();

    admin.prepareProbes(plan.brokerIds(), PROBES);
    if (started) {
      // Topics give up their former values only when every broker has the new defaults.
      TopicSettings.deleteLeftOut(plan, admin, notes);
      ensureTopics(admin, existing, moved);
      notes.write(
          AnnotationKey.REQUESTED, notes.admission().handChanges().requested().removedDenials());
      reportLeaderless(admin);
    }
    return List.of();
  }

  private void reportLeaderless(ClusterAdmin admin) {
    List<PartitionReplicas> partitions =
        Deadline.exact(ELECTION)
            .poll(Duration.ofMillis(500), admin.replicas()::leaderless, List::isEmpty);
    if (!partitions.isEmpty()) {
      tracker.warn(
          "partitions",
          "all brokers are ready, but partitions have no leader: "
              + ShortList.of(partitions, MAX_NAMES)
              + "\n  fix: start the brokers that had the last replicas in sync, with the same volumes. Don't restore a snapshot: the other replicas would discard all later records. If records that only those replicas have may be lost, call recoverPartitions() of the deployment, which runs an unclean leader election");
    }
  }

  /**
   * Records the features that a cluster uses before it is changed. They may not be recorded yet if
   * the cluster was created by {@code kubectl}, or by a deployment that was interrupted.
   */
  static void recordFeatures(ClusterSpec deployed, DeploymentAnnotations notes) {
    if (notes.read(AnnotationKey.FEATURES).isEmpty()) {
      notes.write(AnnotationKey.FEATURES, features(deployed));
    }
  }

  /** Stores whether a deployment leaves an upgrade or a migration before its finalization. */
  static void recordHold(ClusterPlan plan, boolean holds, DeploymentAnnotations notes) {
    KafkaSpec kafka = plan.spec().kafka();
    Set<String> used = notes.read(AnnotationKey.FEATURES);
    boolean isUnfinalized =
        plan.spec().migration().isPresent()
            || (plan.quorum() instanceof QuorumPlan.Kraft
                ? !used.isEmpty() && !used.containsAll(features(plan.spec()))
                : !BrokerProtocol.of(kafka).equals(BrokerProtocol.of(kafka.version())));
    notes.write(AnnotationKey.HELD, holds && isUnfinalized ? Set.of("true") : Set.of());
  }

  /** Marks features as pending, so that the next deployment retries after a failure. */
  private static Set<String> pending(Set<String> features) {
    return Stream.concat(features.stream(), Stream.of(PENDING)).collect(Collectors.toSet());
  }

  /** Checks whether no feature has to be enabled, as far as the annotations record it. */
  public static boolean hasFinalFeatures(
      ClusterPlan plan, DeploymentAnnotations notes, boolean holdsBeforeFinalizing) {
    return holdsBeforeFinalizing
        || !(plan.quorum() instanceof QuorumPlan.Kraft)
        || notes.read(AnnotationKey.FEATURES).equals(features(plan.spec()));
  }

  private static Set<String> features(ClusterSpec spec) {
    return BrokerProtocol.of(spec.kafka()).stream()
        .map(BrokerProtocol::toString)
        .collect(Collectors.toSet());
  }

  /**
   * Enables the features of the specified version, and of no later one. They are recorded first,
   * since they can't be disabled again.
   */
  private void finishUpgrade(ClusterAdmin admin) {
    Optional<BrokerProtocol> specified = BrokerProtocol.of(plan.spec().kafka());
    if (holdsBeforeFinalizing && notes.read(AnnotationKey.FEATURES).isEmpty()) {
      // The state of the cluster was deleted, and with it the record of its features.
      RunningVersions.unfinalized(plan, admin, false)
          .ifPresent(
              used -> {
                notes.write(AnnotationKey.FEATURES, Set.of(used.toString()));
                recordHold(plan, true, notes);
              });
    }
    if (holdsBeforeFinalizing || specified.isEmpty()) {
      return;
    }
    Set<String> next = features(plan.spec());
    FeatureChange change =
        admin.finishUpgrade(
            specified.get(),
            tracker.left(),
            () -> notes.write(AnnotationKey.FEATURES, pending(next)));
    if (change.refused().isPresent()) {
      tracker.report(
          "upgrade", "the cluster keeps its feature versions: " + change.refused().get());
      return;
    }
    notes.write(AnnotationKey.FEATURES, next);
    if (!change.raised().isEmpty()) {
      tracker.report(
          "upgrade", "the feature versions are raised to " + String.join(", ", change.raised()));
    }
  }

  /** Makes the planned controllers the members of the quorum, if its members can change. */
  static void ensureMembers(ClusterAdmin admin, ClusterPlan plan, ProgressTracker tracker) {
    if (canChangeMembers(plan)) {
      List<String> changed = admin.ensureMembers(plan.voters(), tracker.left());
      if (!changed.isEmpty()) {
        tracker.report(
            "controllers",
            "the KRaft quorum has "
                + Quantities.count(plan.voters().size(), "voter")
                + " now ("
                + String.join(", ", changed)
                + ")");
      }
    }
  }

  /** Checks whether the quorum is dynamic, and brokers forward the requests that change it. */
  static boolean canChangeMembers(ClusterPlan plan) {
    return plan.usesKraft(NodeRole.BROKER)
        && plan.quorum()
            .find(QuorumPlan.Kraft.class)
            .filter(QuorumPlan.Kraft::canChange)
            .isPresent();
  }

  /** Changes the topics that differed when they were read, or have got replicas for the minimum. */
  private void ensureTopics(
      ClusterAdmin admin, Map<String, TopicState> existing, Set<String> moved) {
    Set<String> names = new HashSet<>(moved);
    TopicScope.Selection selection = topics.select(plan.topics(), existing);
    skipped.addAll(selection.skipped(), tracker);
    TopicState.deltas(selection.topics(), existing, Map.of())
        .forEach(delta -> names.add(delta.subject().name()));
    List<TopicPlan> selected =
        selection.topics().stream().filter(topic -> names.contains(topic.name())).toList();
    // Moves of replicas may have taken hours since the topics were read.
    Map<String, Set<String>> read = new HashMap<>();
    selected.stream()
        .filter(topic -> !Collections.disjoint(topic.settings().keySet(), Retentions.OF_TOPICS))
        .forEach(topic -> read.put(topic.name(), topic.settings().keySet()));
    KeptSettings kept = new KeptSettings(admin, notes.admission());
    List<TopicPlan> differing = kept.ofTopics(selected, kept.read(selected, read));
    throttle.keep(
        admin.replicas(),
        differing.stream().map(TopicPlan::name).toList(),
        () -> admin.ensureTopics(differing, tracker.left()));
    if (!plan.topics().isEmpty()) {
      tracker.report("topics", "all topics exist");
    }
  }

  public static void awaitBrokers(
      String cluster, int brokers, ClusterAdmin admin, ProgressTracker tracker) {
    Optional<String> reason =
        tracker
            .deadline()
            .poll(Duration.ofMillis(200), () -> admin.whyNotComplete(brokers), Optional::isEmpty);
    if (reason.isPresent()) {
      throw new NotReadyException(
          FailureCode.NODES_NOT_READY,
          "Cluster '"
              + cluster
              + "': not every broker is registered within "
              + tracker.limit().toSeconds()
              + " s ("
              + reason.get()
              + ")\n  fix: check the logs of the missing brokers, then deploy again",
          List.of());
    }
    tracker.report("await", "all brokers are registered");
  }
}
