package dev.slipway.it.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.slipway.core.internal.text.CompressedText;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.kubernetes.internal.change.json.JsonLeaves;
import dev.slipway.strimzi.StrimziApi;
import dev.slipway.strimzi.StrimziResources;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests the stored specification and the resources of a cluster under Strimzi. */
class ReleasedStrimziTest {
  private static final ClusterSpec SPEC = ReleasedLayoutSpecs.operated();

  private final StoredObjects objects;

  ReleasedStrimziTest() throws IOException {
    objects = StoredObjects.of(Release.THIRD, "operated");
  }

  @Test
  void readsSpecification() throws IOException {
    Secret state = objects.find(Secret.class, "operated-slipway-state").orElseThrow();

    assertThat(
            SpecJson.create()
                .read(CompressedText.decode(state.getData().getOrDefault("spec.json.gz", ""))))
        .isEqualTo(SPEC);
  }

  /** Tests the content of the resources. The operator would restart pods for another one. */
  @Test
  void rendersSameResources() {
    assertSameResources(objects, StrimziResources.manifests(SPEC, StrimziApi.V1).objects());
  }

  @Test
  void rendersSameResourcesWithPinnedVersion() throws IOException {
    assertSameResources(
        StoredObjects.of(Release.FOURTH, "pinned"),
        StrimziResources.manifests(ReleasedOriginSpecs.pinned(), StrimziApi.V1BETA2).objects());
  }

  private static void assertSameResources(StoredObjects objects, List<HasMetadata> rendered) {
    assertThat(rendered)
        .extracting(HasMetadata::getKind)
        .contains("Kafka", "KafkaNodePool", "KafkaTopic", "KafkaUser");
    for (HasMetadata resource : rendered) {
      if (resource.getApiVersion().startsWith("kafka.strimzi.io")) {
        assertThat(objects.all())
            .filteredOn(stored -> name(stored).equals(name(resource)))
            .singleElement()
            .satisfies(stored ->
                assertThat(JsonLeaves.differing(fields(stored), fields(resource))).isEmpty());
      }
    }
  }

  private static String name(HasMetadata resource) {
    return resource.getKind() + " " + resource.getMetadata().getName();
  }

  /** Returns the fields of the {@code spec}, without those that only a deployment can know. */
  private static Map<String, String> fields(HasMetadata resource) {
    Map<String, String> fields =
        new TreeMap<>(
            JsonLeaves.of(
                new KubernetesSerialization().convertValue(resource, JsonNode.class).path("spec")));
    fields
        .keySet()
        .removeIf(
            path -> path.contains("slipway.dev/pools") || path.contains("slipway.dev/cluster-id"));
    return fields;
  }
}
