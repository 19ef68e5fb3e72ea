package dev.slipway.it.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.json.PlanJson;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.kubernetes.internal.render.OwnerObject;
import dev.slipway.kubernetes.manifest.ServerVersion;
import dev.slipway.kubernetes.render.KubernetesRenderer;
import dev.slipway.kubernetes.spi.ProviderSource;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests that the stored state of a cluster on Kubernetes can be read and leads to the same nodes.
 */
class ReleasedStateTest {
  private static final Path FILE = Release.FIRST.resolve("state/streams.yaml");

  private static final ClusterSpec SPEC = ReleasedSpecs.streams();

  private final ProviderSource providers =
      ProviderSource.of(ReleasedStateTest.class.getClassLoader());
  private final StoredObjects objects;

  ReleasedStateTest() throws IOException {
    String yaml = Files.readString(FILE);
    objects = new StoredObjects(providers.serialization().unmarshal(yaml));
  }

  @Test
  void readsSpecificationWithSecrets() {
    assertThat(OwnerObject.spec(owner(), providers.json(), objects)).contains(SPEC);
  }

  @Test
  void readsPlan() {
    ClusterPlan plan = plan();

    assertThat(plan.clusterId()).contains("MkU3OEVBNTcwNTJENDM2Qg");
    assertThat(plan.brokers())
        .singleElement()
        .satisfies(broker ->
            assertThat(broker.config().values())
                .containsEntry("ssl.key.password", "hunter3")
                .hasEntrySatisfying(
                    "advertised.listeners",
                    value -> assertThat(value).endsWith("://kafka.example.com:30093")));
    assertThat(PlanJson.of(providers.json()).write(plan))
        .isEqualTo(owner().getData().get(OwnerObject.PLAN));
  }

  /**
   * Tests the names and volumes of the StatefulSets. Others would start an empty cluster beside the
   * data.
   */
  @Test
  void rendersSameStatefulSets() {
    List<StatefulSet> rendered =
        KubernetesRenderer.render(plan(), ServerVersion.of("1.36"), providers)
            .objects(StatefulSet.class)
            .toList();

    assertThat(rendered)
        .hasSize(2)
        .extracting(ReleasedStateTest::immutable)
        .containsExactlyElementsOf(
            objects.objects(StatefulSet.class).map(ReleasedStateTest::immutable).toList());
  }

  private ConfigMap owner() {
    return objects.find(ConfigMap.class, OwnerObject.name(SPEC.name())).orElseThrow();
  }

  private ClusterPlan plan() {
    return OwnerObject.plan(owner(), SPEC, providers.json(), objects).orElseThrow();
  }

  /** Returns the fields that Kubernetes refuses to update. */
  private static List<Object> immutable(StatefulSet set) {
    StatefulSetSpec spec = set.getSpec();
    return List.of(
        set.getMetadata().getNamespace(),
        set.getMetadata().getName(),
        spec.getServiceName(),
        spec.getSelector(),
        spec.getPodManagementPolicy(),
        spec.getVolumeClaimTemplates());
  }
}
