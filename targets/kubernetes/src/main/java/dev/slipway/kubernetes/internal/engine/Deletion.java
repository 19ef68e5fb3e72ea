package dev.slipway.kubernetes.internal.engine;

import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.QuorumPlan;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.core.problem.ProvisioningException;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.internal.call.Call;
import dev.slipway.kubernetes.internal.call.Locked;
import dev.slipway.kubernetes.internal.call.access.PlaintextProber;
import dev.slipway.kubernetes.internal.call.changeset.ChangeDigest;
import dev.slipway.kubernetes.internal.call.changeset.ChangeSet;
import dev.slipway.kubernetes.internal.call.changeset.ChangeStep;
import dev.slipway.kubernetes.internal.call.observe.ContributedObjects;
import dev.slipway.kubernetes.internal.call.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.call.observe.NamespaceContents;
import dev.slipway.kubernetes.internal.call.pods.BrokerShutdown;
import dev.slipway.kubernetes.internal.call.pods.PodWatch;
import dev.slipway.kubernetes.internal.call.session.ApiServerError;
import dev.slipway.kubernetes.internal.call.session.ClusterClaims;
import dev.slipway.kubernetes.internal.call.session.NameList;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.call.session.RequestExecutor;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.call.state.StateCodec;
import dev.slipway.kubernetes.internal.call.write.Acceptance;
import dev.slipway.kubernetes.internal.call.write.KubernetesWriter;
import dev.slipway.kubernetes.internal.call.write.Request;
import dev.slipway.kubernetes.internal.call.write.TerminatingClaim;
import dev.slipway.kubernetes.internal.engine.DeletionPlan.Removal;
import dev.slipway.kubernetes.internal.engine.testrun.TestNamespaces;
import dev.slipway.kubernetes.internal.step.ListenerUpdater;
import dev.slipway.kubernetes.internal.step.preflight.MissingStateCheck;
import dev.slipway.kubernetes.internal.step.setting.KeptVolumes;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.KubernetesClientTimeoutException;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Deletes a cluster. The volumes of ZooKeeper and Kafka are kept or deleted together, since brokers
 * refuse the data of another ZooKeeper. Namespaces are deleted only if they were created for the
 * cluster, and contain neither kept volumes nor {@linkplain NamespaceContents objects of others}.
 */
public final class Deletion {
  private static final String PURPOSE = "the deletion";
  private static final String INTERRUPTED = "the deletion was interrupted";

  private final TargetContext target;
  private final KubernetesClient client;
  private final KubernetesWriter writer;
  private final ProgressTracker tracker;
  private final ClusterPlan plan;
  private final boolean volumes;

  public Deletion(TargetContext target, ClusterPlan plan, boolean volumes) {
    this(target, plan, volumes, target.begin());
  }

  private Deletion(
      TargetContext target, ClusterPlan plan, boolean volumes, ProgressTracker tracker) {
    this.target = target;
    this.client = target.client();
    this.writer = target.writer();
    this.tracker = tracker;
    this.plan = plan;
    this.volumes = volumes;
  }

  /** Returns the changes that the deletion would make, without making them. */
  public ChangeSet changes() {
    return execute(requests -> {
      DeletionPlan running = observe(requests);
      requireKeptVolumes(running);
      running.requirePossible(running.observed().spec(plan.name(), target.providers()));
      return approvable(running);
    });
  }

  /**
   * Returns the changes with an approval for this cluster and its specification. It doesn't depend
   * on the remaining objects, so it also continues an interrupted deletion.
   */
  private ChangeSet approvable(DeletionPlan running) {
    Stream<String> state =
        running
            .observed()
            .all(ConfigMap.class)
            .filter(running::isOwner)
            .flatMap(map -> Stream.of(map.getMetadata().getUid(), StateCodec.read(map).digest()));
    return running
        .changes()
        .withApproval(
            ChangeDigest.of(
                Stream.concat(Stream.of(PURPOSE, Boolean.toString(volumes)), state), List.of()));
  }

