package dev.slipway.strimzi.internal.deploying;

import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.change.ChangedDefaults;
import dev.slipway.core.internal.replica.PartitionReplicas;
import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.TopicSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.KafkaRequestException;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.core.problem.ProvisioningException;
import dev.slipway.kubernetes.internal.call.changeset.NotCompared;
import dev.slipway.kubernetes.internal.call.pods.PodHealth;
import dev.slipway.kubernetes.internal.call.session.Failures;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import dev.slipway.kubernetes.internal.step.preflight.KafkaUpgrade;
import dev.slipway.kubernetes.internal.step.preflight.UpgradePreflight;
import dev.slipway.kubernetes.internal.step.replica.BrokerDrain;
import dev.slipway.kubernetes.internal.step.replica.BrokerVolumes;
import dev.slipway.kubernetes.internal.step.replica.Transfer;
import dev.slipway.strimzi.internal.reading.ResourceReader;
import dev.slipway.strimzi.internal.rendering.StrimziPlanner;
import dev.slipway.strimzi.internal.resource.ApiVersion;
import dev.slipway.strimzi.internal.resource.Kind;
import dev.slipway.strimzi.internal.resource.Resource;
import dev.slipway.verify.existing.ExistingCluster;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The parts of a deployment that need the brokers. No connection is opened unless there is such
 * work.
 */
