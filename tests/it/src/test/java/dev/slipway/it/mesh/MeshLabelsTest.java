package dev.slipway.it.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.kubernetes.manifest.Labels;
import dev.slipway.kubernetes.mesh.MeshInspection;
import dev.slipway.kubernetes.mesh.RenderedWorkload;
import io.fabric8.istio.api.api.security.v1beta1.PeerAuthenticationMutualTLSMode;
import io.fabric8.istio.api.security.v1.PeerAuthentication;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * Tests the mesh's labels and annotations of namespaces and pods against the behaviour of the
 * meshes' own tools.
 */
class MeshLabelsTest {
  private static final String NATIVE = "sidecar.istio.io/nativeSidecar";
  private static final String PROXY_CONFIG = "proxy.istio.io/config";

  @Test
  void labelsNamespacesLikeOsmNamespaceAdd() {
    Namespace namespace =
        MeshCase.OSM_GUIDE
            .manifests()
            .objects(Namespace.class)
            .filter(candidate -> candidate.getMetadata().getName().equals("zookeeper"))
            .findFirst()
            .orElseThrow();

    Map<String, String> labels = new TreeMap<>(namespace.getMetadata().getLabels());
    labels.keySet().removeIf(key -> !key.startsWith("openservicemesh.io/"));
    assertThat(labels).isEqualTo(Map.of("openservicemesh.io/monitored-by", "osm"));
    assertThat(namespace.getMetadata().getAnnotations())
        .isEqualTo(Map.of("openservicemesh.io/sidecar-injection", "enabled"));
  }

  @Test
  void excludesExternalPortsOnly() {
    assertThat(annotations(MeshCase.OSM_NODE_PORT, "kafka-broker"))
        .containsEntry("openservicemesh.io/inbound-port-exclusion-list", "9094");
    assertThat(annotations(MeshCase.OSM_LOCALHOST_ON_1_20, "orders-broker"))
        .containsEntry("openservicemesh.io/inbound-port-exclusion-list", "9094,9095");
    assertThat(annotations(MeshCase.OSM_NODE_PORT, "kafka-zookeeper"))
        .isNotEmpty()
        .doesNotContainKey("openservicemesh.io/inbound-port-exclusion-list");
    assertThat(annotations(MeshCase.OSM_GUIDE, "kafka-broker"))
        .isNotEmpty()
        .doesNotContainKey("openservicemesh.io/inbound-port-exclusion-list");
  }

  @Test
  void labelsNamespaceInOneWayForIstio() {
    assertThat(meshLabels(MeshCase.ISTIO_NODE_PORT))
        .isEqualTo(Map.of("istio-injection", "enabled"));
    assertThat(meshLabels(MeshCase.ISTIO_1_9)).isEqualTo(Map.of("istio.io/rev", "1-9"));
    assertThat(meshLabels(MeshCase.ISTIO_AMBIENT))
        .isEqualTo(Map.of("istio.io/dataplane-mode", "ambient"));
  }

  @Test
  void labelsPodsInExistingNamespaces() {
    assertThat(workload(MeshCase.ISTIO_EXISTING_NAMESPACE, "orders-broker").labels())
        .containsEntry("sidecar.istio.io/inject", "true")
        .containsEntry("istio.io/rev", "1-30");
    assertThat(workload(MeshCase.ISTIO_NODE_PORT, "kafka-broker").labels())
        .isNotEmpty()
        .doesNotContainKeys("sidecar.istio.io/inject", "istio.io/rev");
  }

  @Test
  void runsProxyLongerThanApplication() {
    assertThat(annotations(MeshCase.ISTIO_GUIDE, "kafka-broker"))
        .containsEntry(
            PROXY_CONFIG,
            "{\"holdApplicationUntilProxyStarts\":true,\"proxyMetadata\":"
                + "{\"EXIT_ON_ZERO_ACTIVE_CONNECTIONS\":\"true\",\"MINIMUM_DRAIN_DURATION\":\"5s\"}}");
  }

