package dev.slipway.kubernetes.internal.engine.node;

import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.core.problem.NotReadyException.NodeFailure;
import dev.slipway.kubernetes.internal.call.Call;
import dev.slipway.kubernetes.internal.call.access.DeletedTopicSettings;
import dev.slipway.kubernetes.internal.call.access.KubernetesAccess;
import dev.slipway.kubernetes.internal.call.pods.BrokerShutdown;
import dev.slipway.kubernetes.internal.call.pods.PodHealth;
import dev.slipway.kubernetes.internal.call.session.ChangeEvent;
import dev.slipway.kubernetes.internal.call.session.ExemptNodes;
import dev.slipway.kubernetes.internal.call.session.FieldManagers;
import dev.slipway.kubernetes.internal.call.session.HeldUpgrade;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.call.state.ClusterState;
import dev.slipway.kubernetes.internal.call.write.Acceptance;
import dev.slipway.kubernetes.internal.call.write.EndedPods;
import dev.slipway.kubernetes.internal.call.write.KubernetesWriter;
import dev.slipway.kubernetes.internal.call.write.Request;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientTimeoutException;
import io.fabric8.kubernetes.client.dsl.PodResource;
import io.fabric8.kubernetes.client.dsl.RollableScalableResource;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Stops pods of one workload and keeps them from being recreated. A StatefulSet replaces a missing
 * pod at once. So the StatefulSet is deleted while a pod is stopped, and its other pods go on
 * running as orphans. When the last stopped pod is started, the StatefulSet is created again and
 * adopts them. If this process dies in between, the next deployment recreates the StatefulSet.
 *
 * @see <a href="https://kubernetes.io/docs/tasks/run-application/delete-stateful-set/">Kubernetes:
 *     delete a StatefulSet, and keep its pods</a>
 */
final class StoppedPods {
  private static final String PURPOSE = "nodes stopped and started";

  private final TargetContext target;
  private final String cluster;
  private final NodeRole role;
  private final KubernetesClient client;
  private final String namespace;
  private final String name;

  private final Set<String> away = new HashSet<>();
  private @Nullable StatefulSet withheld;
  private String deployed = "";

  StoppedPods(TargetContext target, ClusterPlan plan, WorkloadPlan workload) {
    this.target = target;
    this.cluster = plan.name();
    this.client = target.client();
    this.role = workload.role();
    this.namespace = workload.identity().namespace();
    this.name = workload.name();
  }

  /**
   * Stops a pod and waits until it is gone.
   *
   * @param grace the grace period in seconds; null for the one in the pod's specification
   * @throws ApplyException if another process is changing the cluster, or the pod's claim is being
   *     deleted
   * @throws NotReadyException if the pod does not stop in time
   */
  synchronized void stop(String pod, @Nullable Long grace) {
    runUnderLease(
        "Stop",
        "stop " + pod,
        Acceptance.deleting(object -> object instanceof Pod || object instanceof StatefulSet),
        (call, current, tracker) -> {
          if (away.contains(pod)) {
            return;
          }
          requireNode(pod, current);
          EndedPods ended = EndedPods.named(namespace, List.of(pod));
          call.writer()
              .requireKeptVolumes(List.of(grace != null && grace == 0 ? ended.forced() : ended));
          // Without this node, the cluster may be unable to record a change.
          try (KubernetesAccess access = new KubernetesAccess(call, current)) {
            new DeletedTopicSettings(access).beforeStart(role);
          }

          orphanPods(call.writer(), tracker);
          Pod there = pod(pod).get();
          if (there == null) {
            throw failure(pod, "can't be stopped", null);
          }
          Ownership.requireOwn(cluster, there);
          away.add(pod);
          if (grace == null) {
            new BrokerShutdown(call.writer(), current, tracker).delete(there);
          } else {
            call.writer().delete(there, grace);
          }
          await(pod, Objects::isNull, "does not stop", tracker);
        });
  }

  /**
   * Starts a pod and waits until it serves, or until it runs if too few pods are there to serve. A
   * pod without volumes has lost its data, so it must have joined the servers that still have
   * theirs before the next one starts.
   *
   * @throws ApplyException if another process is changing the cluster, or has deployed another
   *     specification since the pod was stopped
   * @throws NotReadyException if the pod does not start in time
   */
  synchronized void start(String pod, int id) {
    runUnderLease(
        "Start",
        "start " + pod,
        Acceptance.nothing(),
        (call, current, tracker) -> {
          try (KubernetesAccess access = new KubernetesAccess(call, current)) {
            DeletedTopicSettings settings = new DeletedTopicSettings(access);
            settings.beforeStart(role);
            start(pod, requireNode(pod, current), call.writer(), tracker);
            settings.afterStart(role, id);
          }
        });
  }

  /** Returns the workload of a node, or throws if a deployment has removed the node. */
  private WorkloadPlan requireNode(String pod, ClusterPlan current) {
    return current
        .workload(role)
        .filter(any -> PodNames.nodes(current, role).contains(pod))
        .orElseThrow(() ->
            new ApplyException(
                FailureCode.NOT_FOUND,
                "Cluster '"
                    + cluster
                    + "': a deployment has removed the node "
                    + pod
                    + "; nothing was changed\n  fix: get the present nodes from the deployment"));
  }

