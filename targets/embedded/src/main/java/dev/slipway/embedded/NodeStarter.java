package dev.slipway.embedded;

import dev.slipway.core.internal.replica.MissingReplicas;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.internal.warning.WarningTexts;
import dev.slipway.core.plan.BrokerPlan;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.PlannedSetting;
import dev.slipway.core.plan.QuorumPlan;
import dev.slipway.core.plan.ServerPlan;
import dev.slipway.core.plan.TopicPlan;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.embedded.internal.process.ChildResponse;
import dev.slipway.embedded.internal.process.LogTail;
import dev.slipway.embedded.internal.process.NodeFailure;
import dev.slipway.embedded.internal.process.NodeFailureLog;
import dev.slipway.embedded.internal.process.NodeProcess;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Starts the nodes of a cluster and waits until all brokers have its complete metadata. */
final class NodeStarter {
  private final ClusterPlan plan;
  private final Map<String, EmbeddedNode> nodes;
  private final NodeFailureLog failures;
  private final Deadline limit;

  /** The reason to report if the time limit passes now. */
  private volatile String lacking = "is running, but does not have all cluster metadata yet";

  NodeStarter(
      ClusterPlan plan, Map<String, EmbeddedNode> nodes, NodeFailureLog failures, Deadline limit) {
    this.plan = plan;
    this.nodes = nodes;
    this.failures = failures;
    this.limit = limit;
  }

  /** Starts all stopped nodes at the same time, since brokers wait for the quorum by themselves. */
  void run() {
    Map<String, CompletableFuture<@Nullable Void>> started = new LinkedHashMap<>();
    nodes.values().stream()
        .filter(node -> node.state() == EmbeddedNode.State.STOPPED)
        .forEach(node -> started.put(node.name(), node.begin()));
    CompletableFuture<?>[] futures = started.values().toArray(CompletableFuture[]::new);
    try {
      ChildResponse.await("start of the cluster", allOrFirstFailure(futures), limit);
    } catch (NotReadyException e) {
      throw notStarted(started, e);
    }
    Map<ServerPlan, String> silent =
        new QuorumAwaiter(plan.servers()).await(limit, failures.first()::isCompletedExceptionally);
    if (!failures.all().isEmpty()) {
      throw new NotReadyException(FailureCode.NODES_NOT_READY, headline(), failures());
    }
    if (!silent.isEmpty()) {
      throw new NotReadyException(
          FailureCode.NODES_NOT_READY,
          headline() + " within " + limit,
          silent.entrySet().stream()
              .map(server -> failure(nodes.get(server.getKey().name()), server.getValue()))
              .toList());
    }
  }

  /**
   * Returns a future that completes with all futures, or fails with the first failure. Without the
   * early failure, the other nodes would wait until the time limit.
   */
  private CompletableFuture<@Nullable Void> allOrFirstFailure(CompletableFuture<?>... futures) {
    CompletableFuture<@Nullable Void> result = new CompletableFuture<>();
    failures
        .first()
        .exceptionally(failure -> {
          result.completeExceptionally(failure);
          return null;
        });
    AtomicInteger left = new AtomicInteger(futures.length);
    for (CompletableFuture<?> future : futures) {
      future
          .thenRun(() -> {
            if (left.decrementAndGet() == 0) {
              result.complete(null);
            }
          })
          .exceptionally(failure -> {
            result.completeExceptionally(
                failure instanceof CompletionException && failure.getCause() != null
                    ? failure.getCause()
                    : failure);
            return null;
          });
    }
    return result;
  }

