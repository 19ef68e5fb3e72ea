package dev.slipway.kubernetes.internal.step.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.internal.admin.ReplicaSizes;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TransferTest {
  private static final long MIB = 1 << 20;

  /** Returns a transfer to broker 1, which holds 46 MiB. */
  private static Transfer toOne(long bytes, Map<Integer, Long> capacities, Set<Integer> unread) {
    return new Transfer(
        new ReplicaSizes(Map.of(1, Map.of("a-0", 46 * MIB)), unread, Map.of(), Map.of()),
        Map.of(1, bytes),
        capacities);
  }

  @Test
  void refusesOnlyAboveCapacity() {
    Transfer fitting = toOne(18 * MIB, Map.of(1, 64 * MIB), Set.of());
    Transfer tooLarge = toOne(18 * MIB + 1, Map.of(1, 64 * MIB), Set.of());

    assertThatCode(() -> fitting.requireSpace("shop", "a rebalance")).doesNotThrowAnyException();
    assertThat(fitting.describe("brokers")).isEqualTo("brokers, copying about 18 MiB");
    assertThatThrownBy(() -> tooLarge.requireSpace("shop", "a rebalance"))
        .hasMessageContainingAll(
            "Cluster 'shop': brokers lack the space for a rebalance; nothing was changed",
            "broker 1 would hold 65 MiB, but its volume has 64 MiB");
    assertThat(toOne(1, Map.of(1, 46 * MIB), Set.of()).excesses()).hasSize(1);
  }

  @Test
  void namesBrokerWithoutVolumeOrResponseOrEnforcedSize() {
    assertThat(
            List.of(
                toOne(MIB, Map.of(), Set.of()),
                toOne(MIB, Map.of(1, 64 * MIB), Set.of(1)),
                toOne(MIB, Map.of(1, 45 * MIB), Set.of())))
        .allSatisfy(transfer -> {
          assertThat(transfer.excesses()).isEmpty();
          assertThat(transfer.describe("topics"))
              .isEqualTo("topics, copying about 1 MiB; the capacity of broker 1 is unknown");
        });
  }

  @Test
  void trustsNoClaimIfOneBrokerHoldsMoreThanItsOwn() {
    Transfer toNewBroker =
        new Transfer(
            toOne(0, Map.of(), Set.of()).sizes(), Map.of(2, 46 * MIB), Map.of(1, MIB, 2, MIB));

    assertThat(toNewBroker.excesses()).isEmpty();
    assertThat(toNewBroker.unchecked()).contains("the capacity of broker 2 is unknown");
  }

  @Test
  void refusesMoreThanDiskHasFree() {
    ReplicaSizes sizes = new ReplicaSizes(Map.of(), Set.of(), Map.of(1, MIB), Map.of());

    assertThat(new Transfer(sizes, Map.of(1, MIB), Map.of()).excesses()).isEmpty();
    assertThat(new Transfer(sizes, Map.of(1, 2 * MIB), Map.of(1, 64 * MIB)).excesses())
        .containsExactly("broker 1 would receive 2 MiB, but its disk has 1 MiB free");
  }

  @Test
  void leavesOutSmallAmounts() {
    assertThat(toOne(MIB - 1, Map.of(), Set.of()).describe("brokers")).isEqualTo("brokers");
  }
}
