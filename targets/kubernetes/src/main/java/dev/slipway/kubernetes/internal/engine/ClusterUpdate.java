package dev.slipway.kubernetes.internal.engine;

import dev.slipway.core.internal.finding.Findings;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.CombinedKraft;
import dev.slipway.core.model.KraftSpec;
import dev.slipway.core.model.PrintableText;
import dev.slipway.core.probe.ClusterAdmin;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.internal.access.KubernetesAccess;
import dev.slipway.kubernetes.internal.change.ChangeSet;
import dev.slipway.kubernetes.internal.observe.StoredState;
import dev.slipway.kubernetes.internal.planning.LastStage;
import dev.slipway.kubernetes.internal.session.ClusterCall;
import dev.slipway.kubernetes.internal.session.ClusterLease;
import dev.slipway.kubernetes.internal.session.ClusterRef;
import dev.slipway.kubernetes.internal.session.DeploymentAnnotations.AnnotationKey;
import dev.slipway.kubernetes.internal.session.ProgressTracker;
import dev.slipway.kubernetes.internal.session.RequestExecutor;
import dev.slipway.kubernetes.internal.session.TargetContext;
import dev.slipway.kubernetes.internal.step.DeployContext;
import dev.slipway.kubernetes.internal.write.Effect;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Applies a function to the stored specification, and deploys the result. It holds the Lease from
 * the reading to the end, so that no change of another caller is lost.
 */
public final class ClusterUpdate {
  private final TargetContext target;
  private final ClusterLease lease;
  private final StoredState stored;

  /** The specification that was requested last. */
  private final ClusterSpec current;

  private ClusterUpdate(TargetContext target, ClusterLease lease, StoredState stored) {
    this.target = target;
    this.lease = lease;
    this.stored = stored;
    this.current = LastStage.of(stored.object(), stored.spec());
  }

  /** Runs an update, and returns its changes. */
  public static ChangeSet update(
      ClusterCall call, UnaryOperator<ClusterSpec> change, Set<Risk.Kind> accepted) {
    return runUnderLease(
        call.target(),
        update -> {
          ClusterSpec next = update.requireSameCluster(change.apply(update.current));
          return call.change(
              ClusterCall.Kind.UPDATE,
              List.of(next, accepted),
              () -> update.deploy(next, accepted),
              earlier -> Optional.of(earlier).filter(any -> update.isComplete(next)));
        });
  }

  /** Removes topics from the specification, and then deletes them in Kafka. */
  public static Set<String> deleteTopics(ClusterCall call, Set<String> topics) {
    return runUnderLease(
        call.target(),
        update ->
            call.change(
                ClusterCall.Kind.UPDATE,
                topics,
                () -> update.delete(topics),
                earlier ->
                    Optional.of(earlier)
                        .filter(any -> update.without(topics).equals(update.current))));
  }

  private static <T> T runUnderLease(TargetContext target, Function<ClusterUpdate, T> work) {
    ProgressTracker tracker = target.begin();
    try (UpdateQueue queue = new UpdateQueue(target, tracker);
        ClusterLease lease = target.lease(target.cluster(), ClusterLease.UPDATE)) {
      queue.awaitTurn();
      lease.keep(ClusterLease.UPDATE_STEPS);
      StoredState stored =
          RetryLoop.of(
              tracker,
              () -> {
                take(lease, target, tracker);
                return StoredState.read(target);
              });
      queue.reportProgress();
      return work.apply(new ClusterUpdate(target, lease, stored));
    }
  }

  private static void take(ClusterLease lease, TargetContext target, ProgressTracker tracker) {
    try {
      lease.takeInTurn(tracker);
    } catch (ApplyException e) {
      throw e.code() == FailureCode.NOT_FOUND ? target.cluster().notFound() : e;
    }
  }

  private ClusterSpec requireSameCluster(@Nullable ClusterSpec next) {
    if (next == null || !ClusterRef.of(next).equals(target.cluster())) {
      throw new ApplyException(
          FailureCode.INVALID_SPECIFICATION,
          target.cluster().prefix()
              + "the function passed to update(...) returns "
              + (next == null ? "null" : "a specification with another name or namespace")
              + "; nothing was changed\n  fix: return a changed copy of the specification that the function gets");
    }
    return next;
  }

