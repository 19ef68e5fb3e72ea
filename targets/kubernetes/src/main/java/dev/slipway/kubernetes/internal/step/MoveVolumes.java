package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.plan.NodePlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Step.Kind;
import dev.slipway.kubernetes.internal.call.changeset.ChangeItem;
import dev.slipway.kubernetes.internal.call.changeset.ChangeRisk;
import dev.slipway.kubernetes.internal.call.changeset.ChangeStep;
import dev.slipway.kubernetes.internal.call.changeset.NotCompared;
import dev.slipway.kubernetes.internal.call.session.NameList;
import dev.slipway.kubernetes.internal.call.session.RbacPermission;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.call.write.Effect;
import dev.slipway.kubernetes.internal.call.write.TerminatingClaim;
import dev.slipway.kubernetes.internal.change.detail.Cause;
import dev.slipway.kubernetes.internal.change.detail.ChangeReason;
import dev.slipway.kubernetes.internal.change.detail.ChangeSubject;
import dev.slipway.kubernetes.internal.change.detail.ResourceRef;
import dev.slipway.kubernetes.internal.change.risk.RiskCode;
import dev.slipway.kubernetes.internal.step.apply.ClaimTemplates;
import dev.slipway.kubernetes.internal.step.apply.VolumeMove;
import dev.slipway.kubernetes.internal.step.apply.VolumeMoves;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import dev.slipway.kubernetes.internal.step.preflight.StorageClassCheck;
import dev.slipway.kubernetes.internal.step.preflight.VolumeMoveCheck;
import dev.slipway.kubernetes.internal.step.replica.MoveSafety;
import dev.slipway.kubernetes.internal.step.replica.Transfer;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Moves nodes to {@linkplain VolumeMoves other volumes}, ZooKeeper servers and controllers before
 * brokers. In a change with several stages, they move in the last one. {@link RestartPods} lists
 * and moves the {@linkplain MovesInsteadOfRestarts nodes that also have to restart}.
 */
final class MoveVolumes implements DeploymentStep {

  private static final ChangeSubject TRIALS = new ChangeSubject.Named("trial", "Trial volumes");

  @Override
  public Kind kind() {
    return Kind.MOVE_VOLUMES;
  }

  @Override
  public List<ChangeStep> changes(Difference difference) {
    return changes(difference, MovesInsteadOfRestarts.of(difference, true));
  }

  private static List<ChangeStep> changes(Difference difference, Set<String> earlier) {
    VolumeMoves moves = difference.volumeMoves();
    List<ChangeStep> steps = new ArrayList<>();
    for (VolumeMove move : moves.all()) {
      if (!move.claims().isEmpty()) {
        steps.addAll(steps(difference, move, node -> !earlier.contains(node), Map.of()));
      } else if (difference
          .observed()
          .like(move.set())
          .map(StatefulSet.class::cast)
          .filter(ClaimTemplates::nameNode)
          .isPresent()) {
        steps.add(
            step(
                move,
                List.of(
                    ChangeItem.of(
                        Action.PATCH, move.set(), ChangeReason.LEFT_SELECTED_NODE.of()))));
      }
      steps.addAll(restarts(difference, move));
    }
    if (moves.isRecorded() && moves.open().isEmpty()) {
      steps.addAll(
          DeploymentSteps.step(
              Kind.REMOVE,
              "trial volumes",
              List.of(ChangeItem.of(Action.REMOVE, TRIALS, ChangeReason.LEFT_TRIAL.of()))));
    }
    return steps;
  }

  /** Returns the restarts of pods that an earlier call has left with both placements. */
  private static List<ChangeStep> restarts(Difference difference, VolumeMove move) {
    NodeRole role = move.workload().role();
    return DeploymentSteps.step(
        Kind.RESTART,
        subject(role),
        MovePlacement.withBoth(move, difference.pods()).stream()
            .filter(pod ->
                !difference.restarts().containsKey(pod)
                    && nodes(move, pod::equals).findAny().isEmpty())
            .map(pod ->
                ChangeItem.of(
                    Action.RESTART,
                    ChangeSubject.node(difference.rendered().plan(), role, pod),
                    ChangeReason.LEFT_PLACEMENTS.of()))
            .toList());
  }

