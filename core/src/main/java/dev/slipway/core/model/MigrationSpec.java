package dev.slipway.core.model;

/**
 * The state of a cluster that migrates from ZooKeeper to KRaft.
 *
 * <p>Once the migration has begun, only the brokers' {@code resources} and {@code pod} can change,
 * and the controllers' options except their number and layout. {@code manifests(...)} and {@code
 * delete()} are refused. Broker settings for ZooKeeper are left out of the specification with
 * KRaft. A ZooKeeper that Slipway doesn't manage keeps its znodes.
 *
 * <p>A controller that has lost its volume rejoins the quorum in the phase {@link
 * Phase#KRAFT_BROKERS}. In a rollback, brokers in KRaft mode first restart with ZooKeeper. Then the
 * controllers are deleted, and the brokers restart with their original settings.
 *
 * @param controllers the controllers that replace ZooKeeper
 * @param phase the phase that was begun last
 */
public record MigrationSpec(KraftSpec controllers, Phase phase) {

  /** A phase of a migration, or of its rollback. */
  public enum Phase {
    /** Controllers run beside ZooKeeper and wait for the brokers. */
    CONTROLLERS,
    /** Controllers copy the metadata, and then write each change to ZooKeeper, too. */
    DUAL_WRITE,
    /** Brokers run in KRaft mode. This is the last phase that can be rolled back. */
    KRAFT_BROKERS,
    /** Controllers no longer write to ZooKeeper. */
    FINALIZATION,
    /** In a rollback, brokers return to the settings of {@link #DUAL_WRITE}. */
    BROKER_ROLLBACK,
    /**
     * In a rollback, controllers are deleted, and a broker becomes the controller. Their volumes
     * stay if they may have metadata that ZooKeeper lacks.
     */
    CONTROLLER_REMOVAL
  }
}
