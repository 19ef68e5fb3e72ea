package dev.slipway.it.mesh;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.mesh.osm.OpenServiceMesh.OSM;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.mesh.MeshException;
import dev.slipway.testing.ApiServerExtension;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests when {@code managingMeshConfig()} changes the configuration of the whole mesh. */
@Tag("api-server")
class MeshConfigApiServerTest {
  private static final String PERMISSIVE_MESH =
      """
      apiVersion: v1
      kind: Namespace
      metadata: {name: osm-system}
      ---
      apiVersion: config.openservicemesh.io/v1alpha2
      kind: MeshConfig
      metadata: {name: osm-mesh-config, namespace: osm-system}
      spec:
        traffic: {enablePermissiveTrafficPolicyMode: true}
      """;

  /** A webhook that no request calls, since it selects no namespace. */
  private static final String INJECTOR =
      """
      apiVersion: admissionregistration.k8s.io/v1
      kind: MutatingWebhookConfiguration
      metadata: {name: osm-injector}
      webhooks:
        - name: injector.example.com
          admissionReviewVersions: [v1]
          sideEffects: None
          namespaceSelector: {matchLabels: {selected: never}}
          clientConfig: {service: {name: osm-injector, namespace: osm-system}}
          rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
      """;

  @RegisterExtension static final ApiServerExtension API = new ApiServerExtension();

  @Test
  void changesMeshOnlyWhenNothingRefusesTheDeployment() throws IOException {
    MeshCrds.install(API.client());
    API.client().resourceList(PERMISSIVE_MESH).create();
    ClusterSpec spec =
        cluster("managing").zookeeper(1).kafka(1).mesh(OSM.managingMeshConfig()).build();
    KubernetesTarget target =
        KubernetesTarget.of(API.client())
            .progress(event -> {
              if (event.phase().equals("apply")) {
                throw new IllegalCallerException("no pod would start");
              }
            });

    assertThatThrownBy(() -> target.deploy(spec))
        .isInstanceOf(MeshException.class)
        .hasMessageContaining("mutating webhooks")
        .hasMessageNotContaining("enablePermissiveTrafficPolicyMode");
    assertThat(isPermissive()).isTrue();

    API.client().resourceList(INJECTOR).create();
    assertThatThrownBy(
            () -> target.deploy(cluster("managing").zookeeper(1).kafka(1).mesh(OSM).build()))
        .hasMessageContaining("enablePermissiveTrafficPolicyMode");
    assertThat(API.client().namespaces().withName("managing").get()).isNull();

    assertThatThrownBy(() -> target.deploy(spec)).isInstanceOf(IllegalCallerException.class);
    assertThat(isPermissive()).isFalse();
  }

  private static boolean isPermissive() {
    GenericKubernetesResource config =
        API.client()
            .genericKubernetesResources("config.openservicemesh.io/v1alpha2", "MeshConfig")
            .inNamespace("osm-system")
            .withName("osm-mesh-config")
            .require();
    return Boolean.TRUE.equals(config.get("spec", "traffic", "enablePermissiveTrafficPolicyMode"));
  }
}
