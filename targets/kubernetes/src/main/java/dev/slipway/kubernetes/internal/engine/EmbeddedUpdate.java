package dev.slipway.kubernetes.internal.engine;

import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.update.UpdatableCluster;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.KafkaRequestException;
import dev.slipway.core.target.ClusterStatus;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.kubernetes.internal.call.changeset.ChangeSet;
import dev.slipway.kubernetes.internal.call.consent.RequestedChanges;
import dev.slipway.kubernetes.internal.call.session.ClusterRef;
import dev.slipway.kubernetes.internal.call.session.Failures;
import dev.slipway.kubernetes.internal.call.state.Entities;
import dev.slipway.kubernetes.internal.call.state.PendingUpdate;
import dev.slipway.kubernetes.internal.call.state.StateValues;
import dev.slipway.kubernetes.internal.call.write.HandChanges;
import dev.slipway.kubernetes.internal.call.write.Request;
import dev.slipway.kubernetes.internal.call.write.UpdateScope;
import dev.slipway.kubernetes.internal.call.write.WriteAdmission;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Changes topics and users of an embedded cluster. The plan changes last, so a failed update is
 * made again by the repeated call.
 */
public final class EmbeddedUpdate {

  private final UpdatableCluster cluster;
  private final ClusterPlan deployed;
  private final Request base;

  private EmbeddedUpdate(UpdatableCluster cluster, ClusterPlan deployed) {
    this.cluster = cluster;
    this.deployed = deployed;
    this.base = Request.of(deployed.name(), deployed.spec().namespaces().kafka(), "an update");
  }

  /**
   * Returns the admission of a request. The monitor of the cluster takes the place of the Lease.
   */
  private WriteAdmission admission(Request request) {
    return WriteAdmission.withoutLease(request.cluster(), request.namespace())
        .under(() -> {}, request);
  }

  /** Runs an update, and returns its changes. */
  public static ChangeSet update(
      UpdatableCluster cluster,
      ClusterRef named,
      UnaryOperator<ClusterSpec> change,
      Set<Risk.Kind> accepted) {
    return runInTurn(
        cluster,
        named,
        update -> update.run(UpdateRequest.of(update.deployed.spec(), change, accepted)));
  }

  /** Removes topics from the specification, and then deletes them in Kafka. */
  public static void deleteTopics(UpdatableCluster cluster, ClusterRef named, Set<String> topics) {
    TopicDeletion deletion = new TopicDeletion(topics);
    runInTurn(
        cluster,
        named,
        update -> {
          ChangeSet changes = update.run(deletion.of(update.deployed.spec()));
          try (ClusterAdmin admin = update.admin(deletion.limit(update.base))) {
            admin.deleteTopics(topics);
          }
          return changes;
        });
  }

  /** Returns the plan and the nodes, or throws unless the cluster runs and has these names. */
  public static ClusterStatus status(UpdatableCluster cluster, ClusterRef named) {
    ClusterStatus status =
        cluster
            .status()
            .orElseThrow(() ->
                new ApplyException(
                    FailureCode.NOT_FOUND,
                    named.prefix()
                        + "the embedded cluster is closed\n  fix: deploy the cluster again"));
    ClusterRef own = ClusterRef.of(status.plan().spec());
    if (!own.equals(named)) {
      throw new ApplyException(
          FailureCode.NOT_FOUND,
          "%sthe cluster is not in namespace %s. This target has only the embedded cluster '%s', whose namespace is %s\n  fix: pass these names"
              .formatted(named.prefix(), named.namespace(), own.name(), own.namespace()));
    }
    return status;
  }

  private static ChangeSet runInTurn(
      UpdatableCluster cluster, ClusterRef named, Function<EmbeddedUpdate, ChangeSet> work) {
    return Failures.translating(
        named,
        () -> {
          synchronized (cluster) {
            return work.apply(new EmbeddedUpdate(cluster, status(cluster, named).plan()));
          }
        });
  }

  private ClusterAdmin admin(Request request) {
    return admission(request).admin(cluster.admin(), cluster.limit());
  }

  private ChangeSet run(UpdateRequest request) {
    if (request.isUnchanged()) {
      return ChangeSet.NONE;
    }
    ClusterPlan next = EmbeddedChanges.plan(deployed, request.next(), cluster.facts());
    cluster.requirePossible(next);
    Entities own = request.changed();
    UpdateScope scope =
        new UpdateScope(
            Optional.of(own.topics()),
            Optional.of(UpdateScope.Users.of(own.users(), List.of(deployed, next), Set.of())),
            Optional.of(Set.of()));
    List<HandChanges.Kept> kept = new ArrayList<>();
    HandChanges byHand =
        ManualChanges.ofEntities(deployed, next, StateValues.NONE, request.undone(), kept::add);
    Request comparing = base.limitedTo(scope).with(byHand);
    try (ClusterAdmin admin = admin(comparing)) {
      EntityChanges inKafka =
          new EntityChanges(
              deployed,
              next,
              admission(comparing),
              RequestedChanges.ofEmbedded(deployed, next, byHand.named()),
              admin,
              StateValues.NONE,
              () -> cluster.previewUsers(next, own.users()),
              Map::of);
      ChangeSet changes =
          inKafka.describe(
              SpecJson.create(),
              EntityObjects.Checked.NONE,
              Entities.NONE,
              cluster.removedCertificates());
      Approvals.requireAccepted(request, changes, PendingUpdate.NONE);
      apply(
          inKafka,
          admission(inKafka.accepting(comparing, changes, request.accepted())).admin(admin),
          next,
          own);
      cluster.setPlan(next);
      return changes
          .withKept(kept.stream().map(HandChanges.Kept::change).distinct().toList())
          .withWarnings(
              Stream.of(
                      changes.warnings(),
                      inKafka.skipped(),
                      kept.stream().map(HandChanges.Kept::warning).distinct().toList())
                  .flatMap(Collection::stream)
                  .toList());
    }
  }

  private void apply(EntityChanges inKafka, ClusterAdmin admin, ClusterPlan next, Entities own) {
    Duration limit = cluster.limit().atPresentLoad();
    try {
      inKafka.applyTopics(admin, limit);
      if (!own.users().isEmpty()) {
        inKafka.applyUsers(admin, cluster.issueUsers(next, own.users()), limit);
      }
    } catch (KafkaRequestException e) {
      throw Failures.ofKafka(ClusterRef.of(next.spec()), e);
    }
  }
}
