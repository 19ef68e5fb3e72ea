package dev.slipway.kubernetes.internal.step.replica;

import static dev.slipway.kubernetes.internal.step.difference.TestClusters.refusal;
import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.internal.replica.PartitionReplicas;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.planning.Planner;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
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

    assertThatThrownBy(() -> drain.check(racks, List.of(), List.of(partitions)))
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

  @Test
  void acceptsTopicsThatFitOrMayLoseReplicas() {
    assertThat(
            refusal(() ->
                drain(2)
                    .check(
                        THREE,
                        List.of(),
                        List.of(
                            partition("orders", 1, 2),
                            partition("added", 0, 1, 2),
                            partition(ClusterPlan.PROBE_TOPIC, 0, 1, 2)))))
        .isEmpty();
    assertThat(
            refusal(() -> drain(2).check(THREE, List.of(), List.of(partition("orders", 0, 1, 2)))))
        .contains("Cluster 'kafka': ", "orders: 3 (expected: at most 2)");
    assertThat(
            refusal(
                () -> drain(3).check(Map.of(0, "a", 1, "b", 2, "a", 3, "c"), List.of(), List.of())))
        .contains("rack c would", "broker 3 is in c");
  }

  @Test
  void refusesToRemoveLastReplicaInSync() {
    assertThat(refusal(() -> drain(2).check(Map.of(0, "", 1, ""), List.of("orders-0"), List.of())))
        .startsWith("DATA_AT_RISK")
        .contains("(id 2)", "orders-0");
  }

  @Test
  void refusesToLoseRecordsOfUsers() {
    assertThat(refusal(() -> drain(1).requireNoRecords(List.of(partition("orders", 0)))))
        .startsWith("DATA_AT_RISK")
        .contains("topic orders");
    assertThat(
            refusal(() ->
                drain(1)
                    .requireNoRecords(
                        List.of(
                            partition("__consumer_offsets", 0),
                            partition(ClusterPlan.PROBE_TOPIC, 0)))))
        .isEmpty();
  }

  @Test
  void movesNothingWhileRemainingBrokerIsDown() {
    assertThatThrownBy(() -> drain(2).moves(List.of(), Map.of(0, "", 2, "")))
        .hasMessageContaining("1 of 2 remaining");
  }
}
