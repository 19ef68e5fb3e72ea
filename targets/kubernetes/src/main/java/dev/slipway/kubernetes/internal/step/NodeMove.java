package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.replica.PartitionReplicas;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.plan.NodePlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.KafkaRequestException;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.kubernetes.internal.call.pods.BrokerShutdown;
import dev.slipway.kubernetes.internal.call.pods.PodHealth;
import dev.slipway.kubernetes.internal.call.pods.StoppedContainer;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.call.write.KubernetesWriter;
import dev.slipway.kubernetes.internal.render.image.Workload;
import dev.slipway.kubernetes.internal.step.apply.ClaimTemplates;
import dev.slipway.kubernetes.internal.step.apply.VolumeMove;
import dev.slipway.kubernetes.internal.step.preflight.VolumeMoveCheck;
import dev.slipway.kubernetes.internal.step.replica.BrokerVolumes;
import dev.slipway.kubernetes.internal.step.replica.MoveSafety;
import dev.slipway.kubernetes.internal.step.replica.TemporaryReplicas;
import dev.slipway.kubernetes.internal.step.replica.Transfer;
import dev.slipway.kubernetes.internal.step.restart.VolumeReplacement;
import dev.slipway.kubernetes.spi.WorkloadContribution;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.KubernetesClientTimeoutException;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Moves one node after the other to a new volume. A broker is stopped before its claim is deleted,
 * so that the last check sees every record that it has accepted.
 *
 * <p>The StatefulSet creates the new claim. Meanwhile its template names the Kubernetes node of the
 * trial, so that the volume is where the trial has succeeded.
 */
final class NodeMove implements VolumeReplacement {

  /** The time in which the other brokers learn of the end of one. */
  private static final Duration HANDOVER = Duration.ofSeconds(15);

  private static final Duration INTERVAL = Duration.ofMillis(250);

  /** The annotation of a former claim with the Kubernetes node on which its trial has succeeded. */
  private static final String DESTINATION = "slipway.dev/moves-to";

  private final Rollout rollout;
  private final VolumeMove move;

  private final MovePlacement placement;

  /** The Kubernetes nodes on which the trials have succeeded. */
  private final Map<NodePlan, String> destinations = new HashMap<>();

  /** The trial that has begun while the node before starts. */
  private Optional<VolumeTrial> early = Optional.empty();

  NodeMove(Rollout rollout, VolumeMove move) {
    this.rollout = rollout;
    this.move = move;
    this.placement = new MovePlacement(rollout, move);
  }

  /** Reads the partitions that the decisions about a broker need. */
  static MoveSafety safety(ClusterAdmin admin, boolean withSizes) {
    return new MoveSafety(admin.partitionsInSync(withSizes));
  }

  /** Checks whether a claim hasn't been replaced. */
  static boolean exists(PersistentVolumeClaim claim, KubernetesClient client) {
    return isSame(claim, client.resource(claim).get());
  }

  static boolean isSame(HasMetadata object, @Nullable HasMetadata now) {
    return now != null && now.getMetadata().getUid().equals(object.getMetadata().getUid());
  }

  private DeployContext context() {
    return rollout.context();
  }

  private boolean isOfBrokers() {
    return move.workload().role() == NodeRole.BROKER;
  }

  private PersistentVolumeClaim claim(NodePlan node) {
    return Objects.requireNonNull(move.claims().get(node));
  }

  @Override
  public void prepare(NodePlan node) {
    if (claim(node).isMarkedForDeletion()) {
      return;
    }
    rollout.pods().readiness().awaitReadyOrOutdated(PodNames.nodes(rollout.plan()), List.of());
    tryVolume(node);
    if (isOfBrokers()) {
      rollout.withAllBrokers(admin -> requireSpace(node, admin, safety(admin, true)));
    }
  }

  @Override
  public void anticipate(NodePlan next) {
    Pod pod = rollout.pods().watch().pods().get(next.name());
    // Another Kubernetes node may be full or gone when the node's turn comes.
    if (pod != null && PodHealth.isReady(pod) && !claim(next).isMarkedForDeletion() && stays(pod)) {
      early = Optional.of(new VolumeTrial(rollout, move, pod));
      try {
        early.get().begin();
      } catch (KubernetesClientException refused) {
        // The trial repeats the request at its turn, and reports the failure then.
      }
    }
  }

