package dev.slipway.kubernetes.internal.agent;

import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** A partition, as far as the election of its leader depends on it. */
public final class PartitionState {

  final String topic;

  /** The name, such as {@code orders-0}. */
  final String name;

  final Optional<String> topicId;
  final int leader;
  final List<Integer> replicas;
  final Collection<Integer> inSync;
  final Collection<Integer> lastLeaders;
  final boolean allowsUnclean;

  /**
   * Creates a partition whose rules of election are unknown. So any replica may be elected.
   *
   * @param topicId the id of the topic; empty if it has none
   * @param leader the id of the leader; negative if there is none
   */
  public PartitionState(
      String topic,
      int number,
      Optional<String> topicId,
      int leader,
      List<Integer> replicas,
      Collection<Integer> inSync) {
    this.topic = topic;
    this.name = topic + "-" + number;
    this.topicId = topicId;
    this.leader = leader;
    this.replicas = replicas;
    this.inSync = inSync;
    this.lastLeaders = List.of();
    this.allowsUnclean = true;
  }

  private PartitionState(
      PartitionState state, Collection<Integer> lastLeaders, boolean allowsUnclean) {
    this.topic = state.topic;
    this.name = state.name;
    this.topicId = state.topicId;
    this.leader = state.leader;
    this.replicas = state.replicas;
    this.inSync = state.inSync;
    this.lastLeaders = lastLeaders;
    this.allowsUnclean = allowsUnclean;
  }

  public String topic() {
    return topic;
  }

  /**
   * Returns a copy with the rules of election.
   *
   * @param lastLeaders the replicas that Kafka 4 elects if none is in sync or eligible
   * @param allowsUnclean whether the topic has {@code unclean.leader.election.enable}
   */
  public PartitionState withElection(Collection<Integer> lastLeaders, boolean allowsUnclean) {
    return new PartitionState(this, lastLeaders, allowsUnclean);
  }
}
