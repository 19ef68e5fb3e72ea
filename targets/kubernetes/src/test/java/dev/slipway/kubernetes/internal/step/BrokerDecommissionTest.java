package dev.slipway.kubernetes.internal.step;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.replica.PartitionReplicas;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class BrokerDecommissionTest {
  private static final Map<Integer, String> TWO_BROKERS = Map.of(0, "", 1, "");

  private static PartitionReplicas partition(String topic, Integer... brokers) {
    return new PartitionReplicas(topic, 0, List.of(brokers), 0);
  }

  @Test
  void removesReplicasAddedWithMoreBrokers() {
    assertThat(
            BrokerDecommission.moves(
                List.of(
                    partition("__consumer_offsets", 2, 1, 0),
                    partition("added", 1, 2, 0),
                    partition("orders", 2, 0),
                    partition("stays", 1, 0)),
                TWO_BROKERS,
                Set.of("added")))
        .extracting(PartitionReplicas::toString)
        .containsExactlyInAnyOrder(
            "__consumer_offsets-0 on [1, 0]", "added-0 on [1, 0]", "orders-0 on [0, 1]");
  }

  @Test
  void refusesToReduceReplicasOfOtherTopics() {
    assertThatThrownBy(
            () ->
                BrokerDecommission.moves(
                    List.of(partition("orders", 0, 1, 2)), TWO_BROKERS, Set.of("added")))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("orders-0 on [0, 1, 2] (expected: at most 2 replicas)");
  }

  @Test
  void findsRacksThatLoseTheirLastBroker() {
    assertThat(
            BrokerDecommission.emptiedRacks(
                Map.of(0, "a", 1, "b", 2, "a", 3, "c"), List.of(0, 1, 2)))
        .containsExactly("c");
    assertThat(
            BrokerDecommission.emptiedRacks(
                Map.of(0, "a", 1, "b", 2, "c", 3, "a"), List.of(0, 1, 2)))
        .isEmpty();
    assertThat(BrokerDecommission.emptiedRacks(Map.of(0, "a", 1, "b", 2, "c"), List.of(0, 1)))
        .isEmpty();
  }
}