  private boolean stays(Pod pod) {
    return TrialPlacement.of(rollout.plan(), move, pod).admitsPresentNode();
  }

  private void tryVolume(NodePlan node) {
    // Kafka knows the size of a broker's data. That of other nodes matters only if they shrink.
    if (!isOfBrokers() && move.shrinks(claim(node))) {
      require(node, VolumeMoveCheck.whyTooSmall(move, node, usedBytes(node)));
    }
    Pod pod = Objects.requireNonNull(rollout.pods().watch().pods().get(node.name()));
    Optional<VolumeTrial> begun = early.filter(trial -> trial.isFor(pod));
    if (early.isPresent() && begun.isEmpty()) {
      new TrialCleanup(rollout).delete();
    }
    early = Optional.empty();
    destinations.put(node, begun.orElseGet(() -> new VolumeTrial(rollout, move, pod)).run());
    context().tracker().reach(List.of(node.name(), move.goal()));
  }

  /** Measures the volume of a member of the quorum, or of another one if it has crashed. */
  private long usedBytes(NodePlan node) {
    Map<String, Pod> pods = rollout.pods().watch().pods();
    Pod running =
        Stream.concat(Stream.of(node), move.workload().nodes().stream())
            .flatMap(one -> Stream.ofNullable(pods.get(one.name())))
            .filter(PodHealth::isReady)
            .findFirst()
            .orElseThrow(() -> stopped(node, "no node with its data is ready"));
    String folder =
        new Workload(rollout.plan(), move.workload(), WorkloadContribution.none()).mount();
    try {
      return rollout.access().nodes().usedBytes(running, folder, context().tracker().left());
    } catch (IOException e) {
      throw stopped(
          node,
          "the size of its data can't be read in "
              + Ownership.named(running)
              + ": "
              + e.getMessage());
    }
  }

  private void requireSpace(NodePlan broker, ClusterAdmin admin, MoveSafety safety) {
    require(broker, VolumeMoveCheck.whyTooSmall(move, broker, safety.bytes(broker.id())));
    List<PartitionReplicas> single = temporary(admin).single(List.of(broker.id()));
    Transfer transfer =
        BrokerVolumes.read(context().client(), rollout.plan())
            .transfer(admin, single, TemporaryReplicas.doubled(single, admin.racks()));
    transfer.unchecked().ifPresent(text -> context().tracker().warn("volumes", text));
    require(broker, VolumeMoveCheck.whyNoSpace(transfer, safety.onlyOn(broker.id())));
  }

  private void require(NodePlan node, Optional<String> finding) {
    VolumeMoveCheck.requireNone(rollout.plan().name(), node.name(), finding);
  }

  /**
   * Replaces the volume of a node whose server crashes, unless the other nodes lack some of its
   * data.
   */
  void replaceCrashed(NodePlan node, Pod pod) {
    Optional<String> obstacle =
        rollout.pods().restart().whyNotNow(move.workload(), node).or(() -> whyNotWithout(node));
    if (obstacle.isPresent()) {
      context()
          .tracker()
          .warn(
              "volumes",
              node.name() + " has crashed, and can't move to its new volume: " + obstacle.get());
      return;
    }
    tryVolume(node);
    if (isOfBrokers()) {
      context()
          .withBrokers(
              rollout.plan(),
              "the move of " + node.name() + " can't be prepared",
              admin -> {
                MoveSafety safety = safety(admin, true);
                requireSpace(node, admin, safety);
                rollout.throttle().set(admin, safety.topics(node.id()));
              });
    }
    delete(node, pod);
  }

  /** {@inheritDoc} Single replicas get a second one first, since clients may create more. */
  @Override
  public Optional<String> whyNotNow(NodePlan node) {
    return whyNotReady(PodNames.nodes(rollout.plan()))
        .or(() -> whyNotInKafka(node, admin -> temporary(admin).add(List.of(node.id()))));
  }

