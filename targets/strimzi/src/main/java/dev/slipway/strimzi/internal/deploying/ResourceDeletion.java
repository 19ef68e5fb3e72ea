package dev.slipway.strimzi.internal.deploying;

import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.kubernetes.internal.call.Call;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.call.session.RequestExecutor;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.strimzi.internal.resource.Kind;
import dev.slipway.strimzi.internal.resource.Names;
import dev.slipway.strimzi.internal.resource.Resource;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Deletes a cluster. After an interruption, a second deletion continues. */
public record ResourceDeletion(TargetContext target, ClusterPlan plan, boolean withVolumes) {
  private static final String PURPOSE = "a deletion";

  public void run() {
    ResourceClient client = ResourceClient.of(target.writer(), Names.of(plan.spec()));
    Namespaces namespaces = new Namespaces(target.writer(), plan.spec());
    ProgressTracker tracker = target.begin();
    Observed before = Observed.read(client);
    Optional<Resource> state = client.get(Kind.SECRET, client.names().state());
    DeletionRules rules = new DeletionRules(plan, withVolumes);
    boolean hasResources = rules.hasResources(before, state.isPresent());
    if (!hasResources && namespaces.findCreated().isEmpty()) {
      return;
    }
    Call.run(
        target,
        target
            .request(PURPOSE)
            .withSteps(List.of(PURPOSE))
            .including(plan)
            .accepting(rules.acceptance()),
        tracker,
        locked -> {
          new ResourceDeletion(locked.target(), plan, withVolumes).delete(tracker);
          return true;
        });
  }

  /** Deletes what exists while the Lease is held. */
  private void delete(ProgressTracker tracker) {
    ResourceClient client = ResourceClient.of(target.writer(), Names.of(plan.spec()));
    Observed observed = Observed.read(client);
    Optional<Resource> state = client.get(Kind.SECRET, client.names().state());
    if (new DeletionRules(plan, withVolumes).hasResources(observed, state.isPresent())) {
      deleteResources(client, observed, tracker);
      state.ifPresent(client::delete);
    }
    new Namespaces(target.writer(), plan.spec()).deleteIfUnused(client);
  }

  private void deleteResources(ResourceClient client, Observed observed, ProgressTracker tracker) {
    DeletionRules rules = new DeletionRules(plan, withVolumes);
    rules.requireOwnPools(observed);
    client.requireKeptVolumes(
        Stream.of(Kind.KAFKA, Kind.POOL).flatMap(kind -> observed.of(kind).stream()).toList());
    stopPods(client, observed, tracker);
    try (RequestExecutor requests = new RequestExecutor()) {
      requests.atOnce(
          Stream.of(Kind.TOPIC, Kind.USER, Kind.CONFIG_MAP)
              .flatMap(kind -> observed.of(kind).stream())
              .<Supplier<Boolean>>map(resource -> () -> remove(client, resource))
              .toList());
    }
    List<PersistentVolumeClaim> claims = rules.claims(observed);
    if (!claims.isEmpty()) {
      ResourceClient.request(
          "delete claims",
          () -> {
            claims.forEach(target.writer()::delete);
            return target
                .client()
                .resourceList(claims)
                .waitUntilCondition(
                    Objects::isNull, Math.max(1, tracker.left().toMillis()), TimeUnit.MILLISECONDS);
          });
    }
  }

  /**
   * Deletes a resource of Slipway. Topics of others stay, but without the finalizer of the operator
   * that has ended.
   */
  private boolean remove(ResourceClient client, Resource resource) {
    boolean isOwn = resource.isManagedFor(plan.name());
    if (resource.kind() == Kind.TOPIC) {
      client.removeFinalizer(
          isOwn ? client.apply(Topics.unmanaged(resource), true, false) : resource);
    }
    return isOwn && client.delete(resource);
  }

  private void stopPods(ResourceClient client, Observed observed, ProgressTracker tracker) {
    try (ClusterWatch watch = ClusterWatch.open(client, Kind.KAFKA)) {
      observed.kafka().ifPresent(kafka -> pause(client, watch, kafka, tracker));
      // Brokers need the quorum to shut down cleanly. Pods belong to their pools, not to Kafka.
      String brokers = client.names().pool(NodeRole.BROKER);
      observed.of(Kind.POOL).stream()
          .filter(pool -> pool.name().equals(brokers))
          .forEach(client::delete);
      awaitDeletion(
          client,
          watch,
          pod -> brokers.equals(pod.getMetadata().getLabels().get("strimzi.io/pool-name")),
          tracker);
      observed.of(Kind.POOL).forEach(client::delete);
      observed.kafka().ifPresent(client::delete);
      awaitDeletion(client, watch, pod -> true, tracker);
    }
  }

  /**
   * Waits until the operator has ended its reconciliation, which would otherwise go on after the
   * deletion, and restart the pods of a later cluster of this name.
   */
  private static void pause(
      ResourceClient client, ClusterWatch watch, Resource kafka, ProgressTracker tracker) {
    client.setPaused(kafka, true);
    tracker.report(
        "delete", "waiting until the Strimzi operator has paused the cluster, before deleting it");
    if (!watch.await(
        tracker.left().dividedBy(2),
        () -> watch.current(kafka).filter(now -> now.is("ReconciliationPaused")).isPresent())) {
      tracker.report(
          "delete", "the Strimzi operator hasn't paused the cluster; deleting the cluster anyway");
    }
  }

  private static void awaitDeletion(
      ResourceClient client, ClusterWatch watch, Predicate<Pod> which, ProgressTracker tracker) {
    // The list confirms the watch, which is empty before its first events.
    if (!watch.await(
        tracker.left(),
        () ->
            watch.pods().values().stream().noneMatch(which)
                && client.pods().stream().noneMatch(which))) {
      throw new NotReadyException(
          FailureCode.TIMED_OUT,
          client.names().context()
              + "the pods "
              + ShortList.of(watch.pods().keySet().stream().sorted().toList(), 10)
              + " still exist\n  fix: check why these pods don't terminate, and repeat the deletion",
          List.of());
    }
  }
}
