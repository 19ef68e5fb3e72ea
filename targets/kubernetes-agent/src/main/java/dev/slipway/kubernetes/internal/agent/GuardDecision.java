package dev.slipway.kubernetes.internal.agent;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides from the responses of other nodes whether the start of a broker could discard records.
 * The broker starts without a comparison only if the other replicas are known to be down.
 */
public final class GuardDecision {

  private static final int MAX_NAMES = 10;

  /** The partitions that the log names for a recovery, which elects leaders only for these. */
  private static final int MAX_RECOVERED = 1_000;

  /** The time for which each check must find brokers down. One failed lookup proves nothing. */
  private static final Duration CONFIRMATION = Duration.ofSeconds(3);

  /** The time for which an incomplete list of partitions must stay the same. */
  private static final Duration SETTLING = Duration.ofSeconds(2);

  private static final Duration SETTLING_WITHOUT_TOPICS = Duration.ofMinutes(1);

  private final int broker;
  private final BrokerVolume logs;
  private final boolean usesZooKeeper;
  private final boolean isVoter;
  private VolumeState volume;

  /** The time of the present check. */
  private Duration now = Duration.ZERO;

  /** The first check that has found brokers down, and the first one of the latest series. */
  private @Nullable Duration firstDown;

  private @Nullable Duration downSince;

  /** The reason why the present check takes brokers to be down; empty if it doesn't. */
  private String down = "";

  /** The number of partitions in the last check, and since when it has been the same. */
  private int listed = -1;

  private Duration listedSince = Duration.ZERO;

  /**
   * Creates the decision for one start.
   *
   * @param roles the value of {@code process.roles}; empty with ZooKeeper
   */
  public GuardDecision(int broker, String roles, BrokerVolume logs) throws IOException {
    this.broker = broker;
    this.logs = logs;
    this.usesZooKeeper = roles.isEmpty();
    this.isVoter = roles.contains("controller");
    this.volume = logs.state();
  }

  /** Returns the state of the volume. Once it is outdated, it stays so. */
  VolumeState volume() {
    return volume;
  }

  /**
   * Makes one check, and returns the reason why the broker has to wait; empty if it may start.
   *
   * @param time the time since the first check
   */
  public Optional<String> whyWait(Peers peers, Duration time) {
    now = time;
    down = "";
    Optional<String> reason;
    try {
      Optional<ClusterView> cluster = peers.cluster();
      reason = cluster.isPresent() ? whyWait(cluster.get(), peers) : whyWaitAlone(peers);
    } catch (IOException | RuntimeException | LinkageError e) {
      reason = Optional.of("the partitions can't be read: " + e);
    }
    if (down.isEmpty()) {
      downSince = null;
    }
    return reason;
  }

  /** Returns the line of the log for the result of the last check. */
  public String line(Optional<String> reason) {
    if (reason.isPresent()) {
      return volume.line("waits: " + reason.get());
    }
    return down.isEmpty()
        ? volume.line("starts")
        : volume.line("WARN", "starts without a comparison, since other brokers are down: " + down);
  }

  private Optional<String> whyWaitAlone(Peers peers) {
    if (!peers.running().isEmpty()) {
      return Optional.of("other brokers run, but return no metadata" + failures(peers.running()));
    }
    return peers.hasNetwork()
        ? whileDown("no other broker responds")
        : Optional.of(
            "no other broker responds, and no ZooKeeper server or controller, so its own network may not be ready");
  }

  private Optional<String> whyWait(ClusterView cluster, Peers peers) throws IOException {
    if (volume == VolumeState.EMPTY && cluster.brokers.containsKey(broker)) {
      // It can become the last replica in sync until its registration ends.
      return Optional.of("the other brokers haven't noticed its end");
    }
    Optional<String> incomplete = whyIncomplete(cluster.partitions);
    List<PartitionState> possible = couldLead(cluster.partitions);
    if (volume == VolumeState.EMPTY) {
      List<PartitionState> elected = elected(possible, peers);
      return elected.isEmpty()
          ? incomplete
          : Optional.of("Kafka may make it the leader of " + some(elected));
    }
    OutdatedLeader compared = compare(possible, peers);
    List<PartitionState> doubtful =
        elected(
            select(
                possible, one -> compared.lacks(one.name) || !compared.unread(one.name).isEmpty()),
            peers);
    List<PartitionState> lacking = select(doubtful, one -> compared.lacks(one.name));
    if (!lacking.isEmpty()) {
      if (volume != VolumeState.OUTDATED) {
        volume = VolumeState.OUTDATED;
        store();
      }
      return Optional.of("it lacks records of: " + names(lacking, MAX_RECOVERED, " "));
    }
    if (doubtful.isEmpty()) {
      return incomplete;
    }
    Set<Integer> unread = new TreeSet<>();
    doubtful.forEach(one -> unread.addAll(compared.unread(one.name)));
    String reason = "not all other replicas respond for " + some(doubtful);
    Map<Integer, String> running = running(unread, cluster, peers);
    if (!running.isEmpty()) {
      return Optional.of(reason + failures(running));
    }
    return whileDown(reason).or(() -> incomplete);
  }