record RunningKafka(
    TargetContext target, ApiVersion api, ResourceDifference difference, ProgressTracker tracker) {
  private String context() {
    return difference.observed().names().context();
  }

  /** Runs the checks before a change, and then moves the partitions of brokers that leave. */
  void prepare(boolean moves) {
    List<Integer> leaving = difference.leavingBrokers();
    ExistingEntities entities = new ExistingEntities(difference);
    boolean startsUserOperator = entities.startsUserOperator();
    if (leaving.isEmpty() && !startsUserOperator) {
      return;
    }
    connect(
        runningPlan(),
        brokers -> {
          if (startsUserOperator) {
            entities.requireNoOtherUsers(read(brokers));
          }
          if (!leaving.isEmpty()) {
            drain(brokers, moves);
          }
        });
  }

  /** Checks the stored settings, if the specification has a later version than the brokers. */
  void checkUpgrade(ResourceClient client) {
    Observed observed = difference.observed();
    Optional<KafkaUpgrade> upgrade =
        KafkaUpgrade.of(
            observed.kafkaVersion().stream().toList(), difference.plan().spec().kafka().version());
    if (upgrade.isEmpty() || observed.isNew()) {
      return;
    }
    Set<String> ready =
        client.pods().stream()
            .filter(PodHealth::isReady)
            .map(pod -> pod.getMetadata().getName())
            .collect(Collectors.toSet());
    ClusterPlan running = runningPlan();
    ChangedDefaults.between(
            running.spec().kafka().toBuilder().version(upgrade.get().from()).build(),
            difference.plan().spec().kafka(),
            difference.plan().brokers().get(0).config().values().keySet())
        .warning()
        .ifPresent(warning -> target.skipped().addAll(List.of(warning), tracker));
    connect(
        running,
        brokers ->
            new UpgradePreflight(running.name(), upgrade.get(), target.skipped(), tracker)
                .run(
                    Difference.serves(running, ready::contains),
                    () -> brokers.admin(target),
                    topicSettings()));
  }

  /** Returns the settings of each {@code KafkaTopic}, which the operator restores in Kafka. */
  private Map<String, Map<String, String>> topicSettings() {
    Map<String, Map<String, String>> topics = new HashMap<>();
    for (Resource topic : difference.observed().of(Kind.TOPIC)) {
      topics.computeIfAbsent(topic.topicName(), name -> new HashMap<>()).putAll(topic.config());
    }
    return topics;
  }

  private ClusterPlan runningPlan() {
    Observed observed = difference.observed();
    // The stored specification may be that of a deployment which was interrupted before it applied
    // anything.
    ClusterSpec running =
        ResourceReader.read(
                Stream.of(Kind.KAFKA, Kind.POOL).flatMap(kind -> observed.of(kind).stream()),
                difference.plan().name())
            .spec();
    return StrimziPlanner.plan(running, api, observed.kafkaVersion(), Optional.empty());
  }

  private void connect(ClusterPlan plan, Consumer<StrimziAccess> work) {
    try (StrimziAccess access = new StrimziAccess(target, plan)) {
      work.accept(access);
    }
  }

  /** A claim of Strimzi ends with the name of its pod. */
  private BrokerVolumes volumes() {
    Observed observed = difference.observed();
    Map<Integer, String> pods = new HashMap<>();
    observed.brokerIds().forEach(id -> pods.put(id, observed.names().pod(NodeRole.BROKER, id)));
    return BrokerVolumes.of(pods, (claim, pod) -> claim.endsWith("-" + pod), observed.claims());
  }

  private void drain(StrimziAccess brokers, boolean moves) {
    try (ClusterAdmin admin = brokers.admin(target)) {
      BrokerDrain drain = new BrokerDrain(difference.plan(), difference.leavingBrokers(), Set.of());
      List<PartitionReplicas> partitions = admin.assignments();
      drain.check(admin, partitions);
      Transfer transfer =
          volumes().transfer(admin, partitions, drain.moves(partitions, admin.racks()));
      drain.requireSpace(transfer);
      transfer.unchecked().ifPresent(text -> tracker.warn("drain", text));
      if (moves) {
        drain(drain, admin);
      }
    } catch (KafkaRequestException | IllegalArgumentException e) {
      throw new NotReadyException(
          Failures.codeOfMove(e),
          context()
              + "the brokers "
              + ShortList.of(difference.leavingBrokers(), 10)
              + " can't be removed yet: "
              + e.getMessage()
              + "\n  fix: deploy again to continue",
          List.of(),
          e);
    }
  }

  /** Unregisters removed brokers, which Strimzi 0.45 forgets when it is paused. */
  void unregisterRemovedBrokers() {
    List<Integer> removed = difference.leavingBrokers();
    if (api == ApiVersion.V1BETA2 && !removed.isEmpty() && !difference.plan().voters().isEmpty()) {
      connect(
          difference.plan(),
          brokers -> {
            try (ClusterAdmin admin = brokers.admin(target)) {
              removed.forEach(admin::unregister);
            } catch (KafkaRequestException | IllegalArgumentException e) {
              tracker.report(
                  "drain",
                  "the removed brokers ("
                      + ShortList.of(List.copyOf(removed), 10)
                      + ") may still be registered: "
                      + e.getMessage());
            }
          });
    }
  }

  /**
   * Returns the topics in Kafka that get their first {@code KafkaTopic}, and refuses one with
   * further settings. The operator would remove them, and with its retention perhaps its records.
   *
   * @param isChanged whether the brokers have their planned listeners already
   */
  List<TopicSpec> readAdoptedTopics(boolean isChanged) {
    return adopted(read(isChanged ? difference.plan() : runningPlan()));
  }

  private ClusterSpec read(ClusterPlan plan) {
    try (StrimziAccess brokers = new StrimziAccess(target, plan)) {
      return read(brokers);
    }
  }

  private List<TopicSpec> adopted(ClusterSpec inKafka) {
    ExistingEntities entities = new ExistingEntities(difference);
    entities.requireSettings(inKafka);
    return entities.adopted(inKafka);
  }

  /**
   * Returns the same topics before a default of the brokers gets stricter.
   *
   * @throws ApplyException if no broker is ready
   */
  List<TopicSpec> readTopicsToProtect(ResourceClient client) {
    new RetentionChecks(client.names()).requireReadyBroker(hasReadyBroker(client));
    return readAdoptedTopics(false);
  }

  /** Returns the same topics for a diff, or none with the reason why they can't be read. */
  List<TopicSpec> readAdoptedTopics(ResourceClient client, Consumer<NotCompared> unread) {
    if (!hasReadyBroker(client)) {
      unread.accept(NotCompared.of(NotCompared.Kind.TOPICS, NotCompared.Obstacle.NO_READY_BROKER));
      return List.of();
    }
    ClusterSpec inKafka;
    try {
      inKafka = read(runningPlan());
    } catch (ProvisioningException e) {
      if (e.code() == FailureCode.INTERRUPTED) {
        throw e;
      }
      unread.accept(NotCompared.of(NotCompared.Kind.TOPICS, NotCompared.Obstacle.NO_RESPONSE));
      return List.of();
    }
    return adopted(inKafka);
  }

  private boolean hasReadyBroker(ResourceClient client) {
    Observed observed = difference.observed();
    List<String> brokers =
        observed.brokerIds().stream().map(id -> observed.names().pod(NodeRole.BROKER, id)).toList();
    return client.pods().stream()
        .anyMatch(pod -> PodHealth.isReady(pod) && brokers.contains(pod.getMetadata().getName()));
  }

  private static ClusterSpec read(StrimziAccess brokers) {
    return ExistingCluster.of(brokers.interBrokerEndpoint().clientSettings()).read().spec();
  }

  /**
   * Moves all partitions away, also those of new topics. The operator removes only empty brokers.
   */
  private void drain(BrokerDrain drain, ClusterAdmin admin) {
    List<PartitionReplicas> moves = drain.moves(admin.partitions(), admin.racks());
    String leaving =
        (drain.leaving().size() == 1 ? "broker " : "brokers ")
            + ShortList.of(List.copyOf(drain.leaving()), 10);
    while (!moves.isEmpty()) {
      admin.place(
          moves,
          tracker.limit(),
          left -> {
            tracker.beginAnew();
            tracker.report("drain", "moving partitions off " + leaving + "; remaining: " + left);
          });
      moves = drain.moves(admin.partitions(), admin.racks());
    }
    tracker.report("drain", "all partitions are moved off " + leaving);
  }
}