  /**
   * Deletes the cluster, and returns when its pods are gone.
   *
   * @param approval the approval that the deletion must have; empty if it needs none
   */
  public void run(Optional<String> approval) {
    tracker.report("delete", "deleting the cluster" + (volumes ? " with its volumes" : ""));
    ChangeSet done = execute(requests -> RetryLoop.of(tracker, () -> attempt(requests, approval)));
    tracker.report("deleted", done.isEmpty() ? "there was nothing to delete" : remainder(done));
  }

  private String remainder(ChangeSet done) {
    if (!volumes) {
      return "the cluster is deleted; any volumes are kept";
    }
    return done.steps().stream().anyMatch(step -> step.kind() == Step.Kind.KEEP_NAMESPACES)
        ? "the cluster is deleted; namespaces that contain other objects are kept"
        : "the cluster and its volumes are deleted";
  }

  private <T> T execute(Function<RequestExecutor, T> work) {
    try (RequestExecutor requests = new RequestExecutor()) {
      return work.apply(requests);
    } catch (KubernetesClientException e) {
      if (Thread.currentThread().isInterrupted()) {
        throw new NotReadyException(
            FailureCode.INTERRUPTED, describeFailure(INTERRUPTED), List.of(), e);
      }
      throw new ApplyException(
          ApiServerError.code(e),
          "Cluster '"
              + plan.name()
              + "': a request to the API server failed during the deletion: "
              + ApiServerError.message(e),
          e);
    }
  }

  private ChangeSet attempt(RequestExecutor requests, Optional<String> approval) {
    try (Call call = Call.open(target, target.request(PURPOSE))) {
      Locked locked =
          call.lockUnlessDeleted(
              tracker, () -> isBeingDeleted(PodNames.namespace(plan, NodeRole.BROKER)));
      return new Deletion(target, storedPlan(locked), volumes, tracker)
          .delete(requests, locked, approval);
    }
  }

  /**
   * Returns the plan under the Lease. A cluster with a missing or damaged state can be deleted too.
   */
  private ClusterPlan storedPlan(Locked locked) {
    try {
      return locked.plan();
    } catch (ProvisioningException e) {
      if (e.isRetryable()) {
        throw e;
      }
      return plan;
    }
  }

  /** Returns the deletion that may delete what a plan lists. */
  private Deletion admitted(DeletionPlan listed, Locked locked) {
    Request request =
        locked
            .request()
            .including(plan)
            .accepting(listed.acceptance().or(Acceptance.deleting(this::isGivenUp)));
    return new Deletion(
        locked.target(
            volumes
                ? request
                : request.with(ManualChanges.ofDeletion(target, tracker, plan, listed.observed()))),
        plan,
        volumes,
        tracker);
  }

  private ChangeSet delete(RequestExecutor requests, Locked locked, Optional<String> approval) {
    DeletionPlan running = observe(requests);
    running.requirePossible(running.observed().spec(plan.name(), target.providers()));
    requireKeptVolumes(running);
    ChangeSet changes = running.changes();
    approval
        .filter(any -> !changes.isEmpty())
        .ifPresent(given -> Approvals.requireSame(plan.name(), given, approvable(running)));
    admitted(running, locked).stopNodes(running, changes, requests, locked);
    // Pods that were being created meanwhile may have got volumes.
    DeletionPlan left = observe(requests);
    admitted(left, locked).removeObjects(left, locked);
    return changes;
  }

  private void stopNodes(
      DeletionPlan running, ChangeSet changes, RequestExecutor requests, Locked locked) {
    ListenerUpdater advertising = new ListenerUpdater(target, requests, tracker);
    if ((!volumes || plan.quorum() instanceof QuorumPlan.Existing) && running.hasQuorum()) {
      advertising.unthrottle(plan);
    }
    if (!volumes) {

      KeptVolumes.record(writer, plan, running.observed());
    }
    if (running.keepsServedRecords()) {
      advertising.keepDefaults(plan);
    }
    if (running.removesDynamicConfig()) {
      advertising.deleteDynamicConfig(plan);
    }
    Optional<ChangeStep> monitoring = running.stopMonitoring();
    if (monitoring.isPresent()) {
      begin(monitoring.get(), changes.steps(), locked);
      deleteMonitoring(running.monitoringWorkloads());
    }
    for (WorkloadPlan workload : plan.inOrderOfEnding()) {
      Optional<ChangeStep> stop = running.stop(workload);
      if (stop.isPresent()) {
        begin(stop.get(), changes.steps(), locked);
        List<Pod> pods = running.pods(workload);
        running
            .gracePeriod(workload)
            .ifPresentOrElse(
                seconds -> stop(pods, seconds, requests),
                () -> new BrokerShutdown(writer, plan, tracker).beforeDeletion(pods));
        end(workload);
      }
    }
  }