  private NotReadyException notStarted(
      Map<String, CompletableFuture<@Nullable Void>> started, NotReadyException cause) {
    List<NotReadyException.NodeFailure> failed = new ArrayList<>(failures());
    List<NotReadyException.NodeFailure> unfinished = new ArrayList<>();
    started.forEach((name, future) -> {
      if (future.isCompletedExceptionally()) {
        failed.add(NodeFailureLog.of(future).map(NodeFailure::reported).orElseThrow());
      } else if (!future.isDone()) {
        unfinished.add(failure(nodes.get(name), "has not started yet"));
      }
    });
    // Nodes that wait for a failed node are not reported as failures.
    return new NotReadyException(
        failed.isEmpty() && unfinished.isEmpty()
            ? FailureCode.TIMED_OUT
            : FailureCode.NODES_NOT_READY,
        headline() + (failed.isEmpty() ? " within " + limit : ""),
        failed.isEmpty() ? unfinished : failed,
        cause);
  }

  /**
   * Waits until all brokers are registered, creates the topics, and waits until all brokers have
   * their metadata.
   *
   * @param topicsFile the topics to create, in the format that child JVMs read
   * @param isKept whether the data may have been written by an older Kafka
   * @param hasTopics whether an earlier cluster may have left topics
   * @param removedSettings the settings to delete, by topic
   * @param missing the replicas that existing topics may lack
   * @param dynamicSetting a setting that the brokers get by a request before topics are created,
   *     since that has precedence over their files
   */
  void configureCluster(
      Path topicsFile,
      boolean isKept,
      boolean hasTopics,
      Map<String, Set<String>> removedSettings,
      Optional<MissingReplicas> missing,
      Optional<PlannedSetting> dynamicSetting) {
    NodeProcess process =
        nodes.values().stream()
            .filter(node -> node.role() == NodeRole.BROKER)
            .findFirst()
            .orElseThrow()
            .host()
            .ensureRunning();
    String bootstrap = new LoopbackAccess(plan).adminBootstrap();
    int brokers = plan.brokers().size();
    CompletableFuture<@Nullable Void> settled =
        process.awaitBrokers(bootstrap, brokers, limit.maxLeft());
    if (missing.isPresent() && brokers > 1) {
      // This comes before the features and the setting, which may raise the minimum of replicas in
      // sync.
      settled =
          settled
              .thenCompose(nothing -> awaitMetadata(List.of()))
              .thenCompose(nothing ->
                  runStep(
                      "new replicas are still being copied",
                      () -> addReplicas(process, bootstrap, missing.get())));
    }
    if (isKept && plan.quorum() instanceof QuorumPlan.Kraft) {
      settled = settled.thenCompose(nothing -> process.upgradeFeatures(bootstrap, limit.maxLeft()));
    }

    if (dynamicSetting.isPresent()) {
      settled =
          settled.thenCompose(nothing ->
              process.configureBrokers(bootstrap, dynamicSetting.get(), limit.maxLeft()));
    }
    if (hasTopics && !plan.topics().isEmpty()) {
      List<String> withReplicas =
          plan.topics().stream().filter(TopicPlan::replicasAsked).map(TopicPlan::name).toList();
      settled =
          settled
              .thenCompose(nothing -> awaitMetadata(List.of()))
              .thenCompose(nothing -> process.awaitLeaders(bootstrap, limit.maxLeft()))
              .thenCompose(nothing ->
                  process.deleteTopicSettings(bootstrap, removedSettings, limit.maxLeft()))
              .thenCompose(nothing ->
                  process.ensureTopics(bootstrap, topicsFile, withReplicas, limit.maxLeft()));
    } else if (!plan.topics().isEmpty()) {
      // The controller places replicas only on brokers that are in its metadata.
      settled =
          settled
              .thenCompose(nothing -> awaitMetadata(List.of()))
              .thenCompose(nothing -> process.createTopics(bootstrap, topicsFile, limit.maxLeft()));
    }
    // A client may send its first request to any broker, so all need the metadata.
    List<String> topics = plan.topics().stream().map(TopicPlan::name).toList();
    settled = settled.thenCompose(nothing -> awaitMetadata(topics));
    if (hasTopics) {
      settled =
          settled
              .thenCompose(nothing ->
                  runStep(
                      "not all partitions have a leader yet",
                      () -> process.awaitLeaders(bootstrap, limit.maxLeft())))
              .thenCompose(this::awaitMetadata);
    }
    try {
      ChildResponse.await("start of the cluster", allOrFirstFailure(settled), limit);
    } catch (NotReadyException e) {
      if (!e.failures().isEmpty()) {
        throw new NotReadyException(
            e.code(), headline() + unknownTopicSettings(e), e.failures(), e);
      }
      throw new NotReadyException(
          FailureCode.NODES_NOT_READY,
          headline() + " within " + limit,
          plan.brokers().stream()
              .map(broker -> nodes.get(broker.name()))
              .map(node -> failure(node, lacking))
              .toList(),
          e);
    }
  }

