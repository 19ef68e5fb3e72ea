package dev.slipway.kubernetes.internal.step.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.internal.admin.PartitionSync;
import dev.slipway.core.internal.replica.PartitionReplicas;
import dev.slipway.core.plan.ClusterPlan;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Broker 1 moves. Each list of brokers has one digit for each. */
class MoveSafetyTest {

  private static PartitionSync partition(
      String topic, String replicas, String inSync, int minimum, long bytes) {
    return new PartitionSync(
        new PartitionReplicas(topic, 0, ids(replicas), bytes), Set.copyOf(ids(inSync)), minimum);
  }

  private static List<Integer> ids(String digits) {
    return digits.chars().mapToObj(digit -> digit - '0').toList();
  }

  @ParameterizedTest
  @CsvSource({
    "012, 012, 2, '', false",
    "012, 02, 2, '', false",
    "012, 01, 1, on broker 2 is not in sync, false",
    "012, 012, 3, 2 of 3, true",
    "01, 01, 1, '', false",
    "01, 01, 2, 1 of 2, true",
    "01, 01, 5, 1 of 2, true",
    "1, 1, 1, 0 of 1, false",
    "1, 1, 2, 0 of 1, true",
    "02, 0, 2, '', false"
  })
  void needsAllOtherReplicasAndMinimum(
      String replicas, String inSync, int minimum, String reason, boolean isBelow) {
    MoveSafety safety = new MoveSafety(List.of(partition("orders", replicas, inSync, minimum, 0)));

    assertThat(safety.whyNotNow(1).orElse(""))
        .contains(reason)
        .matches(text -> text.isEmpty() == reason.isEmpty());
    assertThat(safety.belowMinimum(1)).hasSize(isBelow ? 1 : 0);
    assertThat(safety.onlyOn(1)).hasSize(replicas.equals("1") ? 1 : 0);
    assertThat(safety.topics(1)).hasSize(replicas.contains("1") ? 1 : 0);
  }

  @Test
  void givesUpRecordsOfProbes() {
    assertThat(
            new MoveSafety(List.of(partition(ClusterPlan.PROBE_TOPIC, "1", "1", 1, 0)))
                .whyNotNow(1))
        .isEmpty();
  }

  @Test
  void countsSecondReplicasOfOneOtherBroker() {
    MoveSafety safety =
        new MoveSafety(
            List.of(
                partition("own", "01", "01", 1, 1),
                partition("other", "02", "02", 1, 1_000),
                partition("a", "0", "0", 1, 20),
                partition("b", "0", "0", 1, 20),
                partition("c", "2", "2", 1, 30)));

    assertThat(safety.bytes(1)).isEqualTo(41);
    assertThat(safety.held(2)).isEqualTo(1_030);
    assertThat(List.of(MoveSafety.fits(800, 1_000), MoveSafety.fits(801, 1_000)))
        .containsExactly(true, false);
  }
}
