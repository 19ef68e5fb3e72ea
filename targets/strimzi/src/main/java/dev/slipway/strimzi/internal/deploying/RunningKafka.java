package dev.slipway.strimzi.internal.deploying;

import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.PrintableText;
import dev.slipway.core.model.QuotaSpec;
import dev.slipway.core.model.SecuritySpec;
import dev.slipway.core.model.TopicSpec;
import dev.slipway.core.model.UserSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.probe.Access;
import dev.slipway.core.probe.ClusterAdmin;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.core.replica.PartitionReplicas;
import dev.slipway.core.replica.ReplicaAdmin;
import dev.slipway.kubernetes.internal.replica.BrokerDrain;
import dev.slipway.kubernetes.internal.session.ProgressTracker;
import dev.slipway.kubernetes.internal.session.TargetContext;
import dev.slipway.strimzi.internal.reading.ResourceReader;
import dev.slipway.strimzi.internal.rendering.StrimziPlanner;
import dev.slipway.strimzi.internal.resource.ApiVersion;
import dev.slipway.strimzi.internal.resource.Kind;
import dev.slipway.strimzi.internal.resource.Resource;
import dev.slipway.verify.existing.ExistingCluster;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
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
    Observed observed = difference.observed();
    List<Integer> leaving = difference.leavingBrokers();
    Resource kafka = observed.kafka().orElse(null);
    boolean startsUserOperator =
        difference.keepsOtherUsers()
            && kafka != null
            && kafka.text("/status/clusterId").isPresent()
            && kafka.json().at("/spec/entityOperator/userOperator").isMissingNode();
    if (leaving.isEmpty() && !startsUserOperator) {
      return;
    }
    // The stored specification may be that of a deployment which was interrupted before it applied
    // anything.
    ClusterSpec running =
        ResourceReader.read(
                Stream.of(Kind.KAFKA, Kind.POOL).flatMap(kind -> observed.of(kind).stream()),
                difference.plan().name())
            .spec();
    connect(
        StrimziPlanner.plan(running, api, observed.kafkaVersion(), Optional.empty()),
        brokers -> {
          if (startsUserOperator) {
            requireNoOtherUsers(brokers.interBrokerEndpoint());
          }
          if (!leaving.isEmpty()) {
            drain(brokers, moves);
          }
        });
  }

  private void connect(ClusterPlan plan, Consumer<StrimziAccess> work) {
    try (StrimziAccess access = new StrimziAccess(target.client(), plan)) {
      work.accept(access);
    }
  }

  private void drain(StrimziAccess brokers, boolean moves) {
    try (ClusterAdmin admin = brokers.admin(target)) {
      BrokerDrain drain = new BrokerDrain(difference.plan(), difference.leavingBrokers(), Set.of());
      drain.check(admin.replicas(), admin.replicas().partitions());
      if (moves) {
        drain(drain, admin.replicas());
      }
    } catch (IllegalStateException | IllegalArgumentException e) {
      throw new NotReadyException(
          FailureCode.TIMED_OUT,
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

  /**
   * Refuses to start the user operator while Kafka has users without a {@code KafkaUser}, which it
   * would delete.
   */
  private void requireNoOtherUsers(Access.Door brokers) {
    Optional<SecuritySpec> security =
        ExistingCluster.of(brokers.clientSettings()).read().spec().security();
    if (security.isEmpty()) {
      return;
    }
    Set<String> others = new TreeSet<>();
    for (UserSpec user : security.get().users()) {
      if (!user.authentication().equals(Optional.of(Authentication.NONE))) {
        others.add(user.name());
      }
    }
    for (QuotaSpec quota : security.get().quotas()) {
      quota.user().filter(user -> !user.equals(QuotaSpec.DEFAULT)).ifPresent(others::add);
    }
    Stream.concat(
            difference.rendered(Kind.USER).stream(), difference.observed().of(Kind.USER).stream())
        .map(Resource::name)
        .forEach(others::remove);
    if (!others.isEmpty()) {
      throw new ApplyException(
          FailureCode.DATA_AT_RISK,
          context()
              + "the operator would delete the passwords and quotas of the users "
              + ShortList.of(List.copyOf(others), 20)
              + ", since the specification lacks them; nothing was changed\n  fix: add these users to secured(...), or allow their deletion with deleteOtherUsers(true)");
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
              removed.forEach(admin.replicas()::forget);
            } catch (IllegalStateException | IllegalArgumentException e) {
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
   * Refuses a first {@code KafkaTopic} for a topic with further settings. The operator would remove
   * them, and with its retention perhaps its records.
   */
  void requireSpecifiedTopicSettings() {
    Observed observed = difference.observed();
    Map<String, Resource> added = new HashMap<>();
    for (Resource topic : difference.rendered(Kind.TOPIC)) {
      Optional<Resource> live = difference.existing(topic);
      if (live.isEmpty() || live.get().annotation(Topics.RELEASED).isPresent()) {
        added.put(topic.topicName(), topic);
      }
    }
    if (added.isEmpty() || (observed.isNew() && observed.claims().isEmpty())) {
      return;
    }
    connect(difference.plan(), brokers -> requireSettings(added, brokers.interBrokerEndpoint()));
  }

  private void requireSettings(Map<String, Resource> added, Access.Door brokers) {
    List<String> lost = new ArrayList<>();
    for (TopicSpec topic :
        ExistingCluster.of(brokers.clientSettings()).read().spec().kafka().topics()) {
      Resource resource = added.get(topic.name());
      for (Map.Entry<String, String> setting : topic.settings().entrySet()) {
        if (resource != null && !resource.json().at("/spec/config").has(setting.getKey())) {
          lost.add(
              setting.getKey()
                  + "="
                  + PrintableText.of(setting.getValue())
                  + " of "
                  + topic.name());
        }
      }
    }
    if (!lost.isEmpty()) {
      throw new ApplyException(
          FailureCode.DATA_AT_RISK,
          context()
              + "the operator would remove settings of existing topics: "
              + ShortList.of(lost, 20)
              + "; no topic was changed\n  fix: add these settings to the topics of the specification");
    }
  }

  /**
   * Moves all partitions away, also those of new topics. The operator removes only empty brokers.
   */
  private void drain(BrokerDrain drain, ReplicaAdmin replicas) {
    List<PartitionReplicas> moves = drain.moves(replicas.partitions(), replicas.racks());
    String leaving =
        (drain.leaving().size() == 1 ? "broker " : "brokers ")
            + ShortList.of(List.copyOf(drain.leaving()), 10);
    while (!moves.isEmpty()) {
      replicas.place(
          moves,
          tracker.left(),
          left ->
              tracker.report("drain", "moving partitions off " + leaving + "; remaining: " + left));
      moves = drain.moves(replicas.partitions(), replicas.racks());
    }
    tracker.report("drain", "all partitions are moved off " + leaving);
  }
}
