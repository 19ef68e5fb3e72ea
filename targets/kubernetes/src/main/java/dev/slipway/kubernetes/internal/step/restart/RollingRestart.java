package dev.slipway.kubernetes.internal.step.restart;

import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.plan.NodePlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.KafkaRequestException;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.kubernetes.internal.call.access.DeletedTopicSettings;
import dev.slipway.kubernetes.internal.call.access.KubernetesAccess;
import dev.slipway.kubernetes.internal.call.pods.BrokerShutdown;
import dev.slipway.kubernetes.internal.call.pods.PodWatch;
import dev.slipway.kubernetes.internal.call.session.NameList;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.call.write.KubernetesWriter;
import dev.slipway.kubernetes.internal.step.await.PodReadinessAwaiter;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Restarts the pods whose configuration or template has changed.
 *
 * <p>Pods that don't serve are restarted at once, but a broker first completes the recovery of its
 * logs, and one that Kafka still uses counts as serving. The others follow one at a time, in the
 * order and under the conditions of the {@link RestartPolicy}. A pod without a volume that has
 * served before and may recover without a restart is not restarted at once, since its data may be
 * needed.
 */
public final class RollingRestart {
  /** The time in which a failed readiness probe is repeated, or a quorum elects a new leader. */
  private static final Duration RECOVERY = Duration.ofSeconds(30);

  private final KubernetesWriter writer;
  private final PodWatch watch;
  private final PodReadinessAwaiter readiness;
  private final ProgressTracker tracker;
  private final KubernetesAccess access;
  private final PreRestartHook precautions;
  private final SequentialRestart turns;

  /** The uids of the deleted pods whose successors haven't been ready yet, by their names. */
  private final Map<String, String> replaced = new HashMap<>();

  private int total;
  private int begun;

  public RollingRestart(
      KubernetesWriter writer,
      KubernetesAccess access,
      PodWatch watch,
      PodReadinessAwaiter readiness,
      ProgressTracker tracker,
      PreRestartHook precautions) {
    this.writer = writer;
    this.watch = watch;
    this.readiness = readiness;
    this.tracker = tracker;
    this.access = access;
    this.precautions = precautions;
    this.turns =
        new SequentialRestart(
            access.plan().name(),
            tracker,
            precautions::unreachableOthers,
            precautions::whileDelayed);
  }

  /**
   * Restarts nodes of one workload, and returns when they serve again.
   *
   * @param outdated the names of the nodes to restart
   */
  public void run(WorkloadPlan workload, Collection<String> outdated) {
    List<NodePlan> nodes = nodes(workload, outdated);
    List<String> names = nodes.stream().map(NodePlan::name).toList();
    readiness.awaitLoadedLogs(names);
    readiness.awaitRecovery(outdated, RECOVERY);
    // A broker may have crashed meanwhile.
    readiness.awaitLoadedLogs(names);
    List<NodePlan> idle = idle(workload, nodes);
    total = nodes.size();
    begun = 0;
    if (!idle.isEmpty()) {
      restart(workload, idle);
    }
    awaitStarts(workload);
    List<NodePlan> serving = new ArrayList<>(nodes);
    serving.removeAll(idle);
    for (NodePlan node : List.copyOf(serving)) {
      if (!readiness.serves(node.name()) && othersHaveAllOf(workload, node)) {
        restart(workload, List.of(node));
        serving.remove(node);
      }
    }
    if (!serving.isEmpty()) {
      requireRecovered(serving.stream().filter(rules(workload)::mayBeNeeded).toList());
      try (RestartPolicy policy = RestartPolicy.of(workload, access, readiness::serves)) {
        turns.restartAll(
            serving,
            policy,
            // Applications may have created topics with one replica since the last restart.
            () -> precautions.beforeRestart(workload),
            node -> precautions.runRestart(node, () -> restart(workload, List.of(node))));
      }
    }
  }

  /** Returns the reason why the quorum or the replicas can't spare a node at the moment. */
  public Optional<String> whyNotNow(WorkloadPlan workload, NodePlan node) {
    try (RestartPolicy policy = RestartPolicy.of(workload, access, readiness::serves)) {
      return policy.whyNotNow(node);
    }
  }

  /** Replaces the volumes of some nodes, one at a time, and returns when they serve again. */
  public void replaceVolumes(
      WorkloadPlan workload, List<NodePlan> nodes, VolumeReplacement volumes) {
    total = nodes.size();
    begun = 0;
    try (RestartPolicy policy = RestartPolicy.of(workload, access, readiness::serves)) {
      turns.restartAll(
          nodes,
          policy,
          () -> precautions.beforeRestart(workload),
          node -> {
            volumes.prepare(node);
            turns.await(node, () -> volumes.whyNotNow(node).or(() -> policy.whyNotNow(node)));
            Runnable restart =
                () ->
                    restart(
                        workload,
                        List.of(node),
                        pod -> {
                          volumes.delete(node, pod);
                          turns
                              .following()
                              .ifPresent(next -> {
                                // The next trial must not take the place of this node.
                                readiness.awaitRunning(node.name());
                                volumes.anticipate(next);
                              });
                        });
            volumes.copy(node, () -> precautions.runRestart(node, restart));
          });
    }
  }

