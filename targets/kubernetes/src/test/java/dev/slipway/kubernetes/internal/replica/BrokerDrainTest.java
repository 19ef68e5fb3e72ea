package dev.slipway.kubernetes.internal.replica;

import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.planning.Planner;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.replica.PartitionReplicas;
import dev.slipway.core.replica.ReplicaAdmin;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class BrokerDrainTest {
  private static final Map<Integer, String> THREE = Map.of(0, "", 1, "", 2, "");

  /** Returns the removal of the last broker, after which so many remain. */
  private static BrokerDrain drain(int remaining) {
    ClusterSpec spec =
        ClusterSpec.builder()
            .kraft(kraft -> kraft.controllers(1))
            .kafka(kafka -> kafka.brokers(remaining).zonesAsRacks())
            .build();
    return new BrokerDrain(
        Planner.plan(spec, KubernetesFacts.builder().clusterId("any").build()),
        List.of(remaining),
        Set.of("added"));
  }

  private static PartitionReplicas partition(String topic, Integer... brokers) {
    return new PartitionReplicas(topic, 0, List.of(brokers), 0);
  }

  private static void assertRefused(
      BrokerDrain drain,
      Map<Integer, String> racks,
      FailureCode code,
      PartitionReplicas... partitions) {
    ReplicaAdmin onlyRacks =
        (ReplicaAdmin)
            Proxy.newProxyInstance(
                ReplicaAdmin.class.getClassLoader(),
                new Class<?>[] {ReplicaAdmin.class},
                (proxy, method, arguments) -> racks);
    assertThatThrownBy(() -> drain.check(onlyRacks, List.of(partitions)))
        .isInstanceOf(ApplyException.class)
        .satisfies(hasCode(code));
  }

  @Test
  void removesReplicasAddedWithMoreBrokers() {
    assertThat(
            drain(2)
                .moves(
                    List.of(
                        partition("__consumer_offsets", 2, 1, 0),
                        partition("added", 1, 2, 0),
                        partition("orders", 2, 0),
                        partition("stays", 1, 0)),
                    THREE))
        .extracting(PartitionReplicas::toString)
        .containsExactlyInAnyOrder(
            "__consumer_offsets-0 on [1, 0]", "added-0 on [1, 0]", "orders-0 on [0, 1]");
  }

  @Test
  void refusesToReduceReplicasOfOtherTopics() {
    assertRefused(drain(2), THREE, FailureCode.UNSUPPORTED_CHANGE, partition("orders", 0, 1, 2));
  }

  @Test
  void refusesWhileRemainingBrokerIsDown() {
    assertRefused(drain(2), Map.of(0, "", 2, ""), FailureCode.NODES_NOT_READY);
  }

  @Test
  void refusesToEmptyRack() {
    assertRefused(drain(3), Map.of(0, "a", 1, "b", 2, "a", 3, "c"), FailureCode.UNSUPPORTED_CHANGE);
    assertThat(BrokerDrain.emptiedRacks(Map.of(0, "a", 1, "b", 2, "c", 3, "a"), List.of(0, 1, 2)))
        .isEmpty();
    assertThat(BrokerDrain.emptiedRacks(Map.of(0, "a", 1, "b", 2, "c"), List.of(0, 1))).isEmpty();
  }
}
