package dev.slipway.it.kubernetes;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static dev.slipway.mesh.istio.Istio.istio;
import static dev.slipway.mesh.osm.OpenServiceMesh.OSM;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.MeshSpec;
import dev.slipway.core.probe.ProbeResult;
import dev.slipway.it.mesh.MeshCrds;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.change.Progress;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.Until;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests clusters that join and leave a mesh, with the mesh's custom resources but without its
 * proxies.
 */
@Tag("cluster")
class MeshMigrationClusterTest {
  private static final String TOPIC = "orders";
  private static final int PARTITIONS = 6;
  private static final String SECURITY = "security.istio.io/v1beta1";

  @RegisterExtension final RealCluster real = RealCluster.connect();

  @BeforeEach
  void install() throws Exception {
    MeshCrds.install(real.client());
  }

  private ClusterSpec spec(String name, int nodes, MeshSpec... mesh) {
    real.registerNamespace(name);
    var plain =
        cluster(name)
            .zookeeper(nodes)
            .kafka(
                kafka -> kafka.brokers(nodes).topic(TOPIC, topic -> topic.partitions(PARTITIONS)));
    return mesh.length == 0
        ? plain.expose(nodePortPerBroker()).build()
        : plain.mesh(mesh[0]).expose(nodePortPerBroker()).build();
  }

  @Test
  void writesOsmObjectsOnlyOnce() {
    ClusterSpec spec = spec("osm", 1, OSM.withoutPreflight());
    try (KubernetesDeployment kafka = real.target().deploy(spec)) {
      // Without proxies, pods outside the mesh can connect. Nothing else may fail.
      assertThat(kafka.verify(Until.LIMIT).failures())
          .isNotEmpty()
          .extracting(ProbeResult::probe)
          .containsOnly("plaintext");
    }
    assertThat(objects("specs.smi-spec.io/v1alpha4", "TCPRoute", "osm")).isNotEmpty();
    assertThat(objects("access.smi-spec.io/v1alpha3", "TrafficTarget", "osm")).isNotEmpty();
    assertThat(real.target().diff(spec).changes()).isEmpty();
    int written = real.writes();

    real.target().deploy(spec).close();

    assertThat(real.writes()).isEqualTo(written);
  }

  /**
   * Tests the order of the steps when a cluster joins and leaves Istio. {@link IstioMeshTest} tests
   * it with proxies.
   */
  @Test
  @Repeat
  void joinsAndLeavesIstioWithoutRecordLoss() throws InterruptedException {
    ClusterSpec outside = spec("crossing", 3);
    ClusterSpec inside = spec("crossing", 3, istio().withoutPreflight());
    List<String> policies = new ArrayList<>();
    KubernetesTarget target = real.target().progress(step -> recordPolicies(step, policies));
    try (KubernetesDeployment kafka = target.deploy(outside)) {
      Traffic traffic = Traffic.start(kafka.bootstrapServers(), TOPIC);
      traffic.awaitAcknowledged(10);

      target.deploy(inside).close();

      assertThat(policies).hasSize(6).allMatch("[PERMISSIVE, PERMISSIVE, PERMISSIVE] 0"::equals);
      assertThat(modes("crossing")).hasSize(3).containsOnly("STRICT");
      assertThat(objects(SECURITY, "AuthorizationPolicy", "crossing")).isNotEmpty();
      assertThat(target.diff(inside).changes()).isEmpty();
      policies.clear();

      target.deploy(outside).close();

      assertThat(policies).hasSize(6).allMatch("[PERMISSIVE, PERMISSIVE, PERMISSIVE] 0"::equals);
      assertThat(modes("crossing")).isEmpty();
      assertThat(objects(SECURITY, "AuthorizationPolicy", "crossing")).isEmpty();
      assertThat(target.diff(outside).changes()).isEmpty();
      assertThat(traffic.lost(PARTITIONS)).isEmpty();
      kafka.verify(Until.LIMIT).orThrow();
    }
  }

  /** Records which policies are in force while each pod restarts. */
  private void recordPolicies(Progress step, List<String> policies) {
    if (step.phase().equals("restart") && !step.message().contains(" waits: ")) {
      policies.add(
          modes("crossing") + " " + objects(SECURITY, "AuthorizationPolicy", "crossing").size());
    }
  }

  private List<String> modes(String namespace) {
    return objects(SECURITY, "PeerAuthentication", namespace).stream()
        .map(object -> Objects.toString(object.get("spec", "mtls", "mode")))
        .toList();
  }

  private List<GenericKubernetesResource> objects(String version, String kind, String namespace) {
    return real.client()
        .genericKubernetesResources(version, kind)
        .inNamespace(namespace)
        .list()
        .getItems();
  }
}
