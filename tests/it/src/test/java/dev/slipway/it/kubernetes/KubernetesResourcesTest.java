package dev.slipway.it.kubernetes;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.dsl.Slipway.persistent;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static dev.slipway.mesh.istio.Istio.istio;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.planning.Planner;
import dev.slipway.core.problem.InvalidPlanException;
import dev.slipway.kubernetes.KubernetesResources;
import dev.slipway.kubernetes.internal.render.OwnerObject;
import dev.slipway.kubernetes.manifest.Manifests;
import dev.slipway.kubernetes.manifest.ServerVersion;
import dev.slipway.kubernetes.render.KubernetesRenderer;
import dev.slipway.kubernetes.spi.ProviderSource;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the manifests that one call renders without a cluster. */
class KubernetesResourcesTest {
  private static final String ID = "q1Sh-9_ISia_zwGINzRvyQ";
  private static final ClusterSpec KRAFT =
      cluster("orders")
          .kraft(kraft -> kraft.controllers(3).storage(persistent("5Gi")))
          .kafka(kafka -> kafka.brokers(4).storage(persistent("100Gi")))
          .mesh(istio())
          .expose(nodePortPerBroker().from(30093).host("kafka.example.com"))
          .build();

  @Test
  void rendersLikePlannerAndRenderer() {
    ClusterSpec zookeeper = cluster("orders").zookeeper(3).kafka(3).build();

    assertThat(KubernetesResources.manifests(zookeeper, "v1.31.2").toYaml())
        .isEqualTo(rendered(zookeeper, KubernetesFacts.builder().build()));
    assertThat(KubernetesResources.manifests(KRAFT, "1.31", ID).toYaml())
        .isEqualTo(
            rendered(KRAFT, KubernetesFacts.builder().clusterId(ID).quorumMembers(3).build()));
  }

  /** Tests the value itself, since the volumes of running clusters store it. */
  @Test
  void keepsDerivedClusterIdWhenSpecificationChanges() {
    ClusterSpec larger = cluster(KRAFT).kafka(kafka -> kafka.brokers(5)).build();

    assertThat(List.of(clusterId(KRAFT), clusterId(larger))).containsOnly("PXu4u3OqMambD0wBZsfH4g");
  }

  @Test
  void derivesValidIdForEachNameAndNamespace() {
    assertThat(
            IntStream.range(0, 9)
                .mapToObj(i -> cluster("c" + i / 3).kraft(1).kafka(1).inNamespace("n" + i % 3))
                .map(cluster -> clusterId(cluster.build())))
        .doesNotHaveDuplicates()
        .allMatch(id -> id.matches("[A-Za-f][\\w-]{20}[AQgw]"));
  }

  @Test
  void makesQuorumDynamicFromKafka39On() {
    ClusterSpec old = cluster(KRAFT).kafka(kafka -> kafka.version("3.8.1")).build();

    assertThat(OwnerObject.quorumMembers(state(KRAFT))).isEqualTo(3);
    assertThat(OwnerObject.quorumMembers(state(cluster().kraft().kafka(5).build()))).isEqualTo(5);
    assertThat(OwnerObject.quorumMembers(state(old))).isZero();
  }

  @Test
  void rendersObjectsOfPrometheusOperatorOnRequest() {
    assertThat(kinds(cluster(KRAFT).monitoring(m -> m.operator()).build())).contains("PodMonitor");
    assertThat(kinds(cluster(KRAFT).monitoring(m -> m.consumerLag()).build()))
        .doesNotContain("PodMonitor");
  }

  @ParameterizedTest
  @ValueSource(strings = {"1.19", "latest", ""})
  void refusesUnsupportedVersion(String version) {
    assertThatThrownBy(() -> KubernetesResources.manifests(KRAFT, version))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContainingAll("version of Kubernetes", version, "1.20");
  }

  @Test
  void refusesInvalidClusterId() {
    assertThatThrownBy(() -> KubernetesResources.manifests(KRAFT, "1.31", ""))
        .isInstanceOf(InvalidPlanException.class)
        .hasMessageContaining("PLAN-072");
  }

  @Test
  void refusesExposureThatNeedsAddressesOfKubernetesNodes() {
    ClusterSpec spec = cluster().kraft(3).kafka(3).expose(nodePortPerBroker().from(30093)).build();

    assertThatThrownBy(() -> KubernetesResources.manifests(spec, "1.31"))
        .isInstanceOf(InvalidPlanException.class)
        .hasMessageContaining("PLAN-033");
  }

  private static String rendered(ClusterSpec spec, KubernetesFacts facts) {
    return KubernetesRenderer.render(
            Planner.plan(spec, facts),
            ServerVersion.of("1.31"),
            ProviderSource.of(KubernetesResourcesTest.class.getClassLoader()))
        .toYaml();
  }

  private static List<String> kinds(ClusterSpec spec) {
    return KubernetesResources.manifests(spec, "1.31").objects().stream()
        .map(HasMetadata::getKind)
        .toList();
  }

  private static String clusterId(ClusterSpec spec) {
    return OwnerObject.clusterId(state(spec)).orElseThrow();
  }

  private static ConfigMap state(ClusterSpec spec) {
    Manifests manifests = KubernetesResources.manifests(spec, "1.31");
    return manifests
        .objects(ConfigMap.class)
        .filter(map -> map.getMetadata().getName().equals(OwnerObject.name(spec.name())))
        .findFirst()
        .orElseThrow();
  }
}
