package dev.slipway.it.simulation;

import dev.slipway.kubernetes.internal.agent.BrokerVolume;
import dev.slipway.kubernetes.internal.agent.ClusterView;
import dev.slipway.kubernetes.internal.agent.GuardDecision;
import dev.slipway.kubernetes.internal.agent.LogPosition;
import dev.slipway.kubernetes.internal.agent.PartitionState;
import dev.slipway.kubernetes.internal.agent.Peers;
import dev.slipway.kubernetes.internal.agent.VolumeState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The volume and the network of a starting broker in the models, for the agent's real decision. */
final class GuardModel implements BrokerVolume, Peers {

  /** The seconds at which the agent checks. They pass at once. */
  private static final List<Integer> CHECKS = List.of(0, 4, 40, 80, 120, 200);

  private final KafkaModel kafka;
  private final ServerProcess broker;
  private int second;

  /** The ways in which the responses of running brokers can fail an agent. */
  enum Fault {
    NONE,
    FAILED_REQUEST,
    NO_METADATA,
    NO_LOG_ENDS,
    STALE_REGISTRATION
  }

  GuardModel(KafkaModel kafka, ServerProcess broker) {
    this.kafka = kafka;
    this.broker = broker;
  }

  /** Checks whether the agent checks the volume of a node. */
  static boolean guards(ServerProcess process) {
    return process
        .mounted
        .getOrDefault("brokers-with-data", "")
        .lines()
        .anyMatch(process.pod::equals);
  }

  /** Returns the last line of a wait that doesn't end in the present state; empty if it ends. */
  Optional<String> waitingLine() {
    try {
      GuardDecision decision =
          new GuardDecision(broker.id(), broker.file.getOrDefault("process.roles", ""), this);
      Optional<String> reason = Optional.empty();
      for (int check : CHECKS) {
        second = check;
        reason = decision.whyWait(this, Duration.ofSeconds(check));
        kafka.guardLines.put(broker.pod, decision.line(reason));
        if (reason.isEmpty()) {
          return reason;
        }
      }
      return Optional.of(decision.line(reason));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public VolumeState state() {
    if (kafka.empty.contains(broker.pod)) {
      return VolumeState.EMPTY;
    }
    return kafka.markedOutdated.contains(broker.pod) ? VolumeState.OUTDATED : VolumeState.SHUT_DOWN;
  }

  @Override
  public Set<String> partitions() {
    return named().entrySet().stream()
        .filter(one -> one.getValue().ends.containsKey(broker.id()))
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  private Map<String, TopicModel.Partition> named() {
    Map<String, TopicModel.Partition> named = new HashMap<>();
    kafka.topics.forEach((name, topic) ->
        IntStream.range(0, topic.partitions.size())
            .forEach(number -> named.put(name + "-" + number, topic.partitions.get(number))));
    return named;
  }

  @Override
  public LogPosition end(String partition, Optional<String> topicId) {
    return end(partition, broker.id());
  }

  private LogPosition end(String partition, int id) {
    return new LogPosition(
        LogPosition.NO_EPOCH,
        Objects.requireNonNull(named().get(partition)).ends.getOrDefault(id, 0L));
  }

  @Override
  public void markOutdated() {
    kafka.markedOutdated.add(broker.pod);
  }

  private boolean isConnected() {
    return second >= kafka.networkDelays.getOrDefault(broker.pod, 0);
  }

  @Override
  public Optional<ClusterView> cluster() {
    if (kafka.guardFault == Fault.FAILED_REQUEST) {
      throw new IllegalStateException("an unknown response");
    }
    if (!isConnected() || kafka.brokers().isEmpty() || kafka.guardFault == Fault.NO_METADATA) {
      return Optional.empty();
    }
    List<PartitionState> partitions = new ArrayList<>();
    kafka.topics.forEach((name, topic) -> {
      for (int number = 0; number < topic.partitions.size(); number++) {
        TopicModel.Partition one = topic.partitions.get(number);
        partitions.add(
            new PartitionState(
                name, number, Optional.empty(), one.leader, one.replicas, one.inSync));
      }
    });
    return Optional.of(
        new ClusterView(
            Stream.concat(
                    kafka.brokers().stream(),
                    Stream.of(broker).filter(own -> kafka.guardFault == Fault.STALE_REGISTRATION))
                .collect(Collectors.toMap(ServerProcess::id, other -> other.pod)),
            partitions));
  }

  @Override
  public List<PartitionState> withElections(List<PartitionState> partitions) {
    return partitions.stream()
        .map(one ->
            one.withElection(
                List.of(),
                Boolean.parseBoolean(
                    kafka
                        .settings(Objects.requireNonNull(kafka.topics.get(one.topic())))
                        .get("unclean.leader.election.enable"))))
        .toList();
  }

  @Override
  public Map<String, LogPosition> highWatermarks(int other, Map<String, Integer> likelyEpochs) {
    return kafka.broker(other).isEmpty() || kafka.guardFault == Fault.NO_LOG_ENDS
        ? Map.of()
        : likelyEpochs.keySet().stream()
            .collect(Collectors.toMap(name -> name, name -> end(name, other)));
  }

  @Override
  public Map<Integer, String> running() {
    return kafka.guardFault == Fault.NO_METADATA ? Map.of(0, "no response") : Map.of();
  }

  @Override
  public boolean hasNetwork() {
    return isConnected()
        && (broker
                .mounted
                .getOrDefault("brokers-with-data", "")
                .lines()
                .noneMatch(pod ->
                    !pod.equals(broker.pod) && broker.mounted.containsKey(pod + ".properties"))
            || kafka.waitingVoters.stream().anyMatch(pod -> !pod.equals(broker.pod))
            || !kafka.processes(node -> node.isZooKeeper() || node.isController()).isEmpty());
  }
}
