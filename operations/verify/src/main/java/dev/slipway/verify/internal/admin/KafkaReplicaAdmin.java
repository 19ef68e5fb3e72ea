package dev.slipway.verify.internal.admin;

import static dev.slipway.verify.internal.admin.KafkaAdmin.answer;

import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.replica.PartitionReplicas;
import dev.slipway.core.replica.ReplicaAdmin;
import dev.slipway.verify.internal.request.Batches;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.BrokerIdNotRegisteredException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/** Moves replicas of partitions with Kafka's partition reassignments (KIP-455). */
final class KafkaReplicaAdmin implements ReplicaAdmin {
  private static final Duration TOPICS_SETTLE = Duration.ofSeconds(10);

  /**
   * The number of partitions that move at the same time: enough to use the brokers' capacity, and
   * few enough that clients are still served.
   */
  private static final int AT_ONCE = 50;

  private final Admin admin;

  /**
   * The last reassignments of this object. Brokers receive the new assignment one after the other,
   * some only after the reassignment has ended.
   */
  private final Map<TopicPartition, List<Integer>> sent = new HashMap<>();

  KafkaReplicaAdmin(Admin admin) {
    this.admin = admin;
  }

  @Override
  public List<PartitionReplicas> partitions() {
    Deadline deadline = Deadline.exact(TOPICS_SETTLE);
    try {
      List<PartitionReplicas> seen =
          deadline.pollRequest(
              // A topic can be deleted between the two requests of a check.
              () ->
                  deadline.retryRequest(
                      this::check, UnknownTopicOrPartitionException.class::isInstance),
              partitions -> partitions.stream().allMatch(this::isAsSent));
      if (!seen.stream().allMatch(this::isAsSent)) {
        // The difference is not a delay, so another client has reassigned partitions.
        sent.clear();
      }
      return seen;
    } catch (ExecutionException | TimeoutException e) {
      throw KafkaAdmin.failure(e);
    }
  }

  private boolean isAsSent(PartitionReplicas seen) {
    return seen.brokers().equals(sent.getOrDefault(key(seen), seen.brokers()));
  }

  private List<PartitionReplicas> check() throws ExecutionException, TimeoutException {
    Collection<String> topics =
        answer(admin.listTopics(new ListTopicsOptions().listInternal(true)).names());
    Map<TopicPartition, PartitionReassignment> moving =
        answer(admin.listPartitionReassignments().reassignments());
    Map<TopicPartition, Long> sizes = sizes();
    List<PartitionReplicas> partitions = new ArrayList<>();
    for (TopicDescription topic : TopicReader.describe(admin, topics).values()) {
      for (TopicPartitionInfo partition : topic.partitions()) {
        TopicPartition key = new TopicPartition(topic.name(), partition.partition());
        partitions.add(
            new PartitionReplicas(
                topic.name(),
                partition.partition(),
                Optional.ofNullable(moving.get(key))
                    .map(KafkaReplicaAdmin::target)
                    .orElseGet(() -> partition.replicas().stream().map(Node::id).toList()),
                sizes.getOrDefault(key, 0L)));
      }
    }
    return partitions;
  }

  private static List<Integer> target(PartitionReassignment moving) {
    return moving.replicas().stream()
        .filter(broker -> !moving.removingReplicas().contains(broker))
        .toList();
  }

  /**
   * Returns the sizes of the partitions, or nothing if they are not available. They are optional:
   * they only serve to move the smallest partitions first.
   */
  private Map<TopicPartition, Long> sizes() {
    Map<TopicPartition, Long> sizes = new HashMap<>();
    try {
      for (Map<String, LogDirDescription> folders :
          answer(admin.describeLogDirs(racks().keySet()).allDescriptions()).values()) {
        for (LogDirDescription folder : folders.values()) {
          folder
              .replicaInfos()
              .forEach((partition, copy) -> sizes.merge(partition, copy.size(), Math::max));
        }
      }
      return sizes;
    } catch (ExecutionException | TimeoutException unknown) {
      return Map.of();
    }
  }

  @Override
  public Map<Integer, String> racks() {
    try {
      return answer(admin.describeCluster().nodes()).stream()
          .collect(
              Collectors.toMap(
                  Node::id,
                  node -> Objects.requireNonNullElse(node.rack(), ""),
                  (one, other) -> one,
                  TreeMap::new));
    } catch (ExecutionException | TimeoutException e) {
      throw KafkaAdmin.failure(e);
    }
  }

