package dev.slipway.kubernetes.internal.step.await;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.planning.Planner;
import dev.slipway.kubernetes.advice.Diagnosis.Loss;
import dev.slipway.kubernetes.internal.step.difference.TestClusters;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class EmptyServersTest {
  private static final String VOTE =
      "Notification: my state:LOOKING; n.sid:%d, n.state:LOOKING, n.leader:1, n.round:0x1,"
          + " n.peerEpoch:0x1, n.zxid:0x%s, message format version:0x2, n.config version:0x0";
  private static final String ZERO = "orders-zookeeper-0";
  private static final String ONE = "orders-zookeeper-1";
  private static final String TWO = "orders-zookeeper-2";

  @Test
  void reportsNoLossWhileOthersHaveMajority() {
    assertThat(loss(3, StorageSpec.ephemeral(), Set.of(), Set.of(ZERO))).isEmpty();
    assertThat(loss(3, StorageSpec.ephemeral(), Set.of(ONE, TWO), Set.of(ZERO))).isEmpty();
  }

  @Test
  void recommendsSkippingValidationForEmptyMajority() {
    assertThat(loss(3, StorageSpec.ephemeral(), Set.of(), Set.of(ZERO, TWO)))
        .hasValueSatisfying(loss -> {
          assertThat(loss.nodes()).containsExactly(ZERO, TWO);
          assertThat(loss.consequence()).endsWith("the data is on " + ONE);
          assertThat(loss.fix())
              .contains(
                  "kubectl exec -n orders "
                      + ZERO
                      + " -- bash -c 'rm -f /data/zookeeper/version-2/*Epoch; touch"
                      + " /data/zookeeper/initialize; kill 1'")
              .doesNotContain(TWO);
        });
  }

  @Test
  void recommendsBackupOrDeletionWithoutAnyData() {
    assertThat(loss(1, StorageSpec.ephemeral(), Set.of(), Set.of(ZERO)))
        .hasValueSatisfying(loss ->
            assertThat(loss.fix())
                .containsSubsequence("records will be lost", "delete the cluster"));
    assertThat(loss(1, StorageSpec.persistent("1Gi"), Set.of(), Set.of(ZERO)))
        .hasValueSatisfying(loss -> assertThat(loss.fix()).startsWith("restore a backup"));
  }

  /** Returns the loss of a cluster in which servers wait for others, some of them without data. */
  private static Optional<Loss> loss(
      int servers, StorageSpec storage, Set<String> waiting, Set<String> empty) {
    ClusterSpec spec =
        ClusterSpec.builder()
            .name("orders")
            .zookeeper(zookeeper -> zookeeper.servers(servers))
            .kafka(kafka -> kafka.brokers(1).storage(storage))
            .build();
    return EmptyServers.of(
        Planner.plan(spec, KubernetesFacts.builder().build()),
        pod -> waiting.contains(pod) || empty.contains(pod),
        pod -> {
          int id = Integer.parseInt(pod.substring(pod.length() - 1)) + 1;
          String before = VOTE.formatted(id, "ffffffffffffffff");
          // A server with data has also logged votes without data: its own from before it copied
          // the data, and those of other servers.
          return empty.contains(pod)
              ? List.of(before, VOTE.formatted(id + 1, "100000001"))
              : List.of(
                  before, VOTE.formatted(id, "100000001"), VOTE.formatted(9, "ffffffffffffffff"));
        });
  }

  @Test
  void readsNoLogWhileMajorityServes() {
    assertThat(
            EmptyServers.of(
                TestClusters.plan(TestClusters.zookeeper(3, 1)),
                ZERO::equals,
                pod -> fail("read the log of " + pod)))
        .isEmpty();
  }
}
