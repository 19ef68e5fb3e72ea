package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.plan.QuorumMembers;
import dev.slipway.core.internal.quorum.Migrations;
import dev.slipway.core.model.MigrationSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.QuorumPlan;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.core.problem.KafkaRequestException;
import dev.slipway.core.problem.MissingProviderException;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Step.Kind;
import dev.slipway.kubernetes.internal.call.access.KubernetesAccess;
import dev.slipway.kubernetes.internal.call.changeset.ChangeItem;
import dev.slipway.kubernetes.internal.call.changeset.ChangeStep;
import dev.slipway.kubernetes.internal.call.changeset.NotCompared;
import dev.slipway.kubernetes.internal.call.pods.PodHealth;
import dev.slipway.kubernetes.internal.call.session.ExemptNodes;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.call.session.StateStore;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.call.write.Effect;
import dev.slipway.kubernetes.internal.change.detail.Cause;
import dev.slipway.kubernetes.internal.change.detail.ChangeReason;
import dev.slipway.kubernetes.internal.change.detail.ChangeSubject;
import dev.slipway.kubernetes.internal.render.image.DataValidation;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import dev.slipway.kubernetes.internal.step.difference.FirstStarts;
import dev.slipway.kubernetes.internal.step.difference.OutdatedPods;
import dev.slipway.kubernetes.internal.step.planning.ZooKeeperResizer;
import dev.slipway.kubernetes.internal.step.preflight.RetainedVolumeCheck;
import dev.slipway.kubernetes.internal.step.preflight.TerminatingClaimCheck;
import dev.slipway.kubernetes.internal.step.preflight.UpgradePreflight;
import dev.slipway.kubernetes.internal.step.setting.PlannedSettings;
import dev.slipway.kubernetes.internal.step.setting.RunningVersions;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Restarts {@linkplain OutdatedPods outdated pods} one at a time, ZooKeeper servers and controllers
 * before brokers. ZooKeeper servers that are to be removed end when the others have restarted. A
 * node that {@linkplain MovesInsteadOfRestarts also moves to another volume} does so at its turn.
 */
final class RestartPods implements DeploymentStep {

  @Override
  public Kind kind() {
    return Kind.RESTART;
  }

  @Override
  public List<ChangeStep> changes(Difference difference) {
    return changes(difference, difference.restarts(), MovesInsteadOfRestarts.of(difference, true));
  }

  private static List<ChangeStep> changes(
      Difference difference,
      Map<String, ? extends List<? extends Cause>> causes,
      Set<String> moving) {
    ClusterPlan plan = difference.rendered().plan();
    List<ChangeStep> steps = new ArrayList<>();
    for (WorkloadPlan workload : plan.workloads()) {
      NodeRole role = workload.role();
      List<ChangeItem> restarts = new ArrayList<>();
      for (String pod : PodNames.nodes(plan, role)) {
        List<? extends Cause> own = causes.get(pod);
        if (own != null && !moving.contains(pod)) {
          List<Cause> all = new ArrayList<>(own);
          if (difference.rendered().isAloneWithoutVolume(role)) {
            all.add(ChangeReason.DATA_LOST.of());
          }
          restarts.add(new ChangeItem(Action.RESTART, ChangeSubject.node(plan, role, pod), all));
        }
      }
      steps.addAll(DeploymentSteps.step(Kind.RESTART, subject(role, plan), restarts));
      difference
          .volumeMoves()
          .of(workload)
          .ifPresent(
              move -> steps.addAll(MoveVolumes.steps(difference, move, moving::contains, causes)));
    }
    return steps;
  }

  private static String subject(NodeRole role, ClusterPlan plan) {
    return switch (role) {
      case ZOOKEEPER -> "servers, followers before the leader";
      case CONTROLLER -> "controllers, followers before the leader";
      case BROKER ->
          plan.workload(NodeRole.CONTROLLER).isPresent()
              ? "brokers"
              : "brokers, the controller last";
    };
  }

