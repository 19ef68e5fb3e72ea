package dev.slipway.admin.internal.client;

import static dev.slipway.admin.internal.request.TopicReader.ids;

import dev.slipway.admin.internal.request.KafkaRequests;
import dev.slipway.admin.internal.request.Response;
import dev.slipway.admin.internal.request.TopicReader;
import dev.slipway.admin.internal.request.TopicWriter;
import dev.slipway.core.internal.admin.IncompleteOperationException;
import dev.slipway.core.internal.replica.PartitionReplicas;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.internal.time.WaitLimit;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.BrokerIdNotRegisteredException;
import org.apache.kafka.common.errors.NoReassignmentInProgressException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/** Moves replicas of partitions with Kafka's partition reassignments (KIP-455). */
final class KafkaReplicaAdmin {
  private static final Duration TOPICS_SETTLE = Duration.ofSeconds(10);

  /**
   * The number of partitions that move at the same time: enough to use the brokers' capacity, and
   * few enough that clients are still served.
   */
  private static final int AT_ONCE = 50;

  private final KafkaRequests kafka;
  private final TopicReader topics;

  /**
   * The last reassignments of this object. Brokers receive the new assignment one after the other,
   * some only after the reassignment has ended.
   */
  private final Map<TopicPartition, List<Integer>> sent = new HashMap<>();

  KafkaReplicaAdmin(KafkaRequests kafka) {
    this.kafka = kafka;
    this.topics = new TopicReader(kafka);
  }

  List<PartitionReplicas> partitions() {
    // Sizes are optional: they only serve to move the smallest partitions first.
    return awaitSettled(
        Response.of(() -> kafka.replicaSizes(racks().keySet())).orElse(unknown -> Map.of()));
  }

  List<PartitionReplicas> assignments() {
    return awaitSettled(Map.of());
  }

  private List<PartitionReplicas> awaitSettled(Map<TopicPartition, Long> sizes) {
    List<PartitionReplicas> seen =
        Deadline.exact(TOPICS_SETTLE)
            .pollRequest(
                // A topic that one broker lists and another lacks must not be left out of a drain.
                () ->
                    kafka
                        .eachWithin(WaitLimit.exact(TOPICS_SETTLE))
                        .retry(UnknownTopicOrPartitionException.class, () -> read(sizes))
                        .get(),
                partitions -> partitions.stream().allMatch(this::isAsSent));
    if (!seen.stream().allMatch(this::isAsSent)) {
      // The difference is not a delay, so another client has reassigned partitions.
      sent.clear();
    }
    return seen;
  }

  private boolean isAsSent(PartitionReplicas seen) {
    return seen.brokers().equals(sent.getOrDefault(key(seen), seen.brokers()));
  }

  private List<PartitionReplicas> read(Map<TopicPartition, Long> sizes) {
    Map<TopicPartition, List<Integer>> moves = topics.moves();
    List<PartitionReplicas> partitions = new ArrayList<>();
    TopicReader.partitions(topics.describe(topics.names()))
        .forEach((key, partition) ->
            partitions.add(
                new PartitionReplicas(
                    key.topic(),
                    key.partition(),
                    moves.getOrDefault(key, ids(partition.replicas())),
                    sizes.getOrDefault(key, 0L))));
    return partitions;
  }

  Map<Integer, String> racks() {
    return kafka.brokers().stream()
        .collect(
            Collectors.toMap(
                Node::id,
                node -> Objects.requireNonNullElse(node.rack(), ""),
                (one, other) -> one,
                TreeMap::new));
  }

  Set<String> withOwnMinimum() {
    Map<String, ConfigEntry> minimums =
        topics.setting(topics.names(), TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG);
    minimums.values().removeIf(minimum -> !TopicReader.isOwn(minimum));
    return minimums.keySet();
  }

  void place(List<PartitionReplicas> partitions, Duration limit, IntConsumer left) {
    // Also waits for unfinished reassignments of an earlier call or another client.
    Map<TopicPartition, List<Integer>> begun = topics.moves();
    sent.putAll(begun);
    place(partitions, begun.keySet(), limit, left);
  }

