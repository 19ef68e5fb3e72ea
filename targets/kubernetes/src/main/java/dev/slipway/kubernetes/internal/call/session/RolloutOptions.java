package dev.slipway.kubernetes.internal.call.session;

import dev.slipway.core.model.DataSize;
import dev.slipway.kubernetes.internal.call.write.UndoneChanges;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The user's settings for changes of a running cluster.
 *
 * @param keepOld the time for which removed exposures stay open beside the new ones
 * @param discard true if the volumes of removed brokers are deleted once they are empty
 * @param holdsBeforeFinalizing true if an upgrade of Kafka stops before the steps that can't be
 *     undone
 * @param replicationRate the data that a broker may send and receive per second while partitions
 *     move; empty for no limit
 * @param discardsDifferences true if a migration or its rollback goes on although the stores differ
 * @param takesOver true if the deployment is part of a takeover
 * @param keepsHold true if a deployment holds before finalizing while the cluster has a stored hold
 * @param undone the topics and users whose manual changes are undone
 */
public record RolloutOptions(
    Duration keepOld,
    boolean discard,
    boolean holdsBeforeFinalizing,
    Optional<DataSize> replicationRate,
    boolean discardsDifferences,
    boolean takesOver,
    boolean keepsHold,
    UndoneChanges undone) {
  static final RolloutOptions PLAIN =
      new RolloutOptions(
          Duration.ZERO, false, false, Optional.empty(), false, false, false, UndoneChanges.NONE);

  /** Returns a copy that keeps removed exposures open for another time. */
  public RolloutOptions keepingOldFor(Duration other) {
    return new RolloutOptions(
        other,
        discard,
        holdsBeforeFinalizing,
        replicationRate,
        discardsDifferences,
        takesOver,
        keepsHold,
        undone);
  }

  /** Returns a copy that deletes the empty volumes of removed brokers. */
  public RolloutOptions discarding() {
    return new RolloutOptions(
        keepOld,
        true,
        holdsBeforeFinalizing,
        replicationRate,
        discardsDifferences,
        takesOver,
        keepsHold,
        undone);
  }

  /** Returns a copy that stops an upgrade before the steps that can't be undone. */
  public RolloutOptions holdingBeforeFinalizing() {
    return new RolloutOptions(
        keepOld, discard, true, replicationRate, discardsDifferences, takesOver, keepsHold, undone);
  }

  /** Returns a copy with another throttle for moving partitions. */
  public RolloutOptions moving(DataSize perSecond) {
    return new RolloutOptions(
        keepOld,
        discard,
        holdsBeforeFinalizing,
        Optional.of(perSecond),
        discardsDifferences,
        takesOver,
        keepsHold,
        undone);
  }

  /** Returns a copy that goes on although ZooKeeper and the controllers differ. */
  public RolloutOptions discardingDifferences() {
    return new RolloutOptions(
        keepOld,
        discard,
        holdsBeforeFinalizing,
        replicationRate,
        true,
        takesOver,
        keepsHold,
        undone);
  }

  public RolloutOptions takingOver() {
    return new RolloutOptions(
        keepOld,
        discard,
        holdsBeforeFinalizing,
        replicationRate,
        discardsDifferences,
        true,
        keepsHold,
        undone);
  }

  /** Returns a copy that keeps a stored hold. */
  public RolloutOptions keepingHold() {
    return new RolloutOptions(
        keepOld,
        discard,
        holdsBeforeFinalizing,
        replicationRate,
        discardsDifferences,
        takesOver,
        true,
        undone);
  }

  /** Returns a copy that also undoes the manual changes of these names. */
  public RolloutOptions undoing(List<String> names) {
    return new RolloutOptions(
        keepOld,
        discard,
        holdsBeforeFinalizing,
        replicationRate,
        discardsDifferences,
        takesOver,
        keepsHold,
        undone.with(names));
  }
}
