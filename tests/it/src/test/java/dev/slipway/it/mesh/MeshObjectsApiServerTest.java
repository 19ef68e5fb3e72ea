package dev.slipway.it.mesh;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.mesh.istio.Istio.istio;
import static dev.slipway.mesh.osm.OpenServiceMesh.OSM;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.slipway.core.model.MeshSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.planning.Planner;
import dev.slipway.it.plan.ThreeKubernetesNodes;
import dev.slipway.kubernetes.internal.call.observe.ContributedObjects;
import dev.slipway.kubernetes.manifest.ServerVersion;
import dev.slipway.kubernetes.mesh.MeshInspection;
import dev.slipway.kubernetes.mesh.MeshReport;
import dev.slipway.kubernetes.spi.RenderContext;
import dev.slipway.testing.ApiServerExtension;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests that a real API server with the meshes' definitions accepts every object and stores it
 * unchanged.
 */
@Tag("api-server")
@Execution(ExecutionMode.SAME_THREAD)
class MeshObjectsApiServerTest {
  private static final String NAMESPACE = "mesh-objects";
  private static final String MANAGER = "slipway";
  private static final ObjectMapper JSON = new ObjectMapper();

  @RegisterExtension
  static final ApiServerExtension API = new ApiServerExtension(MeshObjectsApiServerTest.class);

  private static KubernetesClient client;

  @BeforeAll
  static void installCrds() throws IOException {
    client = API.client();
    MeshCrds.install(client);
    client
        .resource(
            new NamespaceBuilder().withNewMetadata().withName(NAMESPACE).endMetadata().build())
        .serverSideApply();
  }

  @ParameterizedTest
  @EnumSource
  void areStoredUnchanged(MeshCase meshCase) {
    List<String> applied = new ArrayList<>();
    for (HasMetadata object : meshCase.manifests().objects()) {
      if (!MeshSchemasTest.isOfMesh(object)) {
        continue;
      }
      object.getMetadata().setNamespace(NAMESPACE);
      object
          .getMetadata()
          .setName(
              meshCase.name().toLowerCase(Locale.ROOT).replace('_', '-')
                  + "-"
                  + object.getMetadata().getName());

      HasMetadata stored = client.resource(object).fieldManager(MANAGER).serverSideApply();

      assertThat(spec(stored)).as(object.getKind()).isEqualTo(spec(object));
      assertThat(stored.getMetadata().getLabels()).isEqualTo(object.getMetadata().getLabels());
      String version = stored.getMetadata().getResourceVersion();
      assertThat(
              client
                  .resource(object)
                  .fieldManager(MANAGER)
                  .serverSideApply()
                  .getMetadata()
                  .getResourceVersion())
          .isEqualTo(version);
      applied.add(object.getKind() + " " + object.getMetadata().getName());
    }

    assertThat(applied).isNotEmpty();
    assertThat(
            ContributedObjects.read(
                MeshCase.providers(),
                client,
                meshCase.spec().name(),
                List.of(NAMESPACE),
                List.of(meshCase.spec())))
        .extracting(object -> object.getKind() + " " + object.getMetadata().getName())
        .doesNotHaveDuplicates()
        .containsAll(applied);
  }

  /**
   * Tests the report on a cluster with the definitions but without a mesh. It must contain the
   * missing mesh and nothing about missing kinds.
   */
  @Test
  void reportsMissingMesh() {
    MeshReport osm = preflight(OSM);
    MeshReport istio = preflight(istio());

    assertThat(osm.passed()).isFalse();
    assertThat(osm.findings())
        .extracting(finding -> finding.code().id())
        .containsExactly("MESH-101");
    assertThat(istio.findings())
        .extracting(finding -> finding.code().id())
        .containsExactly("MESH-101");
  }

  private static MeshReport preflight(MeshSpec mesh) {
    ClusterPlan plan =
        Planner.plan(
            cluster().zookeeper(3).kafka(3).mesh(mesh).build(),
            ThreeKubernetesNodes.facts().build());
    return MeshInspection.of(
            new RenderContext(plan, new ServerVersion(1, 34)), MeshCase.providers())
        .before(client);
  }

  private static JsonNode spec(HasMetadata object) {
    return JSON.valueToTree(object).path("spec");
  }
}