  /** Moves replicas of some topics. It waits for all moves of these topics, and for no others. */
  void placeTopics(Set<String> names, List<PartitionReplicas> partitions, Duration limit) {
    Map<TopicPartition, List<Integer>> begun = new HashMap<>(topics.moves());
    begun.keySet().removeIf(partition -> !names.contains(partition.topic()));
    sent.putAll(begun);
    place(partitions, begun.keySet(), limit, left -> {});
  }

  /**
   * Moves replicas, and returns when they are in place.
   *
   * @param awaited further partitions whose moves have to end
   */
  void place(
      List<PartitionReplicas> partitions,
      Set<TopicPartition> awaited,
      Duration limit,
      IntConsumer left) {
    Deadline deadline = Deadline.exact(limit);
    Queue<PartitionReplicas> waiting = new ArrayDeque<>(partitions);
    Set<TopicPartition> moving = new HashSet<>(awaited);
    AtomicInteger reported = new AtomicInteger();
    CopyProgress progress = new CopyProgress(kafka, limit);
    int unfinished =
        deadline.pollRequest(
            () -> {
              if (reported.get() > 0) {
                moving.retainAll(
                    kafka
                        .await(
                            kafka
                                .admin()
                                .listPartitionReassignments(Set.copyOf(moving))
                                .reassignments())
                        .keySet());
              }
              while (moving.size() < AT_ONCE && !waiting.isEmpty()) {
                PartitionReplicas next = waiting.remove();
                if (begin(key(next), next.brokers())) {
                  moving.add(key(next));
                }
              }
              int now = moving.size() + waiting.size();
              boolean hasChanged = reported.getAndSet(now) != now;
              if (hasChanged) {
                progress.restart();
              }
              if (hasChanged || (now > 0 && !deadline.passed() && progress.hasAdvanced(moving))) {
                deadline.restart();
                left.accept(now);
              }
              return now;
            },
            now -> now == 0);
    if (unfinished > 0) {
      throw new IncompleteOperationException(unfinished + " partitions are still being reassigned");
    }
    electPreferred(partitions);
  }

  /** Starts a reassignment, and returns false if the partition is deleted. */
  private boolean begin(TopicPartition partition, List<Integer> brokers) {
    Response<Void> response =
        kafka.response(
            kafka
                .admin()
                .alterPartitionReassignments(
                    Map.of(partition, Optional.of(new NewPartitionReassignment(brokers))))
                .all());
    if (response.is(UnknownTopicOrPartitionException.class)) {
      return false;
    }
    response.get();
    sent.put(partition, brokers);
    return true;
  }

  /** Cancels running reassignments, and returns the topics of the selected ones that go on. */
  Set<String> cancel(Predicate<PartitionReplicas> which) {
    Map<TopicPartition, Reassignments.Move> moves = new Reassignments(kafka).read();
    moves.values().removeIf(move -> !which.test(move.next()));
    if (moves.isEmpty()) {
      return Set.of();
    }
    Set<Integer> running = racks().keySet();
    Map<TopicPartition, TopicPartitionInfo> partitions = topics.partitions();
    Set<String> going = new TreeSet<>();
    moves.forEach((key, move) -> {
      TopicPartitionInfo partition = partitions.get(key);
      if (partition != null && move.canBeCanceled(running, ids(partition.isr()))) {
        cancel(key, move.former());
      } else {
        going.add(key.topic());
      }
    });
    awaitSettled(Map.of());
    return Collections.unmodifiableSet(going);
  }

  private void cancel(TopicPartition partition, List<Integer> former) {
    Response<Void> response =
        kafka.response(
            kafka.admin().alterPartitionReassignments(Map.of(partition, Optional.empty())).all());
    if (!response.is(NoReassignmentInProgressException.class)
        && !response.is(UnknownTopicOrPartitionException.class)) {
      response.get();
      sent.put(partition, former);
    }
  }

  private static TopicPartition key(PartitionReplicas partition) {
    return new TopicPartition(partition.topic(), partition.partition());
  }