  @Override
  public Set<String> withOwnMinimum() {
    try {
      return TopicMinimums.own(
          admin, answer(admin.listTopics(new ListTopicsOptions().listInternal(true)).names()));
    } catch (ExecutionException | TimeoutException e) {
      throw KafkaAdmin.failure(e);
    }
  }

  @Override
  public void place(List<PartitionReplicas> partitions, Duration limit, IntConsumer left) {
    try {
      // Also waits for unfinished reassignments of an earlier call or another client.
      Map<TopicPartition, PartitionReassignment> begun =
          answer(admin.listPartitionReassignments().reassignments());
      begun.forEach((partition, reassignment) -> sent.put(partition, target(reassignment)));
      place(partitions, begun.keySet(), limit, left);
    } catch (ExecutionException | TimeoutException e) {
      throw KafkaAdmin.failure(e);
    }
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
    try {
      int unfinished =
          deadline.pollRequest(
              () -> {
                if (reported.get() > 0) {
                  moving.retainAll(
                      answer(admin.listPartitionReassignments(Set.copyOf(moving)).reassignments())
                          .keySet());
                }
                while (moving.size() < AT_ONCE && !waiting.isEmpty()) {
                  begin(waiting.remove()).ifPresent(moving::add);
                }
                int now = moving.size() + waiting.size();
                if (reported.getAndSet(now) != now) {
                  // The limit is that for the next partition, not for all.
                  deadline.restart();
                  left.accept(now);
                }
                return now;
              },
              now -> now == 0);
      if (unfinished > 0) {
        throw new IllegalStateException(unfinished + " partitions are still being reassigned");
      }
      lead(partitions);
    } catch (ExecutionException | TimeoutException e) {
      throw KafkaAdmin.failure(e);
    }
  }