  /** Returns the warnings that explain a refused topic. Kafka's reason suggests no other name. */
  private String unknownTopicSettings(NotReadyException failure) {
    List<Problem> unknown =
        plan.warnings().stream()
            .filter(warning -> warning.code() == ProblemCode.SETTING_UNKNOWN)
            .filter(warning -> warning.place().startsWith("kafka.topics"))
            .toList();
    return failure.code() == FailureCode.KAFKA_REFUSED
        ? WarningTexts.of(unknown).stream()
            .map(text -> "\n  - " + text)
            .collect(Collectors.joining())
        : "";
  }

  /** Runs a step that has its own reason for a start that takes too long. */
  private <T extends @Nullable Object> CompletableFuture<T> runStep(
      String reason, Supplier<CompletableFuture<T>> work) {
    String before = lacking;
    lacking = "is running, but " + reason;
    return work.get()
        .thenApply(result -> {
          lacking = before;
          return result;
        });
  }

  private CompletableFuture<@Nullable Void> addReplicas(
      NodeProcess process, String bootstrap, MissingReplicas missing) {
    Map<Integer, String> racks =
        plan.brokers().stream().collect(Collectors.toMap(BrokerPlan::id, broker -> ""));
    return process
        .listReplicas(bootstrap, limit.maxLeft())
        .thenCompose(there ->
            process
                .placeReplicas(
                    bootstrap,
                    missing.among(there.partitions(), racks, there.withOwnMinimum()),
                    limit.maxLeft())
                .thenCompose(nothing ->
                    process.deleteTopicSettings(
                        bootstrap,
                        missing.withOutdatedMinimum(there.withOwnMinimum()).stream()
                            .collect(
                                Collectors.toMap(
                                    topic -> topic, topic -> Set.of("min.insync.replicas"))),
                        limit.maxLeft())));
  }

  /**
   * Returns a future that completes when every broker has the metadata of all brokers and of these
   * topics.
   */
  private CompletableFuture<Void> awaitMetadata(List<String> topics) {
    return requestAllBrokers(host -> host.awaitMetadata(plan.brokerIds(), topics, limit.maxLeft()));
  }

  /** Returns a future that completes when a request to each process with brokers has completed. */
  private CompletableFuture<Void> requestAllBrokers(
      Function<NodeProcess, CompletableFuture<@Nullable Void>> request) {
    return CompletableFuture.allOf(
        nodes.values().stream()
            .filter(node -> node.role() == NodeRole.BROKER)
            .map(EmbeddedNode::host)
            .distinct()
            .map(host -> request.apply(host.ensureRunning()))
            .toArray(CompletableFuture[]::new));
  }

  private List<NotReadyException.NodeFailure> failures() {
    return failures.all().stream().map(NodeFailure::reported).toList();
  }

  private String headline() {
    return "Cluster '" + plan.name() + "' did not start";
  }

  private static NotReadyException.NodeFailure failure(@Nullable EmbeddedNode node, String reason) {
    if (node == null) {
      throw new IllegalStateException("A planned node has no child JVM. This is a bug in Slipway.");
    }
    String lastError =
        LogTail.lastError(node.log())
            .map(error -> "; the last error of its log: " + error)
            .orElse("");
    return new NotReadyException.NodeFailure(
        node.name(), reason + lastError, node.log().toString(), LogTail.of(node.log()));
  }
}
