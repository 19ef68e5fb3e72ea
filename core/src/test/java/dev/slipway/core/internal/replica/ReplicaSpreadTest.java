package dev.slipway.core.internal.replica;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ReplicaSpreadTest {
  private static final Map<Integer, String> THREE_BROKERS = brokers(3, 0);

  /**
   * Returns the given number of brokers, assigned to the racks in turn. With zero racks they have
   * none.
   */
  private static Map<Integer, String> brokers(int count, int racks) {
    return IntStream.range(0, count)
        .boxed()
        .collect(
            toMap(
                Function.identity(),
                broker -> racks == 0 ? "" : "rack-" + broker % racks,
                (one, other) -> one,
                TreeMap::new));
  }

  private static PartitionReplicas partition(int number, Integer... brokers) {
    return new PartitionReplicas("orders", number, List.of(brokers), 1_000 - number);
  }

  @Test
  void keepsValidAssignments() {
    assertThat(ReplicaSpread.within(List.of(partition(0, 0, 1), partition(1, 2, 0)), THREE_BROKERS))
        .isEmpty();
    assertThat(ReplicaSpread.even(List.of(partition(0, 0, 1), partition(1, 2, 0)), THREE_BROKERS))
        .isEmpty();
  }

  @Test
  void movesOnlyReplicasOfRemovedBrokers() {
    List<PartitionReplicas> existing =
        List.of(partition(0, 0, 1), partition(1, 3, 1), partition(2, 1, 3));

    assertThat(ReplicaSpread.within(existing, THREE_BROKERS))
        .extracting(PartitionReplicas::toString)
        .containsExactly("orders-1 on [2, 1]", "orders-2 on [1, 0]");
  }

  @Test
  void refusesMoreReplicasThanBrokers() {
    assertThatThrownBy(() -> ReplicaSpread.within(List.of(partition(0, 0, 1, 2, 3)), brokers(3, 0)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage(
            "orders-0 on [0, 1, 2, 3] can't have more replicas than there are brokers (expected: at most 3 replicas)");
  }

  @Test
  void addsAndRemovesReplicasByRack() {
    List<PartitionReplicas> existing = List.of(partition(0, 0), partition(1, 1, 3, 2));

    assertThat(ReplicaSpread.copied(existing, brokers(4, 2), Map.of("orders", 2)))
        .extracting(PartitionReplicas::toString)
        .containsExactly("orders-0 on [0, 1]", "orders-1 on [1, 2]");
    assertThat(ReplicaSpread.copied(existing, brokers(4, 2), Map.of("others", 2))).isEmpty();
  }

  @Test
  void removesReplicasOfMissingBrokersFirst() {
    List<PartitionReplicas> existing = List.of(partition(0, 0, 1, 7), partition(1, 1, 7, 0));

    assertThat(ReplicaSpread.copied(existing, brokers(3, 3), Map.of("orders", 2)))
        .extracting(PartitionReplicas::toString)
        .containsExactly("orders-0 on [0, 1]", "orders-1 on [1, 0]");
  }

  @Test
  void movesSmallestPartitionToNewBroker() {
    List<PartitionReplicas> existing =
        List.of(partition(0, 0), partition(1, 0), partition(2, 1), partition(3, 1));

    assertThat(ReplicaSpread.even(existing, THREE_BROKERS))
        .extracting(PartitionReplicas::toString)
        .containsExactly("orders-3 on [2]");
  }

  /**
   * Returns the seeds for random clusters. A seed decides the partitions, replicas, racks and
   * leaving brokers.
   */
  static IntStream seeds() {
    return IntStream.range(0, 300);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void balancesReplicasAndSeparatesRacks(int seed) {
    Random random = new Random(seed);
    int brokers = 3 + random.nextInt(6);
    int racks = random.nextInt(4);
    int replicationFactor = 1 + random.nextInt(3);
    Map<Integer, String> all = brokers(brokers, racks);
    List<PartitionReplicas> existing = new ArrayList<>();
    for (int i = 0; i < 1 + random.nextInt(60); i++) {
      List<Integer> ids = new ArrayList<>(all.keySet());
      Collections.shuffle(ids, random);
      existing.add(partition(i, ids.subList(0, replicationFactor).toArray(Integer[]::new)));
    }

    List<PartitionReplicas> even = apply(ReplicaSpread.even(existing, all), existing);

    assertThat(even).allSatisfy(partition -> assertReplicationFactor(partition, replicationFactor));
    if (racks == 0) {
      assertThat(spread(even, all, PartitionReplicas::brokers)).isLessThan(2);
    }
    assertThat(shared(even, all)).isLessThanOrEqualTo(shared(existing, all));
    assertThat(ReplicaSpread.even(even, all)).as("changes to a balanced assignment").isEmpty();

    Map<Integer, String> fewer = new TreeMap<>(all);
    fewer.remove(brokers - 1);
    if (replicationFactor < brokers) {
      List<PartitionReplicas> left = apply(ReplicaSpread.within(even, fewer), even);

      assertThat(left)
          .allSatisfy(partition -> assertReplicationFactor(partition, replicationFactor));
      assertThat(left).noneMatch(partition -> partition.brokers().contains(brokers - 1));
    }
  }

  private static void assertReplicationFactor(PartitionReplicas partition, int replicationFactor) {
    assertThat(new HashSet<>(partition.brokers())).hasSize(replicationFactor);
    assertThat(partition.brokers()).hasSize(replicationFactor);
  }

  private static List<PartitionReplicas> apply(
      List<PartitionReplicas> changed, List<PartitionReplicas> existing) {
    Map<Integer, PartitionReplicas> now = new TreeMap<>();
    existing.forEach(partition -> now.put(partition.partition(), partition));
    changed.forEach(partition -> now.put(partition.partition(), partition));
    return List.copyOf(now.values());
  }

  /** Returns the difference between the largest and the smallest number on a broker. */
  private static int spread(
      List<PartitionReplicas> partitions,
      Map<Integer, String> brokers,
      Function<PartitionReplicas, List<Integer>> counted) {
    List<Integer> counts =
        brokers.keySet().stream()
            .map(broker ->
                (int)
                    partitions.stream()
                        .filter(partition -> counted.apply(partition).contains(broker))
                        .count())
            .toList();
    return Collections.max(counts) - Collections.min(counts);
  }

  /** Returns the number of replicas that share a rack with another one of their partition. */
  private static long shared(List<PartitionReplicas> partitions, Map<Integer, String> brokers) {
    return partitions.stream()
        .mapToLong(partition ->
            partition.brokers().size()
                - partition.brokers().stream()
                    .map(broker -> rack(broker, brokers))
                    .distinct()
                    .count())
        .sum();
  }

  /** Returns the rack of a broker. A broker without one counts as a separate rack. */
  private static String rack(Integer broker, Map<Integer, String> brokers) {
    String rack = brokers.getOrDefault(broker, "");
    return rack.isEmpty() ? "of " + broker : rack;
  }

  @Test
  void spreadsEveryPartitionOverAllRacks() {
    Map<Integer, String> racks = brokers(9, 3);
    Random random = new Random(1);
    List<PartitionReplicas> existing = new ArrayList<>();
    for (int number = 0; number < 200; number++) {
      List<Integer> brokers = new ArrayList<>(racks.keySet());
      Collections.shuffle(brokers, random);
      existing.add(new PartitionReplicas("orders", number, brokers.subList(0, 2 + number % 3), 0));
    }

    ReplicaSpread.even(existing, racks).forEach(move -> existing.set(move.partition(), move));

    assertThat(existing)
        .allSatisfy(partition ->
            assertThat(partition.brokers().stream().map(racks::get).distinct())
                .hasSize(Math.min(3, 2 + partition.partition() % 3)));
    assertThat(ReplicaSpread.even(existing, racks)).isEmpty();
  }
}