  private void start(
      String pod, WorkloadPlan workload, KubernetesWriter writer, ProgressTracker tracker) {
    // ZooKeeper servers without volumes lose their data with their pods.
    boolean losesData =
        role == NodeRole.ZOOKEEPER && workload.spec().storage() instanceof StorageSpec.Ephemeral;
    int all = workload.replicas();
    int minRunning = workload.minAvailable();
    ExemptNodes exempt = new ExemptNodes(writer, workload);
    boolean needed = losesData && away.contains(pod) && all - away.size() < minRunning;
    if (needed) {
      // The other servers are too few to serve without this one.
      exempt.write(Set.of(pod));
    }
    recreate(pod, writer);
    if (all - away.size() >= minRunning) {
      await(pod, there -> there != null && PodHealth.isReady(there), "is not ready", tracker);
    } else {
      await(pod, there -> there != null && runs(there), "does not run", tracker);
    }
    if (needed) {
      exempt.write(Set.of());
    }
  }

  /**
   * Runs a change while holding the cluster's Lease, as all changes of the cluster do.
   *
   * @param step the description of the change. It is stored in the Lease, for the next process if
   *     this one is killed
   */
  private void runUnderLease(String action, String step, Acceptance consent, Change change) {
    TargetContext call = target.newCall();
    Request request = call.request(PURPOSE).withSteps(List.of(step)).accepting(consent);
    HeldUpgrade.advising(
        call,
        () ->
            ChangeEvent.around(
                call,
                () -> ChangeEvent.of(action, call.cluster()),
                () -> run(call, request, change)));
  }

  private boolean run(TargetContext call, Request request, Change change) {
    ProgressTracker tracker = call.begin();
    return Call.withPlan(
        call,
        request,
        tracker,
        (locked, current) -> {
          if (set().get() != null) {
            // The StatefulSet exists, so all of its pods have been created again.
            away.clear();
            withheld = null;
          }
          change.run(locked, current, tracker);
          return true;
        });
  }

  /** A change of pods, with the plan that is stored while the Lease is held. */
  private interface Change {
    void run(TargetContext call, ClusterPlan current, ProgressTracker tracker);
  }

  private void recreate(String pod, KubernetesWriter writer) {
    boolean isAway = away.contains(pod);
    boolean last = away.size() == (isAway ? 1 : 0);
    // A StatefulSet that exists was created by a later deployment, and recreates the pod itself.
    if (set().get() == null && (isAway || (last && withheld != null))) {
      requireSameDeployment();
      StatefulSet set = Objects.requireNonNull(withheld);
      if (last) {
        restore(set, writer);
      } else {
        writer.create(TemplatePod.of(set, pod));
      }
    }
    away.remove(pod);
    if (away.isEmpty()) {
      withheld = null;
    }
  }

  /**
   * Checks that the specification is still the one with which the StatefulSet was deleted.
   * Restoring the StatefulSet would otherwise undo a later deployment.
   */
  private void requireSameDeployment() {
    if (withheld == null || !deployed.equals(deployed())) {
      throw new ApplyException(
          FailureCode.CONCURRENT_CHANGE,
          "Cluster '"
              + cluster
              + "': another specification was deployed since nodes of "
              + name
              + " were stopped, and starting them would undo that deployment; nothing was"
              + " changed\n  fix: deploy again, which creates the missing pods");
    }
  }

  /** Returns an identifier of the stored specification, to compare deployments. */
  private String deployed() {
    return target.cluster().state(client).map(ClusterState::digest).orElse("");
  }

  static boolean runs(Pod pod) {
    return !PodHealth.isStopping(pod) && PodHealth.runs(pod);
  }

  private void orphanPods(KubernetesWriter writer, ProgressTracker tracker) {
    StatefulSet set = set().get();
    if (set != null) {
      Ownership.requireOwn(cluster, set);
      withheld = set;
      deployed = deployed();
      writer.delete(set, DeletionPropagation.ORPHAN);
      set().waitUntilCondition(Objects::isNull, millis(tracker), TimeUnit.MILLISECONDS);
    }
  }

  private static void restore(StatefulSet set, KubernetesWriter writer) {
    writer.apply(
        new StatefulSetBuilder()
            .withMetadata(identity(set.getMetadata()))
            .withSpec(set.getSpec())
            .build(),
        false);
    FieldManagers.restore(writer, set);
  }

  private static ObjectMeta identity(ObjectMeta there) {
    return new ObjectMetaBuilder()
        .withNamespace(there.getNamespace())
        .withName(there.getName())
        .withLabels(there.getLabels())
        .withAnnotations(there.getAnnotations())
        .build();
  }

  private static long millis(ProgressTracker tracker) {
    return Math.max(1, tracker.left().toMillis());
  }

  private void await(
      String pod, Predicate<@Nullable Pod> condition, String otherwise, ProgressTracker tracker) {
    try {
      pod(pod).waitUntilCondition(condition, millis(tracker), TimeUnit.MILLISECONDS);
    } catch (KubernetesClientTimeoutException e) {
      throw failure(pod, otherwise + " within " + tracker.limit().toSeconds() + " s", e);
    }
  }

  private NotReadyException failure(
      String pod, String what, @Nullable KubernetesClientTimeoutException cause) {
    Pod there = pod(pod).get();
    String reason =
        there == null
            ? "its pod does not exist; deploy again to create it"
            : PodHealth.of(there).map(PodHealth::reason).orElse("the pod is ready");
    NotReadyException failure =
        new NotReadyException(
            FailureCode.NODES_NOT_READY,
            pod + " " + what,
            List.of(
                new NodeFailure(
                    pod, reason, "kubectl logs -n " + namespace + " " + pod, List.of())));
    if (cause != null) {
      failure.addSuppressed(cause);
    }
    return failure;
  }

  private PodResource pod(String pod) {
    return client.pods().inNamespace(namespace).withName(pod);
  }

  private RollableScalableResource<StatefulSet> set() {
    return client.apps().statefulSets().inNamespace(namespace).withName(name);
  }
}
