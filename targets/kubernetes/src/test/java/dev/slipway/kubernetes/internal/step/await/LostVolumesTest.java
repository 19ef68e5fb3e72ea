package dev.slipway.kubernetes.internal.step.await;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodePlan;
import dev.slipway.core.planning.Planner;
import dev.slipway.kubernetes.advice.Diagnosis.Loss;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LostVolumesTest {
  private static final StorageSpec VOLUME = StorageSpec.persistent("1Gi");
  private static final ClusterSpec WITH_ZOOKEEPER =
      ClusterSpec.builder()
          .name("orders")
          .zookeeper(zookeeper -> zookeeper.servers(3).storage(VOLUME))
          .kafka(kafka -> kafka.brokers(3).storage(VOLUME))
          .build();
  private static final ClusterSpec WITH_CONTROLLERS =
      ClusterSpec.builder()
          .name("orders")
          .kraft(kraft -> kraft.controllers(3).storage(VOLUME))
          .kafka(kafka -> kafka.brokers(3).storage(StorageSpec.ephemeral()))
          .build();

  @Test
  void reportsNoLossWithAllVolumes() {
    assertThat(losses(WITH_ZOOKEEPER)).isEmpty();
    assertThat(losses(WITH_CONTROLLERS)).isEmpty();
  }

  @Test
  void explainsReplicationAfterLossOfMinority() {
    assertThat(losses(WITH_ZOOKEEPER, "orders-zookeeper-2", "orders-broker-0"))
        .hasSize(2)
        .allSatisfy(loss -> {
          assertThat(loss.consequence()).startsWith("these nodes start empty and replicate");
          assertThat(loss.fix()).contains("pvc/data-%1$s pod/%1$s".formatted(loss.nodes().get(0)));
        });
  }

  @Test
  void recommendsSkippingValidationAfterLossOfMajority() {
    assertThat(losses(WITH_ZOOKEEPER, "orders-zookeeper-0", "orders-zookeeper-2"))
        .singleElement()
        .satisfies(loss -> {
          assertThat(loss.consequence()).startsWith("no topics are created");
          assertThat(loss.fix())
              .startsWith("keep the other nodes running")
              .endsWith(
                  "once the new pods run, run kubectl exec -n orders orders-zookeeper-0 -- bash -c 'rm -f"
                      + " /data/zookeeper/version-2/*Epoch; touch"
                      + " /data/zookeeper/initialize; kill 1'");
        });
  }

  @Test
  void reportsLossOfAllData() {
    assertThat(
            losses(
                WITH_ZOOKEEPER,
                "orders-zookeeper-0",
                "orders-zookeeper-1",
                "orders-zookeeper-2",
                "orders-broker-0",
                "orders-broker-1",
                "orders-broker-2"))
        .extracting(Loss::consequence)
        .containsExactly("brokers refuse the data of another ZooKeeper", "all records are lost");
  }

  /**
   * Tests the loss of two controllers' volumes. Two of three controllers could elect a leader
   * without data.
   */
  @Test
  void recommendsStoppingControllersAfterLossOfMajority() {
    assertThat(losses(WITH_CONTROLLERS, "orders-controller-0")).hasSize(1);
    assertThat(losses(WITH_CONTROLLERS, "orders-controller-0", "orders-controller-1"))
        .singleElement()
        .extracting(Loss::fix)
        .asString()
        .contains("kubectl scale -n orders statefulset/orders-controller --replicas=0; then ");
  }

  private static List<Loss> losses(ClusterSpec spec, String... lost) {
    ClusterPlan plan =
        Planner.plan(spec, KubernetesFacts.builder().clusterId("MkU3OEVBNTcwNTJENDM2Qg").build());
    return LostVolumes.of(
        plan,
        plan.nodes().stream()
            .map(NodePlan::name)
            .map(node -> claim(node, Set.of(lost).contains(node)))
            .toList());
  }

  /** Returns the claim of a node. Its phase is "Lost" if the volume is missing. */
  private static PersistentVolumeClaim claim(String node, boolean lost) {
    return new PersistentVolumeClaimBuilder()
        .withNewMetadata()
        .withName("data-" + node)
        .endMetadata()
        .withNewStatus()
        .withPhase(lost ? "Lost" : "Bound")
        .endStatus()
        .build();
  }

  /** The volumes of the first controllers are lost. Without members, the quorum is static. */
  @ParameterizedTest
  @CsvSource({
    "4, 0, 1, these nodes start empty and replicate the metadata",
    "4, 0, 2, after a restart",
    "4, 4, 1, these nodes start empty and replicate the metadata",
    "4, 4, 2, no controller leads",
    "4, 4, 4, no controller has",
    "5, 3, 2, no controller leads"
  })
  void countsMajorityOfMembers(int controllers, int members, int lost, String consequence) {
    ClusterPlan plan =
        Planner.adopt(
            WITH_CONTROLLERS.toBuilder().kraft(kraft -> kraft.controllers(controllers)).build(),
            KubernetesFacts.builder()
                .clusterId("MkU3OEVBNTcwNTJENDM2Qg")
                .quorumMembers(members)
                .build());

    assertThat(
            LostVolumes.of(
                plan,
                IntStream.range(0, controllers)
                    .mapToObj(ordinal -> claim("orders-controller-" + ordinal, ordinal < lost))
                    .toList()))
        .singleElement()
        .extracting(Loss::consequence)
        .asString()
        .startsWith(consequence);
  }
}
