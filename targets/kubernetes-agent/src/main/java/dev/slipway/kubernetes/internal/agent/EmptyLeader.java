package dev.slipway.kubernetes.internal.agent;

import java.util.Collection;

/** Decides whether Kafka could make a broker with an empty volume the leader of a partition. */
final class EmptyLeader {

  private EmptyLeader() {}

  /**
   * Checks whether the start of a broker could make other replicas discard their records.
   *
   * @param leader the id of the partition's leader; negative if it has none
   * @param lastLeaders the replicas that Kafka 4 elects if none is in sync or eligible; empty if
   *     they are unknown. A broker without data is not eligible.
   * @param allowsUnclean whether the topic has {@code unclean.leader.election.enable}
   */
  static boolean isPossible(
      int broker,
      int leader,
      Collection<Integer> replicas,
      Collection<Integer> inSync,
      Collection<Integer> lastLeaders,
      boolean allowsUnclean) {
    if ((leader >= 0 && leader != broker) || replicas.size() < 2 || !replicas.contains(broker)) {
      return false;
    }
    if (allowsUnclean) {
      return true;
    }
    return inSync.isEmpty()
        ? lastLeaders.isEmpty() || lastLeaders.contains(broker)
        : inSync.contains(broker);
  }
}