  /**
   * Checks whether nothing is left to do. An unfinished {@code deploy} is left to its own caller.
   */
  private boolean isComplete(ClusterSpec next) {
    return next.equals(current)
        && AnnotationKey.PENDING.of(stored.object()).isEmpty()
        && !DeploymentMarker.hasUnfinishedUpdate(stored.object());
  }

  /**
   * Returns the context for a change. A held upgrade is finalized only by a change of the version.
   */
  private TargetContext contextFor(ClusterSpec next) {
    boolean continuesUpdate =
        next.equals(current) && DeploymentMarker.hasUnfinishedUpdate(stored.object());
    boolean usesKraft =
        stored.spec().quorum() instanceof KraftSpec
            || stored.spec().quorum() instanceof CombinedKraft;
    return usesKraft && !continuesUpdate && next.kafka().version().equals(current.kafka().version())
        ? target.with(
            target.options().with(target.options().transition().holdingBeforeFinalizing()))
        : target;
  }

  private void requireNoMigration(ClusterSpec next) {
    if (stored.spec().migration().isPresent()
        && !next.equals(current)
        && Entities.between(current, next).isPresent()) {
      throw new NotReadyException(
          FailureCode.MIGRATION_INCOMPLETE,
          target.cluster().prefix()
              + "topics and users can't change during a migration to KRaft; nothing was changed\n  fix: repeat the call when the migration is finalized or rolled back",
          List.of());
    }
  }

  private ChangeSet deploy(ClusterSpec next, Set<Risk.Kind> accepted) {
    AtomicReference<ChangeSet> made = new AtomicReference<>(ChangeSet.NONE);
    Consumer<ChangeSet> check =
        changes -> {
          Approvals.requireAccepted(next.name(), accepted, changes);
          made.set(changes);
        };
    if (!isComplete(next)) {
      requireNoMigration(next);
      try (RequestExecutor requests = new RequestExecutor()) {
        DeployContext context = DeployContext.of(next, target, requests);
        if (!current.equals(stored.spec())
            || !EntityUpdate.tryRun(context, stored, lease, check, accepted)) {
          ClusterDeployer.update(
              DeployContext.of(next, contextFor(next), requests), lease, check, accepted);
        }
      }
    }
    return Objects.requireNonNull(made.get());
  }

  private ClusterSpec without(Set<String> topics) {
    ClusterSpec next = current;
    for (String topic : topics) {
      next = next.withoutTopic(topic);
    }
    return next;
  }

  private Set<String> delete(Set<String> topics) {
    requireDeletable(topics);
    ClusterSpec next = without(topics);
    if (!next.equals(current)) {
      deploy(next, Set.of());
    }
    lease.recordSteps(List.of("delete topics"));
    target
        .admission()
        .accept(
            effect ->
                effect instanceof Effect.Value value
                    && value.deletesTopic()
                    && topics.contains(value.delta().subject().name()));
    try (KubernetesAccess access = new KubernetesAccess(target, StoredState.read(target).plan());
        ClusterAdmin admin = access.admin()) {
      admin.deleteTopics(topics);
    }
    ProgressTracker tracker = target.begin();
    tracker.beginStep(Step.Kind.TOPICS);
    topics.forEach(topic -> tracker.report("topics", "topic " + topic + " is deleted"));
    return topics;
  }

  private void requireDeletable(Set<String> topics) {
    String headline = target.cluster().prefix() + "topics can't be deleted";
    Findings.requireNone(
        FailureCode.INVALID_SPECIFICATION,
        headline,
        topics.stream()
            .filter(topic -> !topic.matches("(?!\\.{1,2}$)[\\w.-]{1,249}"))
            .map(topic -> "'" + PrintableText.of(topic) + "' is not the name of a topic")
            .toList(),
        "pass each whole name, without spaces or wildcards");
    Findings.requireNone(
        FailureCode.DATA_AT_RISK,
        headline,
        topics.stream()
            .filter(topic -> topic.startsWith("__"))
            .map(topic -> topic + " is an internal topic")
            .toList(),
        "leave these topics out");
    Findings.requireNone(
        FailureCode.UNSUPPORTED_CHANGE,
        headline,
        Stream.ofNullable(current.kafka().settings().get("delete.topic.enable"))
            .filter(value -> value.strip().equalsIgnoreCase("false"))
            .map(value -> "the brokers have delete.topic.enable=false")
            .toList(),
        "first deploy the brokers with delete.topic.enable=true");
  }
}