  void electPreferred(List<PartitionReplicas> partitions) {
    elect(partitions.stream().map(KafkaReplicaAdmin::key).toList());
  }

  private void elect(Collection<TopicPartition> partitions) {
    // A preferred leader that can't be elected yet is no failure: the response has its error.
    kafka.inBatches(
        partitions,
        partition -> 1,
        batch ->
            kafka.admin().electLeaders(ElectionType.PREFERRED, Set.copyOf(batch)).partitions());
  }

  List<PartitionReplicas> ledBy(int broker) {
    return select(partition ->
        partition.replicas().get(0).id() == broker && TopicReader.leader(partition) == broker);
  }

  int changeLeadersOf(int follower) {
    Set<TopicPartition> moving = topics.moves().keySet();
    Map<TopicPartition, List<Integer>> orders = new HashMap<>();
    topics
        .partitions()
        .forEach((key, partition) -> {
          List<Integer> order = ids(partition.replicas());
          List<Integer> inSync = ids(partition.isr());
          Optional<Integer> next =
              inSync.stream().filter(id -> id != TopicReader.leader(partition)).findFirst();
          if (order.contains(follower)
              && !inSync.contains(follower)
              && next.isPresent()
              && !moving.contains(key)) {
            orders.put(key, order);
            begin(key, Stream.concat(next.stream(), order.stream()).distinct().toList());
          }
        });
    elect(orders.keySet());
    orders.forEach(this::begin);
    return orders.size();
  }

  List<String> inSyncOnlyOn(Set<Integer> brokers) {
    return select(partition ->
            partition.replicas().stream().anyMatch(node -> brokers.contains(node.id()))
                && partition.isr().stream().allMatch(node -> brokers.contains(node.id())))
        .stream()
        .map(PartitionReplicas::name)
        .toList();
  }

  List<PartitionReplicas> leaderless() {
    return select(partition -> TopicReader.leader(partition) < 0);
  }

  private List<PartitionReplicas> select(Predicate<TopicPartitionInfo> which) {
    List<PartitionReplicas> selected = new ArrayList<>();
    topics
        .partitions()
        .forEach((key, partition) -> {
          if (which.test(partition)) {
            selected.add(
                new PartitionReplicas(key.topic(), key.partition(), ids(partition.replicas()), 0));
          }
        });
    return selected;
  }

  void throttle(Collection<String> topics, long bytesPerSecond) {
    // The brokers' rate is set last, because the throttle needs both, the topics' replicas and the
    // rate.
    limitTopics(topics, Optional.of("*"));
    limitBrokers(Optional.of("" + bytesPerSecond));
  }

  void unthrottle(Collection<String> topics) {
    limitBrokers(Optional.empty());
    limitTopics(topics, Optional.empty());
  }

  private void limitTopics(Collection<String> topics, Optional<String> replicas) {
    Map<String, Map<String, Optional<String>>> changes = new HashMap<>();
    topics.forEach(topic -> changes.put(topic, throttled("replicas", replicas)));
    new TopicWriter(kafka)
        .configure(changes)
        .values()
        .forEach(response -> response.unless(UnknownTopicOrPartitionException.class));
  }

  private void limitBrokers(Optional<String> rate) {
    Map<ConfigResource, Map<String, Optional<String>>> changes = new HashMap<>();
    for (int broker : racks().keySet()) {
      changes.put(
          new ConfigResource(ConfigResource.Type.BROKER, "" + broker), throttled("rate", rate));
    }
    kafka.configure(changes).values().forEach(Response::get);
  }

  /** Returns a setting for leaders and for followers, which Kafka limits separately. */
  private static Map<String, Optional<String>> throttled(String what, Optional<String> value) {
    return Map.of(
        "leader.replication.throttled." + what,
        value,
        "follower.replication.throttled." + what,
        value);
  }

  void unregister(int broker) {
    Response<Void> response = kafka.response(kafka.admin().unregisterBroker(broker).all());
    if (!response.is(UnsupportedVersionException.class)) {
      response.unless(BrokerIdNotRegisteredException.class);
    }
  }
}
