package dev.slipway.core.internal.write;

import dev.slipway.core.internal.change.Delta;
import java.util.List;

/**
 * A request that changes Kafka or its metadata in ZooKeeper.
 *
 * @param deltas the values that it changes. The former value of a setting, or the former number of
 *     partitions or replicas, is the one that the client has read last; empty if it has read none.
 * @param effective the values that apply before and after it, for each of its retentions and
 *     cleanup policies
 */
public record KafkaWrite(Kind kind, List<Delta> deltas, List<Delta> effective) {

  /** Creates a request whose effective changes aren't known. */
  public KafkaWrite(Kind kind, List<Delta> deltas) {
    this(kind, deltas, List.of());
  }

  /** The kinds of requests. */
  public enum Kind {
    /** Changes topics, settings, ACLs, passwords or quotas. */
    VALUES,
    /** Raises feature levels. */
    FEATURES,
    /** Elects replicas that are not in sync. */
    UNCLEAN_ELECTION,
    /** Elects preferred leaders, or changes the registered brokers or the members of the quorum. */
    ROLES,
    /** Writes znodes in the rollback of a migration to KRaft. */
    ZNODES,
    /** Sets the committed offsets of a consumer group. */
    GROUP_OFFSETS,
    /** Changes the settings of groups or of client metrics subscriptions. */
    CLIENT_SETTINGS
  }

  /** Creates a request that changes no values. */
  public static KafkaWrite of(Kind kind) {
    return new KafkaWrite(kind, List.of());
  }
}
