package dev.slipway.core.internal.replica;

import static dev.slipway.core.planning.Samples.KUBERNETES;
import static dev.slipway.core.planning.Samples.kafka;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.planning.Planner;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MissingReplicasTest {
  private static MissingReplicas missing(
      int brokers, boolean fromOneBroker, Consumer<KafkaSpec.Builder> more) {
    return MissingReplicas.of(
        Planner.plan(kafka(more.andThen(kafka -> kafka.brokers(brokers))), KUBERNETES),
        fromOneBroker);
  }

  private static List<String> among(
      int brokers,
      boolean fromOneBroker,
      Set<String> withOwnMinimum,
      PartitionReplicas... existing) {
    return missing(brokers, fromOneBroker, kafka -> {})
        .among(List.of(existing), brokers(brokers), withOwnMinimum)
        .stream()
        .map(PartitionReplicas::toString)
        .toList();
  }

  private static Map<Integer, String> brokers(int count) {
    return IntStream.range(0, count)
        .boxed()
        .collect(Collectors.toMap(id -> id, id -> "", (one, other) -> one, TreeMap::new));
  }

  private static PartitionReplicas partition(String topic, int number, Integer... brokers) {
    return new PartitionReplicas(topic, number, List.of(brokers), 0);
  }

  @Test
  void addsReplicaIfHigherMinimumBlocksTopic() {
    assertThat(
            among(3, false, Set.of(), partition("orders", 0, 0, 1), partition("orders", 1, 1, 0)))
        .containsExactly("orders-0 on [0, 1, 2]", "orders-1 on [1, 0, 2]");
    assertThat(among(2, false, Set.of(), partition("orders", 0, 0, 1))).isEmpty();
    assertThat(among(4, false, Set.of(), partition("orders", 0, 0, 1, 2))).isEmpty();
  }

  @Test
  void excludesTopicsWithOwnMinimumOrOneReplica() {
    assertThat(
            among(
                3,
                false,
                Set.of("strict"),
                partition("strict", 0, 0, 1),
                partition("single", 0, 1),
                partition("__slipway_probe", 0, 0, 1)))
        .isEmpty();
  }

  @Test
  void includesDefaultReplicasAfterSingleBroker() {
    assertThat(among(2, true, Set.of(), partition("orders", 0, 0)))
        .containsExactly("orders-0 on [0, 1]");
    assertThat(among(4, true, Set.of(), partition("orders", 0, 0)))
        .containsExactly("orders-0 on [0, 1, 2]");
  }

  @Test
  void followsSettingsOfInternalTopics() {
    assertThat(
            among(
                3,
                false,
                Set.of("__transaction_state"),
                partition("__consumer_offsets", 0, 0),
                partition("__transaction_state", 0, 0, 1)))
        .containsExactly("__consumer_offsets-0 on [0, 2, 1]", "__transaction_state-0 on [0, 1, 2]");
  }

  @Test
  void followsReplicasOfPlannedTopics() {
    MissingReplicas missing =
        missing(3, true, kafka -> kafka.topic("one", topic -> topic.replicas(1)).topic("all"));

    assertThat(
            missing.among(
                List.of(partition("all", 0, 0), partition("one", 0, 0)), brokers(3), Set.of()))
        .extracting(PartitionReplicas::toString)
        .containsExactly("all-0 on [0, 1, 2]");
  }

  @Test
  void neverRemovesReplicas() {
    assertThat(
            among(
                4,
                false,
                Set.of(),
                partition("__consumer_offsets", 0, 0, 1, 2, 3),
                partition("uneven", 0, 0, 1, 2, 3),
                partition("uneven", 1, 0, 1)))
        .containsExactly("uneven-1 on [0, 1, 2, 3]");
  }

  @Test
  void neverExceedsNumberOfBrokers() {
    assertThat(
            missing(3, true, kafka -> {})
                .among(List.of(partition("orders", 0, 0)), brokers(2), Set.of()))
        .extracting(PartitionReplicas::toString)
        .containsExactly("orders-0 on [0, 1]");
  }

  @Test
  void includesInternalTopicsWithOutdatedMinimum() {
    Set<String> own = Set.of("__transaction_state", "strict");

    assertThat(missing(3, true, kafka -> {}).withOutdatedMinimum(own))
        .containsExactly("__transaction_state");
    assertThat(missing(3, true, kafka -> {}).withOutdatedMinimum(Set.of("strict"))).isEmpty();
    assertThat(
            missing(3, true, kafka -> kafka.setting("transaction.state.log.min.isr", "1"))
                .withOutdatedMinimum(own))
        .isEmpty();
  }
}
