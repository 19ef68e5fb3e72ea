package dev.slipway.core.internal.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.internal.replica.PartitionReplicas;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ReplicaSizesTest {
  /** Broker 2 has copied 30 of the 100 bytes of a-0. The follower of b-0 is compacted further. */
  private final ReplicaSizes sizes =
      new ReplicaSizes(
          Map.of(
              0, Map.of("a-0", 100L, "b-0", 1_000L),
              1, Map.of("b-0", 900L),
              2, Map.of("a-0", 30L)),
          Set.of(),
          Map.of(2, 5_000L),
          Map.of("a-0", List.of(2)));

  private static PartitionReplicas on(String topic, Integer... brokers) {
    return new PartitionReplicas(topic, 0, List.of(brokers), 0);
  }

  @Test
  void countsWhatRunningReassignmentsHaveYetToCopy() {
    assertThat(sizes.remaining()).isEqualTo(70);
    assertThat(List.of(sizes.held(0), sizes.held(2), sizes.held(7)))
        .containsExactly(1_100L, 30L, 0L);
  }

  @Test
  void addsReplicasOfEarlierMoves() {
    ReplicaSizes later = sizes.after(List.of(on("b", 0, 2)));

    assertThat(List.of(later.held(0), later.held(2))).containsExactly(1_100L, 1_030L);
    assertThat(later.free()).isEqualTo(Map.of(2, 4_000L));
  }

  @Test
  void countsOnlyNewReplicasOfFurtherMoves() {
    assertThat(
            sizes.toReceive(
                List.of(on("a", 2), on("b", 0, 1)), List.of(on("b", 1, 2, 3), on("a", 2, 3))))
        .isEqualTo(Map.of(2, 1_070L, 3, 1_100L));
  }
}
