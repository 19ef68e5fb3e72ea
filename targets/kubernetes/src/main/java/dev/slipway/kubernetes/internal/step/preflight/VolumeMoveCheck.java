package dev.slipway.kubernetes.internal.step.preflight;

import dev.slipway.core.internal.advice.Operation;
import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.finding.Findings;
import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodePlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.QuorumPlan;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.step.apply.VolumeMove;
import dev.slipway.kubernetes.internal.step.apply.VolumeMoves;
import dev.slipway.kubernetes.internal.step.replica.MoveSafety;
import dev.slipway.kubernetes.internal.step.replica.Transfer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Refuses moves to other volumes that lack the consent, or that can't keep the data. */
public final class VolumeMoveCheck {

  /** The fewest voters of which one can lose its data while the others are a majority. */
  private static final int MIN_VOTERS = 3;

  private static final String NO_PROVISIONER = "kubernetes.io/no-provisioner";
  private static final String BACKUP = "restore a backup into a cluster of another name";
  private static final int MAX_NAMES = 30;

  private VolumeMoveCheck() {}

  /** Refuses the moves that no earlier call has begun. */
  public static void requireBegun(String cluster, VolumeMoves moves) {
    Findings.requireNone(
        FailureCode.UNSUPPORTED_CHANGE,
        "Cluster '"
            + cluster
            + "': its nodes would have to move to other volumes, which deletes the present ones",
        moves.open().stream()
            .filter(move -> !move.isBegun())
            .map(VolumeMoveCheck::describe)
            .toList(),
        "keep the deployed storage. To move the nodes one at a time, review "
            + Operation.DIFF
            + " and run "
            + Operation.DEPLOY_APPROVED
            + ", or use "
            + Operation.DELETE_EMPTIED_VOLUMES);
  }

  private static String describe(VolumeMove move) {
    return Ownership.named(move.set())
        + ": from "
        + move.claims().values().stream()
            .map(VolumeMove::storage)
            .distinct()
            .collect(Collectors.joining(" and "))
        + " to "
        + VolumeMove.storage(move.template());
  }

  /** Refuses the moves of nodes whose data no others can keep, and moves to static volumes. */
  public static void requirePossible(ClusterPlan plan, VolumeMoves moves) {
    Findings.requireNone(
        FailureCode.UNSUPPORTED_CHANGE,
        "Cluster '" + plan.name() + "' can't move to other volumes",
        moves.open().stream()
            .flatMap(move -> whyNot(plan, move).map(why -> describe(move) + ". " + why).stream())
            .toList());
  }

  private static Optional<String> whyNot(ClusterPlan plan, VolumeMove move) {
    WorkloadPlan nodes = move.workload();
    if (plan.spec().migration().isPresent()) {
      return refusal(
          "The cluster migrates to KRaft",
          "keep the deployed storage until the migration is finalized or rolled back");
    }
    if (nodes.role() == NodeRole.ZOOKEEPER && nodes.replicas() < MIN_VOTERS) {
      return refusal(
          "Fewer than 3 ZooKeeper servers have no quorum while one is empty",
          "migrate to " + Option.KRAFT + " with controllers on the new storage, or " + BACKUP);
    }
    if (nodes.roles().contains(NodeRole.CONTROLLER) && nodes.replicas() < MIN_VOTERS) {
      return refusal(
          "Fewer than 3 controllers have no quorum while one is empty",
          plan.quorum() instanceof QuorumPlan.Kraft kraft && kraft.canChange()
              ? "deploy 3 "
                  + (nodes.role() == NodeRole.BROKER ? "brokers" : "controllers")
                  + " with the new storage, and then the former number"
              : BACKUP + ", since this quorum can't grow");
    }
    if (nodes.replicas() == 1) {
      return refusal(
          "No other broker can keep the records",
          "deploy 2 brokers with the new storage, and then 1");
    }
    boolean isStatic =
        "".equals(move.template().getSpec().getStorageClassName())
            || move.classes()
                .ofNew(move.template())
                .filter(one -> NO_PROVISIONER.equals(one.getProvisioner()))
                .isPresent();
    return isStatic
        ? refusal(
            "No provisioner creates these volumes, so Slipway can't try one without using it up",
            "name a StorageClass with a provisioner, or " + BACKUP)
        : Optional.empty();
  }

  private static Optional<String> refusal(String reason, String fix) {
    return Optional.of(reason + ".\n      fix: " + fix);
  }

  /**
   * Refuses a move of brokers whose data doesn't fit, or whose topics would refuse records.
   *
   * @param growing the topics that get more replicas before the move
   */
  public static void requireSafe(
      String cluster, VolumeMove move, MoveSafety safety, Set<String> growing) {
    List<String> findings = new ArrayList<>();
    Set<String> interrupted = new TreeSet<>();
    for (NodePlan broker : move.claims().keySet()) {
      whyTooSmall(move, broker, safety.bytes(broker.id())).ifPresent(findings::add);
      interrupted.addAll(safety.belowMinimum(broker.id()));
    }
    interrupted.removeAll(growing);
    if (!interrupted.isEmpty()) {
      findings.add(
          "These topics would have fewer replicas in sync than their min.insync.replicas: "
              + ShortList.of(List.copyOf(interrupted), MAX_NAMES)
              + ".\n      fix: give them more replicas than that minimum, or lower it. Deploy that change before you change the storage");
    }
    Findings.requireNone(
        FailureCode.UNSUPPORTED_CHANGE,
        "Cluster '" + cluster + "' can't move to other volumes",
        findings);
  }

  /** Returns the finding for a node whose data doesn't fit into its new volume. */
  public static Optional<String> whyTooSmall(VolumeMove move, NodePlan node, long bytes) {
    return MoveSafety.fits(bytes, move.bytes())
        ? Optional.empty()
        : refusal(
            "%s needs %d MiB, which is more than %d %% of %s"
                .formatted(
                    node.name(),
                    mebibytes(bytes),
                    MoveSafety.MAX_PERCENT,
                    VolumeMove.storage(move.template())),
            "specify at least "
                + (mebibytes(bytes) * 100 / MoveSafety.MAX_PERCENT + 1)
                + "Mi in "
                + Option.STORAGE
                + ", or keep the former storage");
  }

  /** Returns the finding if second replicas of a broker's single replicas overfill another one. */
  public static Optional<String> whyNoSpace(Transfer secondReplicas, Set<String> topics) {
    return secondReplicas.excesses().stream()
        .findFirst()
        .flatMap(excess ->
            refusal(
                "with second replicas of "
                    + ShortList.of(List.copyOf(topics), MAX_NAMES)
                    + ", "
                    + excess,
                "give these topics a second replica on brokers with free space, such as added ones, or shorten their retention"));
  }

  /** Stops a move that has begun, if there is a finding about its next node. */
  public static void requireNone(String cluster, String node, Optional<String> finding) {
    if (finding.isPresent()) {
      throw new ApplyException(
          FailureCode.UNSUPPORTED_CHANGE, stoppedBefore(cluster, node) + finding.get());
    }
  }

  /** Returns the beginning of the message of a move that has stopped before a node. */
  public static String stoppedBefore(String cluster, String node) {
    return "Cluster '"
        + cluster
        + "': the move to other volumes has stopped, and "
        + node
        + " keeps its volume: ";
  }

  private static long mebibytes(long bytes) {
    return (bytes + (1 << 20) - 1) >> 20;
  }
}
