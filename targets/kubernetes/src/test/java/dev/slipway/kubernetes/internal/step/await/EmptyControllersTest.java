package dev.slipway.kubernetes.internal.step.await;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.planning.Planner;
import dev.slipway.kubernetes.advice.Diagnosis.Loss;
import dev.slipway.kubernetes.internal.step.difference.TestClusters;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class EmptyControllersTest {
  private static final String START =
      "INFO [RaftManager id=1] Starting voters are VoterSet(voters={%s})"
          + " (org.apache.kafka.raft.KafkaRaftClient)";
  private static final String VOTER =
      "%1$d=VoterNode(voterKey=ReplicaKey(id=%1$d, directoryId=%2$s), listeners=Endpoints())";
  private static final String ZERO = "orders-controller-0";
  private static final String ONE = "orders-controller-1";
  private static final String TWO = "orders-controller-2";

  @Test
  void reportsNoLossWhileOthersHaveMajority() {
    assertThat(loss(Set.of(ZERO), "")).isEmpty();
  }

  /**
   * Tests the loss of most controllers' data. The previous leader crashes again and again, so the
   * commands of the fix have to run in another pod.
   */
  @Test
  void recommendsReadmissionOfEmptyMajority() {
    assertThat(loss(Set.of(ZERO, TWO), ZERO))
        .hasValueSatisfying(loss -> {
          assertThat(loss.nodes()).containsExactly(ZERO, TWO);
          assertThat(loss.consequence()).endsWith("the metadata is on " + ONE);
          assertThat(loss.fix())
              .contains("kubectl exec -n orders " + TWO + " -- ")
              .contains("directory.id=of-10002/ ")
              .doesNotContain(ZERO);
        });
  }

  @Test
  void recommendsBackupWithoutAnyData() {
    assertThat(loss(Set.of(ZERO, ONE, TWO), ""))
        .hasValueSatisfying(loss -> assertThat(loss.fix()).startsWith("restore a backup"));
  }

  private static Optional<Loss> loss(Set<String> empty, String crashed) {
    ClusterSpec spec =
        ClusterSpec.builder()
            .name("orders")
            .kraft(kraft -> kraft.controllers(3).storage(StorageSpec.persistent("1Gi")))
            .kafka(kafka -> kafka.brokers(1))
            .build();
    String voters =
        VOTER.formatted(10_000, "of-10000")
            + ", "
            + VOTER.formatted(10_001, "of-10001")
            + ", "
            + VOTER.formatted(10_002, "Optional[of-10002]");
    return EmptyControllers.of(
        Planner.plan(
            spec,
            KubernetesFacts.builder().clusterId("MkU3OEVBNTcwNTJENDM2Qg").quorumMembers(3).build()),
        pod -> true,
        pod -> {
          List<String> log = new ArrayList<>();
          log.add(START.formatted(""));
          if (!empty.contains(pod)) {
            log.add(START.formatted(voters));
          }
          if (pod.equals(crashed)) {
            log.add("ERROR Encountered fatal fault: Unexpected error in raft IO thread");
          }
          return log;
        });
  }

  @Test
  void readsNoLogWhileMajorityServesOrOfZooKeeper() {
    assertThat(
            EmptyControllers.of(
                TestClusters.plan(TestClusters.kraft(3, 1)),
                ZERO::equals,
                pod -> fail("read the log of " + pod)))
        .isEmpty();
    assertThat(
            EmptyControllers.of(
                TestClusters.plan(TestClusters.zookeeper(3, 1)),
                pod -> true,
                pod -> fail("read the log of " + pod)))
        .isEmpty();
  }
}