  @Override
  public Work inspect(ClusterInspection cluster) {
    Map<String, List<Delta>> reported = BrokerSettings.causingRestarts(cluster);
    Difference difference = cluster.difference().restarting(reported.keySet());
    // Only the comparison with Kafka shows the brokers that restart for a changed setting.
    TerminatingClaimCheck.check(difference, cluster.context().planner());
    Set<String> moving = MovesInsteadOfRestarts.of(cluster.difference(), cluster.stage().isLast());
    List<ChangeStep> restarts =
        difference.restarts().isEmpty()
            ? List.of()
            : changes(
                difference, RestartCauses.of(cluster).of(difference.restarts(), reported), moving);
    RestartLosses losses =
        new RestartLosses(difference, restarts, cluster.stage().remaining(!restarts.isEmpty()));
    return MoveVolumes.withAmount(cluster, restarts, moving::contains)
        .withRisks(losses.risks())
        .withRisks(InterruptedTopics.of(cluster, losses))
        .and(Work.of(Kind.OBJECTS, "of nodes", unrecorded(cluster)));
  }

  /** Returns the change of the files from which nodes know that an empty volume is an error. */
  private static List<ChangeItem> unrecorded(ClusterInspection cluster) {
    Difference difference = cluster.difference();
    boolean isMissing =
        !ServedBrokers.areRecorded(difference)
            || !DataValidation.of(cluster.plan()).stream()
                .allMatch(nodes -> FirstStarts.areOver(nodes, difference.observed()));
    // New nodes are recorded as a part of their start.
    return isMissing && difference.objects().isEmpty()
        ? List.of(
            ChangeItem.of(
                Action.PATCH, ChangeSubject.Part.NODES, ChangeReason.UNRECORDED_DATA.of()))
        : List.of();
  }

  /** Refuses restarts that lose volumes, and an image that can't read the metadata. */
  @Override
  public void require(ClusterInspection cluster) {
    Difference difference = cluster.difference();
    TerminatingClaimCheck.check(difference, cluster.context().planner());
    RetainedVolumeCheck.checkRestart(difference);
    beforeOtherImage(cluster)
        .filter(running -> Difference.serves(running, difference::isReady))
        .ifPresent(
            running -> cluster.context().requests().run(() -> requireReadable(running, cluster)));
  }

  /** Refuses an upgrade to a version that can't work with the stored settings. */
  @Override
  public List<Refusal> refusals(ClusterInspection cluster) {
    DeployContext context = cluster.context();
    Optional<ClusterPlan> running = beforeOtherImage(cluster);
    if (running.isEmpty()) {
      return List.of();
    }
    if (cluster.isKafkaUnreachable()) {
      cluster.skip(NotCompared.Kind.STORED_SETTINGS, NotCompared.Obstacle.NO_RESPONSE);
      return List.of();
    }
    return Refusal.of(
        new ChangeSubject.Named("upgrade", "Upgrade of Kafka"),
        () ->
            context
                .requests()
                .run(() ->
                    UpgradePreflight.run(
                        context.target(), context.tracker(), cluster.difference(), running.get())));
  }

  /** Returns the plan of the running brokers if they get another image. A takeover has checked. */
  private static Optional<ClusterPlan> beforeOtherImage(ClusterInspection cluster) {
    return cluster.context().target().options().transition().takesOver()
            || !cluster.difference().changesImage()
        ? Optional.empty()
        : Optional.of(cluster.deployed().orElse(cluster.plan()));
  }

  private static void requireReadable(ClusterPlan running, ClusterInspection cluster) {
    DeployContext context = cluster.context();
    try (KubernetesAccess access = new KubernetesAccess(context.target(), running);
        ClusterAdmin admin = access.admin()) {
      RunningVersions.requireReadable(running, cluster.plan(), admin);
    } catch (KafkaRequestException | MissingProviderException e) {
      // The image may be the repair. A wrong one stops only the first node.
      context
          .tracker()
          .report(
              "plan",
              "the new image is not checked, since the version of the running brokers can't be read: "
                  + e.getMessage());
    }
  }