  /** Starts a reassignment. The result is empty if the partition is deleted. */
  private Optional<TopicPartition> begin(PartitionReplicas partition)
      throws ExecutionException, TimeoutException {
    TopicPartition key = key(partition);
    try {
      answer(
          admin
              .alterPartitionReassignments(
                  Map.of(key, Optional.of(new NewPartitionReassignment(partition.brokers()))))
              .all());
      sent.put(key, partition.brokers());
      return Optional.of(key);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof UnknownTopicOrPartitionException) {
        return Optional.empty();
      }
      throw e;
    }
  }

  private static TopicPartition key(PartitionReplicas partition) {
    return new TopicPartition(partition.topic(), partition.partition());
  }

  @Override
  public void lead(List<PartitionReplicas> partitions) {
    Set<TopicPartition> keys =
        partitions.stream().map(KafkaReplicaAdmin::key).collect(Collectors.toSet());
    try {
      for (List<TopicPartition> batch : Batches.of(keys)) {
        // A preferred leader that can't be elected yet is no failure: the response has its error.
        answer(admin.electLeaders(ElectionType.PREFERRED, Set.copyOf(batch)).partitions());
      }
    } catch (ExecutionException | TimeoutException e) {
      throw KafkaAdmin.failure(e);
    }
  }

  @Override
  public List<PartitionReplicas> ledBy(int broker) {
    return select(
        partition ->
            partition.replicas().get(0).id() == broker
                && partition.leader() != null
                && partition.leader().id() == broker);
  }

  @Override
  public int changeLeadersOf(int follower) {
    Map<TopicPartition, List<Integer>> orders = new HashMap<>();
    List<PartitionReplicas> reordered = new ArrayList<>();
    try {
      Set<TopicPartition> moving =
          answer(admin.listPartitionReassignments().reassignments()).keySet();
      for (TopicDescription topic : TopicReader.all(admin)) {
        for (TopicPartitionInfo partition : topic.partitions()) {
          TopicPartition key = new TopicPartition(topic.name(), partition.partition());
          List<Integer> order = partition.replicas().stream().map(Node::id).toList();
          List<Integer> others =
              partition.isr().stream()
                  .filter(node -> !node.equals(partition.leader()))
                  .map(Node::id)
                  .toList();
          if (order.contains(follower)
              && partition.isr().stream().noneMatch(node -> node.id() == follower)
              && !others.isEmpty()
              && !moving.contains(key)) {
            orders.put(key, order);
            reordered.add(
                new PartitionReplicas(
                    topic.name(),
                    partition.partition(),
                    Stream.concat(Stream.of(others.get(0)), order.stream()).distinct().toList(),
                    0));
          }
        }
      }
      for (PartitionReplicas partition : reordered) {
        begin(partition);
      }
      lead(reordered);
      for (Map.Entry<TopicPartition, List<Integer>> order : orders.entrySet()) {
        begin(
            new PartitionReplicas(
                order.getKey().topic(), order.getKey().partition(), order.getValue(), 0));
      }
      return reordered.size();
    } catch (ExecutionException | TimeoutException e) {
      throw KafkaAdmin.failure(e);
    }
  }

  @Override
  public List<String> inSyncOnlyOn(Set<Integer> brokers) {
    return select(
            partition ->
                partition.replicas().stream().anyMatch(node -> brokers.contains(node.id()))
                    && partition.isr().stream().allMatch(node -> brokers.contains(node.id())))
        .stream()
        .map(partition -> key(partition).toString())
        .toList();
  }

  private List<PartitionReplicas> select(Predicate<TopicPartitionInfo> which) {
    List<PartitionReplicas> selected = new ArrayList<>();
    try {
      for (TopicDescription topic : TopicReader.all(admin)) {
        for (TopicPartitionInfo partition : topic.partitions()) {
          if (which.test(partition)) {
            selected.add(
                new PartitionReplicas(
                    topic.name(),
                    partition.partition(),
                    partition.replicas().stream().map(Node::id).toList(),
                    0));
          }
        }
      }
      return selected;
    } catch (ExecutionException | TimeoutException e) {
      throw KafkaAdmin.failure(e);
    }
  }

  @Override
  public void throttle(Collection<String> topics, long bytesPerSecond) {
    // The brokers' rate is set last, because the throttle needs both, the topics' replicas and the
    // rate.
    limit(ConfigResource.Type.TOPIC, topics, "replicas", Optional.of("*"));
    limit(ConfigResource.Type.BROKER, brokers(), "rate", Optional.of("" + bytesPerSecond));
  }

  @Override
  public void unthrottle(Collection<String> topics) {
    limit(ConfigResource.Type.BROKER, brokers(), "rate", Optional.empty());
    limit(ConfigResource.Type.TOPIC, topics, "replicas", Optional.empty());
  }

  private List<String> brokers() {
    return racks().keySet().stream().map(Object::toString).toList();
  }

  /** Sets or deletes the throttle for leaders and followers, which Kafka limits separately. */
  private void limit(
      ConfigResource.Type type, Collection<String> names, String what, Optional<String> value) {
    AlterConfigOp.OpType change =
        value.isPresent() ? AlterConfigOp.OpType.SET : AlterConfigOp.OpType.DELETE;
    List<AlterConfigOp> changes =
        Stream.of("leader", "follower")
            .map(side -> side + ".replication.throttled." + what)
            .map(key -> new AlterConfigOp(new ConfigEntry(key, value.orElse("")), change))
            .toList();
    try {
      for (List<String> batch : Batches.of(names, name -> changes.size())) {
        Map<ConfigResource, Collection<AlterConfigOp>> all = new HashMap<>();
        batch.forEach(name -> all.put(new ConfigResource(type, name), changes));
        for (KafkaFuture<Void> changed : admin.incrementalAlterConfigs(all).values().values()) {
          unlessGone(changed);
        }
      }
    } catch (ExecutionException | TimeoutException e) {
      throw KafkaAdmin.failure(e);
    }
  }

  private static void unlessGone(KafkaFuture<Void> changed)
      throws ExecutionException, TimeoutException {
    try {
      answer(changed);
    } catch (ExecutionException e) {
      if (!(e.getCause() instanceof UnknownTopicOrPartitionException)) {
        throw e;
      }
    }
  }

  @Override
  public void forget(int broker) {
    try {
      answer(admin.unregisterBroker(broker).all());
    } catch (ExecutionException | TimeoutException e) {
      if (!(e.getCause() instanceof UnsupportedVersionException
          || e.getCause() instanceof BrokerIdNotRegisteredException)) {
        throw KafkaAdmin.failure(e);
      }
    }
  }
}