  /** Stores the verdict. It holds in this container even if the volume is full. */
  private void store() {
    try {
      logs.markOutdated();
    } catch (IOException e) {
      System.out.println("WARN The volume can't be marked as outdated: " + e);
    }
  }

  /**
   * Returns those of some brokers that aren't known to be down. A registration lasts while there is
   * no quorum, so a voter relies on it only for a limited time.
   */
  private Map<Integer, String> running(Set<Integer> brokers, ClusterView cluster, Peers peers) {
    Map<Integer, String> running = new TreeMap<>();
    if (!isVoter || now.compareTo(VolumeState.MAX_WAIT_FOR_OTHERS) < 0) {
      cluster
          .brokers
          .keySet()
          .forEach(id -> running.put(id, "it is registered, but can't be reached"));
    }
    running.putAll(peers.running());
    running.keySet().retainAll(brokers);
    return running;
  }

  /** Returns the reason, unless the broker has waited long enough for brokers that are down. */
  private Optional<String> whileDown(String reason) {
    down = reason;
    Duration first = Objects.requireNonNullElse(firstDown, now);
    Duration since = Objects.requireNonNullElse(downSince, now);
    firstDown = first;
    downSince = since;
    return volume.waitsAfter(now.minus(first)) || now.minus(since).compareTo(CONFIRMATION) < 0
        ? Optional.of(reason)
        : Optional.empty();
  }

  /** Returns the partitions that Kafka could give the broker by their rules of election. */
  private List<PartitionState> elected(List<PartitionState> possible, Peers peers)
      throws IOException {
    return possible.isEmpty() ? possible : couldLead(peers.withElections(possible));
  }

  private List<PartitionState> couldLead(List<PartitionState> partitions) {
    return select(
        partitions,
        one -> {
          boolean couldLead =
              EmptyLeader.isPossible(
                  broker, one.leader, one.replicas, one.inSync, one.lastLeaders, one.allowsUnclean);
          return volume == VolumeState.EMPTY
              ? couldLead
              : OutdatedLeader.isPossible(broker, one.leader, one.inSync, couldLead);
        });
  }

  private OutdatedLeader compare(List<PartitionState> partitions, Peers peers) throws IOException {
    Map<String, LogPosition> ends = new HashMap<>();
    Map<Integer, Map<String, Integer>> epochs = new TreeMap<>();
    for (PartitionState partition : partitions) {
      LogPosition end = logs.end(partition.name, partition.topicId);
      ends.put(partition.name, end);
      for (int other : partition.replicas) {
        if (other != broker) {
          epochs.computeIfAbsent(other, first -> new HashMap<>()).put(partition.name, end.epoch());
        }
      }
    }
    OutdatedLeader compared = new OutdatedLeader(ends);
    epochs.forEach(
        (other, own) -> compared.compare(other, own.keySet(), peers.highWatermarks(other, own)));
    return compared;
  }

  /**
   * Doubts a list that lacks partitions of this volume. A new controller with ZooKeeper sends the
   * brokers first, and the partitions in later batches. A KRaft broker responds only with all.
   */
  private Optional<String> whyIncomplete(List<PartitionState> partitions) throws IOException {
    if (!usesZooKeeper) {
      return Optional.empty();
    }
    if (partitions.size() != listed) {
      listed = partitions.size();
      listedSince = now;
    }
    Set<String> missing = new HashSet<>(logs.partitions());
    partitions.forEach(partition -> missing.remove(partition.name));
    return (volume != VolumeState.EMPTY && missing.isEmpty())
            || now.minus(listedSince)
                    .compareTo(partitions.isEmpty() ? SETTLING_WITHOUT_TOPICS : SETTLING)
                >= 0
        ? Optional.empty()
        : Optional.of("the other brokers may not know all partitions yet");
  }

  private static List<PartitionState> select(
      List<PartitionState> partitions, Predicate<PartitionState> which) {
    return partitions.stream().filter(which).collect(Collectors.toList());
  }

  private static String failures(Map<Integer, String> brokers) {
    return brokers.entrySet().stream()
        .limit(MAX_NAMES)
        .map(one -> "; broker " + one.getKey() + ": " + one.getValue())
        .collect(Collectors.joining());
  }

  private static String some(List<PartitionState> partitions) {
    return partitions.size() + " partitions, such as " + names(partitions, MAX_NAMES, ", ");
  }

  private static String names(List<PartitionState> partitions, int limit, String separator) {
    return partitions.stream()
        .map(partition -> partition.name)
        .sorted()
        .limit(limit)
        .collect(Collectors.joining(separator));
  }
}