  /**
   * Deletes the outdated pods that don't serve, and returns when their successors exist. It waits
   * for no other pod, since those may need these to become ready.
   */
  public void replaceIdle(Collection<String> outdated) {
    for (WorkloadPlan workload : access.plan().workloads()) {
      List<NodePlan> nodes = nodes(workload, outdated);
      boolean othersServe =
          workload.nodes().stream()
              .allMatch(node -> outdated.contains(node.name()) || readiness.serves(node.name()));
      if (!othersServe) {
        readiness.awaitRecovery(nodes.stream().map(NodePlan::name).toList(), RECOVERY);
      }
      List<NodePlan> idle =
          idle(
              workload,
              nodes.stream()
                  .filter(node ->
                      !(othersServe && readiness.mayRecover(node.name()))
                          && !readiness.loadsLogs(node.name()))
                  .toList());
      if (!idle.isEmpty()) {
        total = idle.size();
        begun = 0;
        delete(workload, idle, this::shutDown);
      }
    }
    readiness.awaitExisting(replaced.keySet(), outdated, Set.copyOf(replaced.values()));
  }

  private static List<NodePlan> nodes(WorkloadPlan workload, Collection<String> names) {
    return workload.nodes().stream().filter(node -> names.contains(node.name())).toList();
  }

  /** Returns those nodes that neither serve nor are needed. */
  private List<NodePlan> idle(WorkloadPlan workload, List<NodePlan> nodes) {
    return rules(workload).idle(nodes, registered(workload, nodes));
  }

  /**
   * Restarts all nodes of a workload at the same time, and returns when they serve again. The
   * processes are killed, since a broker without metadata can't complete its shutdown.
   */
  public void killAndRestart(WorkloadPlan workload) {
    total = workload.replicas();
    begun = 0;
    restart(workload, workload.nodes(), pod -> writer.delete(pod, 1));
  }

  /**
   * Returns the running brokers that Kafka uses although they aren't ready, as when they are busy
   * or catch up.
   */
  private Set<Integer> registered(WorkloadPlan workload, List<NodePlan> nodes) {
    Set<Integer> running = rules(workload).mayBeRegistered(nodes, watch.pods());
    if (running.isEmpty()) {
      return Set.of();
    }
    try (ClusterAdmin admin = access.admin()) {
      running.retainAll(admin.racks().keySet());
      return running;
    } catch (KafkaRequestException brokersUnavailable) {
      // Without a response, each of them may be in use.
      return running;
    }
  }

  private RestartRules rules(WorkloadPlan workload) {
    return new RestartRules(workload, readiness::serves, readiness::mayRecover);
  }

  private boolean othersHaveAllOf(WorkloadPlan workload, NodePlan node) {
    if (!rules(workload).canServe()) {
      return false;
    }
    if (workload.role() != NodeRole.BROKER) {
      return true;
    }
    try (ClusterAdmin admin = access.admin()) {
      return admin.whyNotRestart(node.id()).isEmpty()
          && !RestartRules.hasOnlyReplica(node, admin.partitions());
    } catch (KafkaRequestException brokersUnavailable) {
      return false;
    }
  }

  /**
   * Waits until these nodes serve again. A node that doesn't serve at this point has data that the
   * others lack, or it would have been restarted before.
   *
   * @throws NotReadyException if one of them doesn't recover in time
   */
  private void requireRecovered(List<NodePlan> nodes) {
    List<String> names = nodes.stream().map(NodePlan::name).toList();
    if (!readiness.awaitRecovery(names, tracker.left())) {
      throw new NotReadyException(
          FailureCode.NODES_NOT_READY,
          "Cluster '"
              + access.plan().name()
              + "': these pods run, but are no longer ready: "
              + NameList.of(names.stream().filter(name -> !readiness.serves(name)).toList())
              + ". They were not restarted, since they have no volume and would lose their data\n  fix: start the other brokers or quorum members that these pods wait for, and repeat the call. Deleting controllers or ZooKeeper servers can lose all topics. If you accept the loss of their data, delete these pods instead",
          List.of());
    }
  }

  private void restart(WorkloadPlan workload, List<NodePlan> nodes) {
    restart(workload, nodes, this::shutDown);
  }

  private void restart(WorkloadPlan workload, List<NodePlan> nodes, Consumer<Pod> deletion) {
    delete(workload, nodes, deletion);
    awaitStarts(workload);
  }

  private void shutDown(Pod pod) {
    new BrokerShutdown(writer, access.plan(), tracker).delete(pod);
  }

  private void delete(WorkloadPlan workload, List<NodePlan> nodes, Consumer<Pod> deletion) {
    new DeletedTopicSettings(access).beforeStart(workload.role());

    Map<String, Pod> before = watch.pods();
    for (NodePlan node : nodes) {
      begun++;
      readiness.podProgress().beginRestart(node.name(), workload.role(), begun, total);
      Pod old = before.get(node.name());
      if (old != null) {
        deletion.accept(old);
      }
      replaced.put(node.name(), old == null ? "" : old.getMetadata().getUid());
    }
  }

  /** Waits until the successors of the deleted pods of a workload serve. */
  private void awaitStarts(WorkloadPlan workload) {
    for (NodePlan node : nodes(workload, replaced.keySet())) {
      readiness.awaitReplacement(node.name(), Objects.requireNonNull(replaced.remove(node.name())));
      tracker.reach(List.of(node.name(), access.plan().spec()));
      new DeletedTopicSettings(access).afterStart(workload.role(), node.id());
      readiness.podProgress().endRestart(node.name());
    }
  }
}