  private Optional<String> whyNotReady(List<String> nodes) {
    return nodes.stream()
        .filter(name -> !rollout.pods().watch().isReady(name))
        .findFirst()
        .map(name -> name + " is not ready");
  }

  private Optional<String> whyNotInKafka(NodePlan node, Consumer<ClusterAdmin> before) {
    if (!isOfBrokers()) {
      return Optional.empty();
    }
    try (ClusterAdmin admin = rollout.access().admin()) {
      before.accept(admin);
      return safety(admin, false).whyNotNow(node.id());
    } catch (KafkaRequestException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  private TemporaryReplicas temporary(ClusterAdmin admin) {
    return new TemporaryReplicas(admin, rollout.throttle(), context().tracker());
  }

  @Override
  public void copy(NodePlan node, Runnable restart) {
    if (isOfBrokers() && rollout.throttle().perSecond().isPresent()) {
      rollout.withAllBrokers(
          admin -> rollout.throttle().set(admin, safety(admin, false).topics(node.id())));
    }
    try {
      restart.run();
    } catch (NotReadyException e) {
      if (!exists(claim(node), context().client())) {
        context()
            .tracker()
            .warn(
                "volumes",
                node.name()
                    + " has given up its former volume, and the other nodes have its data. If its new claim isn't bound, correct the StorageClass, or deploy the former specification");
      }
      throw e;
    }
    rollout.noteRestart();
    if (exists(claim(node), context().client())) {
      throw stopped(node, "its pod has ended before its turn");
    }
    if (isOfBrokers()) {
      rollout.setTopics(Optional.empty());
      rollout.withAllBrokers(admin -> {
        temporary(admin).remove();
        rollout.throttle().lift(admin);
      });
    }
    context()
        .tracker()
        .report("volumes", node.name() + " has moved to " + VolumeMove.storage(move.template()));
  }

  @Override
  public void delete(NodePlan node, Pod pod) {
    KubernetesWriter writer = context().writer();
    BrokerShutdown shutdown = new BrokerShutdown(writer, rollout.plan(), context().tracker());
    // This comes first, since only a StatefulSet replaces a stopped pod after a kill of this call.
    selectDestination(node, pod);
    // The pod of a deleted claim can't start with its volume again.
    boolean isStopped =
        isOfBrokers()
            && !claim(node).isMarkedForDeletion()
            && shutdown.stop(pod, "accepts records until its claim is deleted");
    Optional<String> running = isStopped ? whyNotLeft(node, pod) : Optional.empty();
    Optional<String> obstacle = whyNotWithout(node).or(() -> running);
    if (!isSame(pod, context().client().resource(pod).get())) {
      replaceTemplate(move.template());
      throw stopped(node, "its pod was replaced meanwhile");
    }
    if (obstacle.isPresent()) {
      replaceTemplate(move.template());
      if (isStopped) {
        writer.delete(pod);
      }
      throw stopped(node, obstacle.get());
    }
    rollout
        .annotations()
        .write(StateField.GIVEN_UP_CLAIM, Set.of(claim(node).getMetadata().getUid()));
    if (!stays(pod) && destinations.containsKey(node)) {
      writer.mergeUnrendered(
          claim(node),
          Map.of("metadata", Map.of("annotations", Map.of(DESTINATION, destinations.get(node)))));
    }
    writer.delete(claim(node));
    replacePod(node, pod);
  }

  /** Checks whether a killed call has stopped a broker for its move to another Kubernetes node. */
  static boolean isInterrupted(PersistentVolumeClaim claim, Pod pod) {
    return claim.isMarkedForDeletion()
        && claim.getMetadata().getAnnotations().containsKey(DESTINATION)
        && StoppedContainer.isIn(pod);
  }

  /** Gives such a broker its new volume on the Kubernetes node of its trial. */
  void resume(NodePlan broker, Pod pod) {
    selectDestination(broker, pod);
    replacePod(broker, pod);
  }

  /** Names the Kubernetes node of a new volume. A node whose claim is deleted has no new trial. */
  private void selectDestination(NodePlan node, Pod pod) {
    replaceTemplate(
        Optional.ofNullable(destinations.get(node))
            .or(() -> Optional.ofNullable(pod.getSpec().getNodeName()).filter(any -> stays(pod)))
            .or(() ->
                Optional.ofNullable(claim(node).getMetadata().getAnnotations().get(DESTINATION)))
            .map(name -> ClaimTemplates.forNode(move.template(), name))
            .orElse(move.template()));
  }

  /** Replaces the pod of a deleted claim, and returns when the new claim exists. */
  private void replacePod(NodePlan node, Pod pod) {
    placement.usePlanned();
    context().writer().delete(pod);
    try {
      rollout
          .pods()
          .readiness()
          .awaitExisting(List.of(node.name()), List.of(), Set.of(pod.getMetadata().getUid()));
      awaitNewClaim(node);
    } catch (NotReadyException e) {
      placement.update();
      throw e;
    }
    replaceTemplate(move.template());
    placement.update();
  }

  /**
   * Waits until Kafka no longer lists a stopped broker, and returns the reason if it still does. A
   * kubelet reports the end of the container some seconds later.
   */
  private Optional<String> whyNotLeft(NodePlan broker, Pod pod) {
    return Deadline.exact(StoppedContainer.limit(pod))
        .poll(
            INTERVAL,
            () -> {
              try (ClusterAdmin admin = rollout.access().admin()) {
                return Optional.of("its broker doesn't stop")
                    .filter(reason -> admin.racks().containsKey(broker.id()));
              } catch (KafkaRequestException e) {
                return Optional.of(String.valueOf(e.getMessage()));
              }
            },
            reason -> reason.isEmpty() || whyNotReady(others(broker)).isPresent());
  }

  private List<String> others(NodePlan node) {
    return PodNames.nodes(rollout.plan()).stream()
        .filter(name -> !name.equals(node.name()))
        .toList();
  }

  /** Returns the reason why the other nodes can't take the place of one. */
  private Optional<String> whyNotWithout(NodePlan node) {
    List<String> others = others(node);
    return Deadline.exact(HANDOVER)
        .poll(
            INTERVAL,
            () -> whyNotReady(others).or(() -> whyNotInKafka(node, admin -> {})),
            reason -> reason.isEmpty() || whyNotReady(others).isPresent());
  }

  private void replaceTemplate(PersistentVolumeClaim template) {
    new ClaimTemplates(context().writer(), context().applier(), context().tracker())
        .replace(existingSet(rollout, move), List.of(template));
  }

  /** Reads the StatefulSet of a move. */
  static StatefulSet existingSet(Rollout rollout, VolumeMove move) {
    StatefulSet there = rollout.context().client().resource(move.set()).get();
    if (there == null) {
      throw new ApplyException(
          FailureCode.CONCURRENT_CHANGE,
          "Cluster '"
              + rollout.plan().name()
              + "': "
              + Ownership.named(move.set())
              + " was deleted during the move to other volumes\n  fix: deploy again to continue");
    }
    return there;
  }

  private void awaitNewClaim(NodePlan node) {
    PersistentVolumeClaim old = claim(node);
    try {
      context()
          .client()
          .resource(old)
          .waitUntilCondition(
              now -> now != null && !isSame(old, now),
              context().tracker().deadline().leftMillis(),
              TimeUnit.MILLISECONDS);
    } catch (KubernetesClientTimeoutException e) {
      throw new NotReadyException(
          FailureCode.TIMED_OUT,
          "Cluster '"
              + rollout.plan().name()
              + "': "
              + Ownership.named(old)
              + " is deleted, but not replaced yet\n  fix: end other pods that use this claim. If it is gone, delete the pending pod "
              + node.name()
              + ". Then deploy again to continue",
          List.of(),
          e);
    }
  }

  private NotReadyException stopped(NodePlan node, String reason) {
    return new NotReadyException(
        FailureCode.NODES_NOT_READY,
        VolumeMoveCheck.stoppedBefore(rollout.plan().name(), node.name())
            + reason
            + "\n  fix: remove this cause, and deploy again to continue",
        List.of());
  }
}