  @Override
  public boolean admits(Effect effect, Consent consent) {
    return effect instanceof Effect.Deletion deletion
        && deletion.object() instanceof Pod pod
        && consent
            .approved()
            .map(changes -> RestartLosses.areListed(pod, consent.difference(), changes))
            .orElse(true);
  }

  @Override
  public void run(Rollout rollout) {
    PodOperations pods = rollout.pods();
    Set<String> planned =
        MovesInsteadOfRestarts.of(rollout.difference(), rollout.desired().isLast());
    for (WorkloadPlan workload : rollout.plan().workloads()) {
      List<String> outdated = pods.outdated(workload.role());
      Set<String> moving =
          outdated.stream()
              .filter(name -> planned.contains(name) && pods.readiness().serves(name))
              .collect(Collectors.toSet());
      if (workload.role() == NodeRole.ZOOKEEPER) {
        restartServers(
            workload, outdated.stream().filter(name -> !moving.contains(name)).toList(), rollout);
      } else if (workload.role() == NodeRole.CONTROLLER && losesMetadata(rollout)) {
        restartWithBrokers(workload, outdated, rollout);
      } else if (workload.role() == NodeRole.BROKER && haveLostControllers(rollout)) {
        pods.restart().killAndRestart(workload);
        rollout.context().target().state().write(StateField.WITHOUT_CONTROLLERS, false);
      } else {
        boolean later = rollout.restartsBrokersLater();
        if (workload.role() == NodeRole.BROKER && !outdated.isEmpty()) {
          // A broker that doesn't start with the new template stops the restart of the others.
          pods.readiness().awaitReadyOrOutdated(PodNames.nodes(rollout.plan()), outdated);
          outdated = withOtherSettings(pods.outdated(NodeRole.BROKER), rollout);
        }
        pods.restart()
            .run(
                workload,
                outdated.stream()
                    .filter(name -> !moving.contains(name))
                    .filter(name -> !later || !pods.readiness().serves(name))
                    .toList());
      }
      if (DataValidation.of(rollout.plan()).contains(workload)) {
        new ExemptNodes(rollout.context().writer(), workload).write(Set.of());
      }
      if (!moving.isEmpty()) {
        move(workload, moving, rollout);
      }
    }

    recordData(rollout);
    pods.readiness()
        .awaitGone(
            ControllerRemoval.of(rollout.difference()).pods().stream()
                .filter(pod -> !rollout.decommission().isDead(pod))
                .toList());
  }

  /** Waits for all nodes, and records that an empty volume of a broker is a loss from now on. */
  private static void recordData(Rollout rollout) {
    rollout.pods().readiness().awaitAllReady();
    BrokersWithData.write(
        rollout.context().writer(),
        rollout.plan(),
        PodNames.nodes(rollout.plan(), NodeRole.BROKER));
  }

  /** Moves nodes to other volumes, after the work that also precedes {@link MoveVolumes}. */
  private static void move(WorkloadPlan workload, Set<String> nodes, Rollout rollout) {
    recordData(rollout);
    new EndDrain().run(rollout);
    rollout.context().tracker().beginStep(Kind.MOVE_VOLUMES);
    new TrialCleanup(rollout).delete();
    MoveVolumes.run(
        rollout, rollout.difference().volumeMoves().of(workload).orElseThrow(), nodes::contains);
    rollout.context().tracker().beginStep(Kind.RESTART);
  }

  /** Waits for the pods that have to be ready before the first restart. */
  static void awaitOthers(Rollout rollout) {
    rollout
        .pods()
        .readiness()
        .awaitReadyOrOutdated(PodNames.nodes(rollout.plan()), notAwaited(rollout));
  }

  /** Replaces the outdated pods that don't serve, unless the change has an order of its own. */
  static void replaceIdle(Rollout rollout) {
    if (!hasOwnOrder(rollout)) {
      rollout.pods().restart().replaceIdle(rollout.pods().outdated());
    }
  }