  @Test
  void usesNativeSidecarsIfSupported() {
    assertThat(annotations(MeshCase.ISTIO_NODE_PORT, "kafka-broker")).containsEntry(NATIVE, "true");
    assertThat(annotations(MeshCase.ISTIO_GUIDE, "kafka-broker"))
        .isNotEmpty()
        .doesNotContainKey(NATIVE);
    assertThat(annotations(MeshCase.ISTIO_AMBIENT, "kafka-broker"))
        .isNotEmpty()
        .doesNotContainKeys(NATIVE, PROXY_CONFIG);
  }

  @Test
  void restrictsOnlyOwnPodsInExistingNamespace() {
    assertThat(MeshCase.ISTIO_EXISTING_NAMESPACE.manifests().objects())
        .filteredOn(object -> object.getMetadata().getName().equals("orders-deny-all"))
        .singleElement()
        .satisfies(deny ->
            assertThat(
                    ((io.fabric8.istio.api.security.v1.AuthorizationPolicy) deny)
                        .getSpec()
                        .getSelector()
                        .getMatchLabels())
                .isEqualTo(Map.of(Labels.CLUSTER, "orders")));
    assertThat(MeshCase.ISTIO_EXISTING_NAMESPACE.manifests().objects())
        .noneMatch(object -> object.getMetadata().getName().equals("orders-strict"));
  }

  @Test
  void usesServedApiVersion() {
    assertThat(version(MeshCase.ISTIO_NODE_PORT, "PeerAuthentication"))
        .isEqualTo("security.istio.io/v1");
    assertThat(version(MeshCase.ISTIO_GUIDE, "PeerAuthentication"))
        .isEqualTo("security.istio.io/v1beta1");
    assertThat(version(MeshCase.ISTIO_AMBIENT, "PeerAuthentication"))
        .isEqualTo("security.istio.io/v1beta1");
    assertThat(version(MeshCase.ISTIO_AMBIENT, "AuthorizationPolicy"))
        .isEqualTo("security.istio.io/v1");
  }

  @Test
  void acceptsPlaintextWhilePodsJoinIstio() {
    List<HasMetadata> objects = whileJoining(MeshCase.ISTIO_NODE_PORT);

    assertThat(objects)
        .filteredOn(object -> object.getKind().equals("PeerAuthentication"))
        .hasSize(3)
        .allSatisfy(object ->
            assertThat(((PeerAuthentication) object).getSpec().getMtls().getMode())
                .isEqualTo(PeerAuthenticationMutualTLSMode.PERMISSIVE));
    assertThat(objects).noneMatch(object -> object.getKind().equals("AuthorizationPolicy"));
    assertThat(whileJoining(MeshCase.ISTIO_EXISTING_NAMESPACE))
        .isNotEmpty()
        .noneMatch(object -> object.getKind().equals("Sidecar"));
  }

  @Test
  void changesNothingWhilePodsJoinOsm() {
    assertThat(whileJoining(MeshCase.OSM_NODE_PORT))
        .isEqualTo(MeshCase.OSM_NODE_PORT.manifests().objects());
  }

  private static List<HasMetadata> whileJoining(MeshCase meshCase) {
    return MeshInspection.of(meshCase.context(), MeshCase.providers())
        .whileJoining(meshCase.manifests());
  }

  private static String version(MeshCase meshCase, String kind) {
    return meshCase.manifests().objects().stream()
        .filter(object -> object.getKind().equals(kind))
        .map(HasMetadata::getApiVersion)
        .distinct()
        .reduce((one, other) -> one + " and " + other)
        .orElse("none");
  }

  private static Map<String, String> meshLabels(MeshCase meshCase) {
    Map<String, String> labels =
        new TreeMap<>(
            meshCase
                .manifests()
                .objects(Namespace.class)
                .findFirst()
                .orElseThrow()
                .getMetadata()
                .getLabels());
    labels.keySet().removeIf(key -> !key.startsWith("istio"));
    return labels;
  }

  private static RenderedWorkload workload(MeshCase meshCase, String name) {
    return RenderedWorkload.all(meshCase.manifests().objects()).stream()
        .filter(workload -> workload.object().getMetadata().getName().equals(name))
        .findFirst()
        .orElseThrow();
  }

  private static Map<String, String> annotations(MeshCase meshCase, String name) {
    return workload(meshCase, name).annotations();
  }
}
