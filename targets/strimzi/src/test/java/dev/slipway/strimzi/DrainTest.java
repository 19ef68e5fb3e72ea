package dev.slipway.strimzi;

import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.replica.PartitionReplicas;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class DrainTest {
  private final ClusterPlan two =
      StrimziPlanner.plan(
          cluster("orders").kraft().kafka(2).build(),
          StrimziApi.V1,
          Optional.empty(),
          Optional.empty());

  private List<PartitionReplicas> moves(Set<Integer> running, PartitionReplicas... partitions) {
    return Drain.moves(
        two,
        List.of(2),
        running.stream().collect(Collectors.toMap(id -> id, id -> "")),
        List.of(partitions));
  }

  @Test
  void movesReplicasAndReducesThoseOfKafka() {
    assertThat(
            moves(
                Set.of(0, 1, 2),
                new PartitionReplicas("payments", 0, List.of(2, 0), 0),
                new PartitionReplicas("__consumer_offsets", 0, List.of(0, 1, 2), 0)))
        .hasSize(2)
        .allSatisfy(move -> assertThat(move.brokers()).containsExactlyInAnyOrder(0, 1));
  }

  @Test
  void refusesToReduceReplicasOfUsers() {
    assertThatThrownBy(
            () -> moves(Set.of(0, 1, 2), new PartitionReplicas("payments", 0, List.of(0, 1, 2), 0)))
        .isInstanceOfSatisfying(
            ApplyException.class,
            e -> assertThat(e.code()).isEqualTo(FailureCode.UNSUPPORTED_CHANGE))
        .hasMessageContaining("payments")
        .hasMessageContaining("expected: at most 2");
  }

  @Test
  void refusesWhileRemainingBrokerIsDown() {
    assertThatThrownBy(() -> moves(Set.of(0, 2)))
        .hasMessageContaining("only [0] of the others serve (expected: [0, 1])");
  }
}