  private static boolean hasOwnOrder(Rollout rollout) {
    return rollout.context().target().options().transition().takesOver()
        || losesMetadata(rollout)
        || haveLostControllers(rollout);
  }

  /**
   * Returns the pods that needn't be ready before the first restart. Brokers may be waiting for the
   * repair of their quorum.
   */
  private static List<String> notAwaited(Rollout rollout) {
    ClusterPlan plan = rollout.plan();
    List<String> pods = new ArrayList<>(rollout.pods().outdated());
    List<String> brokers = PodNames.nodes(plan, NodeRole.BROKER);
    if (!brokers.containsAll(pods)
        && rollout.desired().isLast()
        && plan.spec().migration().isEmpty()
        && !hasOwnOrder(rollout)
        && !(plan.quorum() instanceof QuorumPlan.Kraft kraft && QuorumMembers.areChanging(kraft))) {
      // New brokers have the new template, and show whether it works.
      brokers.stream().filter(rollout.difference().pods()::containsKey).forEach(pods::add);
    }
    return pods;
  }

  /**
   * Adds the brokers that report other settings, since the restart of the rest may have to wait for
   * theirs.
   */
  private static List<String> withOtherSettings(List<String> outdated, Rollout rollout) {
    List<String> all = new ArrayList<>(outdated);
    Predicate<String> isCompared =
        broker ->
            !outdated.contains(broker)
                && Optional.ofNullable(rollout.pods().watch().pods().get(broker))
                    .filter(pod -> PodHealth.restarts(pod) > 0)
                    .isPresent();
    if (!rollout.difference().isOnlyRestart()
        && outdated.stream().allMatch(rollout.pods().readiness()::serves)
        && PodNames.nodes(rollout.plan(), NodeRole.BROKER).stream().anyMatch(isCompared)) {
      rollout
          .context()
          .withBrokers(
              rollout.plan(),
              "the settings of the running brokers can't be read",
              admin ->
                  all.addAll(
                      new PlannedSettings(rollout.difference().rendered())
                          .outdated(admin, isCompared)
                          .keySet()));
    }
    return all;
  }

  private static void restartServers(WorkloadPlan servers, List<String> outdated, Rollout rollout) {
    DeployContext context = rollout.context();
    PodOperations pods = rollout.pods();
    if (losesMetadata(rollout)) {
      if (outdated.stream().anyMatch(pods.readiness()::serves)) {
        // The server may start without data; diff reports this loss.
        new ExemptNodes(context.writer(), servers).write(Set.copyOf(outdated));
      }
      restartWithBrokers(servers, outdated, rollout);
    } else {
      pods.restart().run(servers, outdated);
    }
    ZooKeeperServerRemoval leaving = ZooKeeperServerRemoval.of(rollout.difference());
    context.applier().apply(leaving.set().stream().toList());
    pods.readiness().awaitGone(leaving.pods());
    ZooKeeperResizer.end(rollout.plan().spec(), context.target().state());
  }

  private static boolean haveLostControllers(Rollout rollout) {
    return Migrations.phaseOf(rollout.plan().spec())
            .equals(Optional.of(MigrationSpec.Phase.CONTROLLER_REMOVAL))
        && rollout.context().target().state().read(StateField.WITHOUT_CONTROLLERS);
  }

  private static boolean losesMetadata(Rollout rollout) {
    return OutdatedPods.losesMetadata(
        rollout.difference().rendered(),
        rollout.pods().watch().pods(),
        rollout.difference().observed(),
        rollout.difference().request());
  }

  /**
   * Restarts the only node with the metadata, then all brokers together: they can't use the new
   * one.
   */
  private static void restartWithBrokers(
      WorkloadPlan quorum, List<String> outdated, Rollout rollout) {
    StateStore notes = rollout.context().target().state();
    notes.write(StateField.METADATA_LOST, true);
    rollout.pods().restart().run(quorum, outdated);
    rollout.pods().restart().killAndRestart(rollout.plan().workload(NodeRole.BROKER).orElseThrow());
    notes.write(StateField.METADATA_LOST, false);
  }
}