  private void removeObjects(DeletionPlan left, Locked locked) {
    List<ChangeStep> removals = left.removals().stream().map(Removal::step).toList();
    List<HasMetadata> owners = new ArrayList<>();
    for (Removal removal : left.removals()) {
      begin(removal.step(), removals, locked);
      for (HasMetadata object : removal.objects()) {
        if (left.isOwner(object)) {
          owners.add(object);
        } else {
          remove(object);
        }
      }
    }
    // The deletion finds the cluster by these objects. They are deleted last, so that it can be
    // repeated after a crash.
    owners.forEach(this::remove);
    left.keepNamespaces()
        .ifPresent(
            step -> step.changes().forEach(kept -> tracker.report("delete", kept.toString())));
  }

  /** Checks for a claim that is being deleted already, and that this deletion would delete too. */
  private boolean isGivenUp(HasMetadata object) {
    return volumes
        && object instanceof PersistentVolumeClaim claim
        && claim.isMarkedForDeletion()
        && Ownership.isOf(plan.name(), claim)
        && ClusterClaims.isOfNodes(plan.spec(), claim);
  }

  private void requireKeptVolumes(DeletionPlan running) {
    TerminatingClaim.requireNone(
        plan.name(),
        TerminatingClaim.of(
            running
                .observed()
                .all(PersistentVolumeClaim.class)
                .filter(claim -> !isGivenUp(claim))
                .toList(),
            running.observed().all(Pod.class).filter(pod -> !pod.isMarkedForDeletion()).toList()));
  }

  private DeletionPlan observe(RequestExecutor requests) {
    List<String> namespaces = PodNames.namespaces(plan);
    List<HasMetadata> others = new ArrayList<>(PlaintextProber.left(client, plan));
    others.addAll(
        ContributedObjects.read(
            target.providers(), client, plan.name(), namespaces, List.of(plan.spec())));
    List<Namespace> made =
        namespaces.stream().flatMap(namespace -> findCreatedNamespace(namespace).stream()).toList();
    ExistingObjects observed =
        ExistingObjects.read(client, requests, target.version(), plan.name(), namespaces);
    MissingStateCheck.requireOneCluster(plan, observed);
    return new DeletionPlan(plan, observed, others, made, foreign(made, others), volumes);
  }

  private Map<String, List<String>> foreign(List<Namespace> made, List<HasMetadata> own) {
    // The namespace of a test belongs to its run, with everything that the test has created there.
    if (TestNamespaces.isOfTest(plan.spec())) {
      return Map.of();
    }
    NamespaceContents contents = new NamespaceContents(client, DeletionPlan.belongsTo(plan, own));
    return made.stream()
        .map(namespace -> namespace.getMetadata().getName())
        .distinct()
        .collect(Collectors.toMap(name -> name, contents::ofOthers));
  }

  private Optional<Namespace> findCreatedNamespace(String name) {
    return plan.spec().namespaces().existing()
        ? Optional.empty()
        : Optional.ofNullable(client.namespaces().withName(name).get())
            .filter(namespace -> Ownership.isOf(plan.name(), namespace));
  }

  private void begin(ChangeStep step, List<ChangeStep> steps, Locked locked) {
    List<ChangeStep> left = steps.subList(steps.indexOf(step), steps.size());
    locked.recordSteps(left.stream().map(ChangeStep::title).toList());
    tracker.beginStep(step.kind());
    tracker.report("delete", step.title());
  }

  private boolean isBeingDeleted(String namespace) {
    if (plan.spec().namespaces().existing()) {
      return false;
    }
    Namespace there = client.namespaces().withName(namespace).get();
    return there == null || there.getMetadata().getDeletionTimestamp() != null;
  }