  /**
   * Returns the step that moves some nodes, if there are any.
   *
   * @param causes the other causes of their restarts, by node
   */
  static List<ChangeStep> steps(
      Difference difference,
      VolumeMove move,
      Predicate<String> which,
      Map<String, ? extends List<? extends Cause>> causes) {
    List<NodePlan> nodes = nodes(move, which).toList();
    if (nodes.isEmpty()) {
      return List.of();
    }
    List<Cause> ofSet = new ArrayList<>(List.of(ChangeReason.SELECTED_NODE.of()));
    if (!MovePlacement.former(move, difference).isEmpty()) {
      ofSet.add(ChangeReason.BOTH_PLACEMENTS.of());
    }
    List<ChangeItem> items = new ArrayList<>();
    items.add(ChangeItem.of(Action.CREATE, TRIALS, ChangeReason.TRIAL_VOLUME.of()));
    items.add(new ChangeItem(Action.PATCH, ChangeSubject.of(move.set()), ofSet));
    for (NodePlan node : nodes) {
      List<Cause> all = new ArrayList<>(List.of(ChangeReason.MOVING_NODE.of()));
      Optional.ofNullable(causes.get(node.name())).ifPresent(all::addAll);
      items.add(deletion(move, node));
      items.add(
          new ChangeItem(
              Action.RESTART,
              ChangeSubject.node(difference.rendered().plan(), move.workload().role(), node.name()),
              all));
    }
    return List.of(step(move, items));
  }

  private static Stream<NodePlan> nodes(VolumeMove move, Predicate<String> which) {
    return move.claims().keySet().stream().filter(node -> which.test(node.name()));
  }

  private static ChangeItem deletion(VolumeMove move, NodePlan node) {
    PersistentVolumeClaim claim = Objects.requireNonNull(move.claims().get(node));
    return ChangeItem.of(
        Action.REMOVE,
        claim,
        ChangeReason.OTHER_VOLUME.of(
            VolumeMove.storage(claim), VolumeMove.storage(move.template())));
  }

  private static ChangeStep step(VolumeMove move, List<ChangeItem> items) {
    return new ChangeStep(Kind.MOVE_VOLUMES, subject(move.workload().role()), items);
  }

  private static String subject(NodeRole role) {
    return NameList.noun(role) + "s";
  }

  /** Returns the work of steps, in which the move of some brokers says how much they copy. */
  static Work withAmount(
      ClusterInspection cluster, List<ChangeStep> steps, Predicate<String> which) {
    long bytes =
        ofBrokers(cluster).stream()
            .flatMap(move -> nodes(move, which))
            .mapToLong(broker -> safety(cluster).map(safety -> safety.held(broker.id())).orElse(0L))
            .sum();
    return Work.of(
        steps.stream()
            .map(step ->
                step.kind() == Kind.MOVE_VOLUMES && step.subject().equals(subject(NodeRole.BROKER))
                    ? new ChangeStep(
                        step.kind(), Transfer.withAmount(step.subject(), bytes), step.changes())
                    : step)
            .toList());
  }

  @Override
  public Work inspect(ClusterInspection cluster) {
    Set<String> earlier = MovesInsteadOfRestarts.of(cluster.difference(), cluster.stage().isLast());
    List<ChangeStep> steps = changes(cluster.difference(), earlier);
    if (cluster.difference().volumeMoves().open().isEmpty()) {
      return Work.of(steps);
    }
    Set<String> single = new TreeSet<>();
    ofBrokers(cluster)
        .ifPresent(move ->
            safety(cluster)
                .ifPresent(safety ->
                    move.claims()
                        .keySet()
                        .forEach(broker -> single.addAll(safety.onlyOn(broker.id())))));
    single.removeAll(AddReplicas.growing(cluster));
    List<ChangeItem> deletions =
        cluster.difference().volumeMoves().open().stream()
            .flatMap(move -> move.claims().keySet().stream().map(node -> deletion(move, node)))
            .toList();
    return Work.of(
            Kind.SETTINGS,
            "topics with one replica",
            single.stream()
                .map(topic ->
                    ChangeItem.of(
                        Action.PATCH,
                        ChangeSubject.topic(topic),
                        ChangeReason.SECOND_REPLICAS.of()))
                .toList())
        .and(withAmount(cluster, steps, node -> !earlier.contains(node)))
        .withRisks(List.of(ChangeRisk.ofChanges(RiskCode.REPLACED_VOLUMES, deletions)));
  }

  static Optional<VolumeMove> ofBrokers(ClusterInspection cluster) {
    return cluster.difference().volumeMoves().open().stream()
        .filter(move -> move.workload().role() == NodeRole.BROKER)
        .findFirst();
  }

  private record Partitions(Optional<MoveSafety> safety) {}

  private static Optional<MoveSafety> safety(ClusterInspection cluster) {
    return cluster
        .once(
            Partitions.class,
            () ->
                new Partitions(
                    cluster.read(
                        NotCompared.Kind.INTERRUPTED_TOPICS,
                        admin -> NodeMove.safety(admin, true))))
        .safety();
  }

