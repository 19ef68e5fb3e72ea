package dev.slipway.kubernetes.internal.step.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.internal.protocol.LogEnd;
import dev.slipway.core.internal.replica.PartitionReplicas;
import dev.slipway.kubernetes.internal.call.pods.WaitingBroker;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class LeaderChoiceTest {
  private static final PartitionReplicas LEDGER =
      new PartitionReplicas("ledger", 0, List.of(2, 1, 0), 0);

  @Test
  void prefersLaterEpochToLongerLog() {
    assertThat(
            choose(Set.of(0, 1), Map.of(0, new LogEnd(0, 1100), 1, new LogEnd(1, 300))).leaders())
        .containsExactly(Map.entry(LEDGER, 1));
    assertThat(
            choose(Set.of(0, 1), Map.of(0, new LogEnd(1, 300), 1, new LogEnd(0, 1100))).leaders())
        .containsExactly(Map.entry(LEDGER, 0));
  }

  @Test
  void prefersLongerLogOfSameEpoch() {
    assertThat(choose(Set.of(0, 1), Map.of(0, new LogEnd(3, 21), 1, new LogEnd(3, 20))).leaders())
        .containsExactly(Map.entry(LEDGER, 0));
  }

  @Test
  void prefersEarlierReplicaOfEqualOnes() {
    assertThat(choose(Set.of(0, 1), Map.of(0, new LogEnd(3, 20), 1, new LogEnd(3, 20))).leaders())
        .containsExactly(Map.entry(LEDGER, 1));
  }

  @Test
  void electsNobodyWhileReplicaWithDataIsUnread() {
    LeaderChoice choice = choose(Set.of(0, 1, 7), Map.of(0, new LogEnd(3, 20)));

    assertThat(choice.leaders()).isEmpty();
    assertThat(choice.undecided()).containsExactly(Map.entry(1, List.of(LEDGER)));
  }

  @Test
  void leavesPartitionToOutdatedVolumeThatMayHaveItsLatestRecords() {
    Function<WaitingBroker, Map<PartitionReplicas, Integer>> leaders =
        wait ->
            LeaderChoice.of(
                    List.of(LEDGER),
                    Set.of(0),
                    Map.of(2, wait, 7, new WaitingBroker(false, Set.of())),
                    Map.of(0, Map.of(LEDGER, new LogEnd(3, 20))))
                .leaders();

    assertThat(leaders.apply(new WaitingBroker(false, Set.of("other-0")))).isEmpty();
    assertThat(leaders.apply(new WaitingBroker(false, Set.of("ledger-0")))).containsValue(0);
    assertThat(leaders.apply(new WaitingBroker(true, Set.of()))).containsValue(0);
  }

  @Test
  void electsNoBrokerWithoutData() {
    assertThat(choose(Set.of(), Map.of(2, new LogEnd(-1, 0))))
        .isEqualTo(new LeaderChoice(Map.of(), Map.of()));
  }

  private static LeaderChoice choose(Set<Integer> withData, Map<Integer, LogEnd> ends) {
    return LeaderChoice.of(
        List.of(LEDGER),
        withData,
        Map.of(),
        ends.entrySet().stream()
            .collect(Collectors.toMap(Map.Entry::getKey, end -> Map.of(LEDGER, end.getValue()))));
  }

  @Test
  void findsOnlyBrokersThatWaitForEachOther() {
    List<PartitionReplicas> partitions =
        List.of(
            new PartitionReplicas("a", 0, List.of(0, 1), 0),
            new PartitionReplicas("b", 0, List.of(0, 1), 0),
            new PartitionReplicas("c", 0, List.of(0, 1), 0));
    WaitingBroker first = new WaitingBroker(false, Set.of("a-0"));

    assertThat(
            LeaderChoice.waitingForEachOther(
                partitions, Map.of(0, first, 1, new WaitingBroker(false, Set.of("b-0")))))
        .isEqualTo(Map.of(0, List.of("a-0"), 1, List.of("b-0")));
    // The second broker lacks nothing that the first one has, so it can start, and then the first.
    assertThat(
            LeaderChoice.waitingForEachOther(
                partitions,
                Map.of(
                    0,
                    new WaitingBroker(false, Set.of("a-0", "b-0")),
                    1,
                    new WaitingBroker(false, Set.of("b-0")))))
        .isEmpty();
  }
}