  /** Deletes pods before their StatefulSet, since a kubelet keeps the first grace period. */
  private void stop(List<Pod> pods, long maxGraceSeconds, RequestExecutor requests) {
    List<Supplier<Object>> deletions = new ArrayList<>();
    for (Pod pod : pods) {
      long seconds = Math.min(maxGraceSeconds, pod.getSpec().getTerminationGracePeriodSeconds());
      deletions.add(() -> {
        writer.delete(pod, seconds);
        return pod;
      });
    }
    requests.atOnce(deletions);
  }

  private void end(WorkloadPlan workload) {
    String namespace = workload.identity().namespace();
    Resource<StatefulSet> set =
        client.apps().statefulSets().inNamespace(namespace).withName(workload.name());
    Predicate<@Nullable StatefulSet> isOwn =
        there -> there != null && Ownership.isOf(plan.name(), there);
    Optional.ofNullable(set.get())
        .filter(isOwn)
        .ifPresent(there -> writer.delete(there, DeletionPropagation.FOREGROUND));
    List<String> own = PodNames.nodes(plan, workload.role());
    try (PodWatch watch = PodWatch.ofPods(client, plan.name(), List.of(namespace))) {
      Set<String> requested = new HashSet<>();
      BooleanSupplier gone =
          () -> {
            List<Pod> left = named(own, watch.pods());
            deleteOrphans(left, requested);
            return left.isEmpty();
          };
      if (!watch.await(tracker.left(), gone)) {
        throw new NotReadyException(
            FailureCode.TIMED_OUT,
            describeTimeout("the pods " + NameList.of(watch.pods().keySet()) + " still exist"),
            List.of());
      }
      // The StatefulSet is deleted shortly after its pods. Until then, no other of its name can be
      // created.
      set.waitUntilCondition(
          isOwn.negate(), Math.max(1, tracker.left().toMillis()), TimeUnit.MILLISECONDS);
      tracker.report("delete", "all pods of " + workload.name() + " are gone");
    } catch (KubernetesClientTimeoutException e) {
      throw new NotReadyException(
          FailureCode.TIMED_OUT,
          describeTimeout("StatefulSet " + workload.name() + " still exists"),
          List.of(),
          e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new NotReadyException(
          FailureCode.INTERRUPTED, describeFailure(INTERRUPTED), List.of(), e);
    }
  }

  private void deleteMonitoring(List<HasMetadata> monitoring) {
    monitoring.forEach(workload -> writer.delete(workload, DeletionPropagation.BACKGROUND));
    try (PodWatch watch = PodWatch.ofPods(client, plan.name(), PodNames.namespaces(plan))) {
      if (!watch.await(
          tracker.left(),
          () -> watch.pods().values().stream().noneMatch(Ownership::isOfMonitoring))) {
        throw new NotReadyException(
            FailureCode.TIMED_OUT,
            describeTimeout("the pods " + NameList.of(watch.pods().keySet()) + " still exist"),
            List.of());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new NotReadyException(
          FailureCode.INTERRUPTED, describeFailure(INTERRUPTED), List.of(), e);
    }
  }

  private String describeTimeout(String what) {
    return describeFailure(what + " after " + tracker.limit().toSeconds() + " s");
  }

  private String describeFailure(String why) {
    return "Cluster '" + plan.name() + "': " + why + "\n  fix: delete again to continue";
  }

  private static List<Pod> named(List<String> names, Map<String, Pod> pods) {
    return names.stream().flatMap(name -> Stream.ofNullable(pods.get(name))).toList();
  }

  /**
   * Deletes pods that no StatefulSet owns, since they aren't deleted with it. Each is deleted only
   * once.
   */
  private void deleteOrphans(List<Pod> pods, Set<String> requested) {
    pods.stream()
        .filter(pod -> pod.getMetadata().getOwnerReferences().isEmpty())
        .filter(pod -> requested.add(pod.getMetadata().getUid()))
        .forEach(writer::delete);
  }

  /**
   * Deletes an object. Pods get no grace period, since only pods of probes are left at this point.
   */
  private void remove(HasMetadata object) {
    if (object instanceof Pod) {
      writer.delete(object, 0);
    } else {
      writer.delete(object);
    }
  }
}