  @Override
  public Set<RbacPermission> permissions(Difference difference) {
    Set<RbacPermission> permissions = new LinkedHashSet<>();
    for (VolumeMove move : difference.volumeMoves().open()) {
      String namespace = move.workload().identity().namespace();
      for (String verb : List.of("get", "watch", "create", "delete")) {
        permissions.add(new RbacPermission(verb, "", "persistentvolumeclaims", namespace));
      }
      for (String verb : List.of("create", "patch")) {
        permissions.add(new RbacPermission(verb, "", "pods", namespace));
      }
      permissions.add(new RbacPermission("delete", "apps", "statefulsets", namespace));
      permissions.addAll(TrialCleanup.permissions(move));
      if (move.workload().role() != NodeRole.BROKER
          && move.claims().values().stream().anyMatch(move::shrinks)) {
        for (String verb : List.of("get", "create")) {
          permissions.add(new RbacPermission(verb, "", "pods/exec", namespace));
        }
      }
    }
    return permissions;
  }

  @Override
  public void require(ClusterInspection cluster) {
    Difference difference = cluster.difference();
    VolumeMoves moves = difference.volumeMoves();
    if (!moves.open().isEmpty()) {
      VolumeMoveCheck.requirePossible(
          cluster.plan().spec().migration().isPresent() ? cluster.plan() : cluster.goal(), moves);
      // The next eviction of such a pod would be a second failure.
      TerminatingClaim.requireNone(
          cluster.plan().name(),
          TerminatingClaim.of(
              difference
                  .observed()
                  .all(PersistentVolumeClaim.class)
                  .filter(claim -> !moves.haveGivenUp(claim))
                  .toList(),
              difference.pods().values()));
    }
  }

  @Override
  public void requireConsent(ClusterInspection cluster) {
    if (!cluster.context().target().options().transition().discard()) {
      VolumeMoveCheck.requireBegun(cluster.plan().name(), cluster.difference().volumeMoves());
    }
  }

  /**
   * Leaves a move that has begun to the checks before each node, since a refusal blocks repairs.
   */
  @Override
  public List<Refusal> refusals(ClusterInspection cluster) {
    String name = cluster.plan().name();
    List<Refusal> refusals = new ArrayList<>();
    Map<HasMetadata, String> withoutClass = new LinkedHashMap<>();
    for (VolumeMove move : cluster.difference().volumeMoves().open()) {
      if (!move.isBegun() && !move.classes().all().isEmpty()) {
        StorageClassCheck.whyNoClass(move.template(), move.classes().all())
            .ifPresent(why -> withoutClass.put(move.set(), why));
      }
    }
    if (!withoutClass.isEmpty()) {
      refusals.add(
          new Refusal(
              Refusal.items(ChangeReason.DESCRIBED, withoutClass),
              StorageClassCheck.failure(name, withoutClass)));
    }
    Optional<VolumeMove> brokers = ofBrokers(cluster).filter(move -> !move.isBegun());
    brokers
        .flatMap(move -> safety(cluster))
        .ifPresent(safety ->
            refusals.addAll(
                Refusal.of(
                    ChangeSubject.Part.VOLUMES,
                    () ->
                        VolumeMoveCheck.requireSafe(
                            name, brokers.get(), safety, AddReplicas.growing(cluster)))));
    return refusals;
  }

  @Override
  public boolean admits(Effect effect, Consent consent) {
    if (!(effect instanceof Effect.Deletion deletion)) {
      return false;
    }
    HasMetadata object = deletion.object();
    VolumeMoves moves = consent.difference().volumeMoves();
    return TrialObjects.isOne(consent.spec().name(), object)
        || moves.haveGivenUp(object)
        || (moves.claims().map(ResourceRef::of).anyMatch(ResourceRef.of(object)::equals)
            && consent.approved().map(changes -> changes.has(Action.REMOVE, object)).orElse(true));
  }

  @Override
  public void run(Rollout rollout) {
    if (!rollout.desired().isLast()
        || rollout.annotations().read(StateField.MOVING_VOLUMES).isEmpty()) {
      return;
    }
    new TrialCleanup(rollout).delete();
    for (VolumeMove move : rollout.difference().volumeMoves().all()) {
      run(rollout, move, node -> true);
      new MovePlacement(rollout, move).end();
    }
    rollout.annotations().write(StateField.GIVEN_UP_CLAIM, Set.of());
    rollout.annotations().write(StateField.MOVING_VOLUMES, Set.of());
  }

  /** Moves some nodes, unless they have moved in an earlier step. */
  static void run(Rollout rollout, VolumeMove move, Predicate<String> which) {
    List<NodePlan> nodes =
        move.claims().entrySet().stream()
            .filter(node ->
                which.test(node.getKey().name())
                    && NodeMove.exists(node.getValue(), rollout.context().client()))
            .map(Map.Entry::getKey)
            .toList();
    if (!nodes.isEmpty()) {
      new TrialCleanup(rollout)
          .afterFailureOf(() ->
              rollout
                  .pods()
                  .restart()
                  .replaceVolumes(move.workload(), nodes, new NodeMove(rollout, move)));
    }
  }
}
