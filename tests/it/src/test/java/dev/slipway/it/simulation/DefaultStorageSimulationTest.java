package dev.slipway.it.simulation;

import static dev.slipway.core.model.StorageSpec.ephemeral;
import static dev.slipway.core.model.StorageSpec.persistent;
import static dev.slipway.core.model.StorageSpec.unspecified;
import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.target.Deployment;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.testing.ApiServerExtension;
import dev.slipway.testing.Repeat;
import dev.slipway.testkit.internal.FixtureClusters;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests specifications that name no storage. */
@Tag("api-server")
class DefaultStorageSimulationTest {
  @RegisterExtension
  static final ApiServerExtension API = new ApiServerExtension(SimulationTest.class);

  private final Simulation simulation = Simulation.start(API.client());
  private final KubernetesTarget target = new Caller(simulation).target;
  private final ClusterSpec unnamed = spec(unspecified(), unspecified());

  @BeforeAll
  static void createNodes() {
    KubernetesModel.createNodes(API.client());
  }

  @AfterEach
  void checkInvariants() {
    simulation.close();
  }

  @Test
  void givesVolumesToNewCluster() {
    assertThat(target.diff(unnamed).toString()).contains("volumes of 8Gi", "volumes of 2Gi");

    target.deploy(unnamed).close();

    assertThat(sizes("broker")).containsExactly("8Gi");
    assertThat(sizes("zookeeper")).containsExactly("2Gi");
    assertThat(target.diff(unnamed).changes()).isEmpty();
    try (KubernetesDeployment kafka = target.attach(Layout.CLUSTER, simulation.namespace)) {
      assertThat(kafka.plan().spec()).isEqualTo(unnamed);
      assertThat(kafka.plan().workloads())
          .extracting(nodes -> nodes.spec().storage())
          .containsExactly(persistent("2Gi"), persistent("8Gi"));
    }
  }

  static Stream<Arguments> keepsStorageOfRunningCluster() {
    return Stream.of(
        Arguments.of(ephemeral(), ephemeral()),
        Arguments.of(ephemeral(), persistent("1Gi", KubernetesModel.STORAGE_CLASS)),
        Arguments.of(persistent("3G"), ephemeral()));
  }

  @ParameterizedTest
  @MethodSource
  @Repeat
  void keepsStorageOfRunningCluster(StorageSpec ofServers, StorageSpec ofBrokers) {
    ClusterSpec named = spec(ofServers, ofBrokers);
    target.deploy(named).close();
    Caller caller = new Caller(simulation);

    for (ClusterSpec next :
        List.of(unnamed, spec(ofServers, unspecified()), spec(unspecified(), ofBrokers))) {
      assertThat(target.diff(next).changes()).isEmpty();
      caller.target.deploy(next).close();
    }

    assertThat(caller.writes).isEmpty();
    assertThat(target.manifests(unnamed).toYaml()).isEqualTo(target.manifests(named).toYaml());
    assertThat(target.update(Layout.CLUSTER, simulation.namespace, stored -> unnamed).changes())
        .isEmpty();
    assertThat(simulation.kubernetes.restarted).isEmpty();
  }

  @Test
  @Repeat
  void returnsToRetainedClaims() {
    try (KubernetesDeployment kafka = target.deploy(spec(persistent("1Gi"), persistent("20Gi")))) {
      simulation.expectDeletionWithVolumes();
      kafka.delete();
    }
    simulation.expect(unnamed, unnamed);

    target.deploy(unnamed).close();

    assertThat(sizes("broker")).containsExactly("20Gi");
    assertThat(sizes("zookeeper")).containsExactly("1Gi");
    assertThat(target.diff(unnamed).changes()).isEmpty();
  }

  @Test
  @Repeat
  void givesVolumesToControllersOfMigration() {
    target.deploy(spec(persistent("1Gi"), persistent("1Gi"))).close();
    ClusterSpec migrated = cluster(unnamed).kraft(3).build();

    target.deploy(migrated).close();

    assertThat(sizes("broker")).containsExactly("1Gi");
    assertThat(sizes("controller")).containsExactly("2Gi");
    assertThat(target.diff(migrated).changes()).isEmpty();
  }

  @Test
  void givesNoVolumesToClusterOfFixture() {
    Deployment created = FixtureClusters.deploy(unnamed, target);

    assertThat(sizes("broker")).isEmpty();
    assertThat(sizes("zookeeper")).isEmpty();
    simulation.expectDeletionWithVolumes();
    FixtureClusters.end(created);
  }

  private ClusterSpec spec(StorageSpec ofServers, StorageSpec ofBrokers) {
    return cluster(Layout.CLUSTER)
        .zookeeper(servers -> servers.servers(3).storage(ofServers))
        .kafka(kafka -> kafka.brokers(3).storage(ofBrokers))
        .inNamespace(simulation.namespace)
        .build();
  }

  private List<String> sizes(String nodes) {
    StatefulSet set =
        API.client()
            .apps()
            .statefulSets()
            .inNamespace(simulation.namespace)
            .withName(Layout.CLUSTER + "-" + nodes)
            .require();
    return set.getSpec().getVolumeClaimTemplates().stream()
        .map(claim -> String.valueOf(claim.getSpec().getResources().getRequests().get("storage")))
        .toList();
  }
}
