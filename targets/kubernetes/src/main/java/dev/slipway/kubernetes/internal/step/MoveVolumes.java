package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodePlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Step.Kind;
import dev.slipway.kubernetes.internal.apply.ClaimTemplates;
import dev.slipway.kubernetes.internal.apply.VolumeMove;
import dev.slipway.kubernetes.internal.apply.VolumeMoves;
import dev.slipway.kubernetes.internal.change.ChangeItem;
import dev.slipway.kubernetes.internal.change.ChangeRisk;
import dev.slipway.kubernetes.internal.change.ChangeSet;
import dev.slipway.kubernetes.internal.change.ChangeStep;
import dev.slipway.kubernetes.internal.change.NotCompared;
import dev.slipway.kubernetes.internal.detail.ChangeReason;
import dev.slipway.kubernetes.internal.detail.ChangeSubject;
import dev.slipway.kubernetes.internal.detail.ResourceRef;
import dev.slipway.kubernetes.internal.difference.Difference;
import dev.slipway.kubernetes.internal.preflight.StorageClassCheck;
import dev.slipway.kubernetes.internal.preflight.VolumeMoveCheck;
import dev.slipway.kubernetes.internal.replica.MoveSafety;
import dev.slipway.kubernetes.internal.replica.Transfer;
import dev.slipway.kubernetes.internal.risk.RiskCode;
import dev.slipway.kubernetes.internal.session.NameList;
import dev.slipway.kubernetes.internal.session.Permission;
import dev.slipway.kubernetes.internal.state.StateField;
import dev.slipway.kubernetes.internal.write.Effect;
import dev.slipway.kubernetes.internal.write.TerminatingClaim;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Moves nodes to {@linkplain VolumeMoves other volumes}, ZooKeeper servers and controllers before
 * brokers. In a change with several stages, they move in the last one.
 */
final class MoveVolumes implements DeploymentStep {

  private static final ChangeSubject TRIALS = new ChangeSubject.Named("trial", "Trial volumes");

  @Override
  public Kind kind() {
    return Kind.MOVE_VOLUMES;
  }

  @Override
  public List<ChangeStep> changes(Difference difference) {
    VolumeMoves moves = difference.volumeMoves();
    List<ChangeStep> steps = new ArrayList<>();
    for (VolumeMove move : moves.all()) {
      if (!move.claims().isEmpty()) {
        steps.add(step(difference.rendered().plan(), move));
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

  private static ChangeStep step(ClusterPlan plan, VolumeMove move) {
    NodeRole role = move.workload().role();
    List<ChangeItem> items = new ArrayList<>();
    items.add(ChangeItem.of(Action.CREATE, TRIALS, ChangeReason.TRIAL_VOLUME.of()));
    items.add(ChangeItem.of(Action.PATCH, move.set(), ChangeReason.SELECTED_NODE.of()));
    move.claims()
        .forEach((node, claim) -> {
          items.add(
              ChangeItem.of(
                  Action.REMOVE,
                  claim,
                  ChangeReason.OTHER_VOLUME.of(
                      VolumeMove.storage(claim), VolumeMove.storage(move.template()))));
          items.add(
              ChangeItem.of(
                  Action.RESTART,
                  ChangeSubject.node(plan, role, node.name()),
                  ChangeReason.MOVING_NODE.of()));
        });
    return step(move, items);
  }

  private static ChangeStep step(VolumeMove move, List<ChangeItem> items) {
    return new ChangeStep(Kind.MOVE_VOLUMES, subject(move.workload().role()), items);
  }

  private static String subject(NodeRole role) {
    return NameList.noun(role) + "s";
  }

  private static long copiedByBrokers(ClusterInspection cluster) {
    return ofBrokers(cluster).stream()
        .flatMap(move -> move.claims().keySet().stream())
        .mapToLong(broker -> safety(cluster).map(safety -> safety.held(broker.id())).orElse(0L))
        .sum();
  }

  @Override
  public Work inspect(ClusterInspection cluster) {
    List<ChangeStep> steps = changes(cluster.difference());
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
        ChangeSet.of(steps).changes().stream()
            .filter(item -> item.action() == Action.REMOVE)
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
        .and(
            Work.of(steps)
                .describing(subject ->
                    subject.equals(subject(NodeRole.BROKER))
                        ? Transfer.withAmount(subject, copiedByBrokers(cluster))
                        : subject))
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
  public Set<Permission> permissions(Difference difference) {
    Set<Permission> permissions = new LinkedHashSet<>();
    for (VolumeMove move : difference.volumeMoves().open()) {
      String namespace = move.workload().identity().namespace();
      for (String verb : List.of("get", "watch", "create", "delete")) {
        permissions.add(new Permission(verb, "", "persistentvolumeclaims", namespace));
      }
      for (String verb : List.of("create", "patch")) {
        permissions.add(new Permission(verb, "", "pods", namespace));
      }
      permissions.add(new Permission("delete", "apps", "statefulsets", namespace));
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
    VolumeTrial.deleteAll(rollout);
    for (VolumeMove move : rollout.difference().volumeMoves().open()) {
      // An earlier step may have restarted a node whose claim an interrupted call had deleted.
      List<NodePlan> nodes =
          move.claims().entrySet().stream()
              .filter(node -> NodeMove.exists(node.getValue(), rollout.context().client()))
              .map(Map.Entry::getKey)
              .toList();
      if (!nodes.isEmpty()) {
        VolumeTrial.deletingAfterFailure(
            rollout,
            () ->
                rollout
                    .pods()
                    .restart()
                    .replaceVolumes(move.workload(), nodes, new NodeMove(rollout, move)));
      }
    }
    rollout.annotations().write(StateField.GIVEN_UP_CLAIM, Set.of());
    rollout.annotations().write(StateField.MOVING_VOLUMES, Set.of());
  }
}
