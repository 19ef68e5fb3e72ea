package dev.slipway.it.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.slipway.core.internal.text.CompressedText;
import dev.slipway.core.json.PlanJson;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.kubernetes.internal.call.state.StateCodec;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.change.json.JsonLeaves;
import dev.slipway.kubernetes.internal.render.OwnerObject;
import dev.slipway.kubernetes.internal.render.compatibility.StartDefaults;
import dev.slipway.kubernetes.internal.render.image.KafkaEntrypoint;
import dev.slipway.kubernetes.internal.render.image.LiveSettings;
import dev.slipway.kubernetes.internal.render.image.ZooKeeperEntrypoint;
import dev.slipway.kubernetes.internal.render.label.InternalLabels;
import dev.slipway.kubernetes.manifest.ServerVersion;
import dev.slipway.kubernetes.render.KubernetesRenderer;
import dev.slipway.kubernetes.spi.ProviderSource;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the stored state of clusters with a layout, with racks, and with compressed documents. */
class ReleasedLayoutsTest {
  private final ProviderSource providers =
      ProviderSource.of(ReleasedLayoutsTest.class.getClassLoader());

  @Test
  void readsLayoutWithRacks() throws IOException {
    ClusterPlan plan = StoredObjects.of(Release.THIRD, "racks").plan("racks", providers);

    assertThat(plan.spec()).isEqualTo(ReleasedLayoutSpecs.racks());
    assertThat(plan.brokerIds()).containsExactly(100, 101);
  }

  @Test
  void readsCompressedDocuments() throws IOException {
    StoredObjects objects = StoredObjects.of(Release.THIRD, "large");
    ConfigMap owner = objects.owner("large");
    ClusterPlan plan = objects.plan("large", providers);

    assertThat(owner.getBinaryData())
        .containsOnlyKeys("spec.json.gz", "plan.json.gz", "topic-settings-to-forget.gz");
    assertThat(plan.spec()).isEqualTo(ReleasedLayoutSpecs.large());
    assertThat(PlanJson.of(providers.json()).write(plan))
        .isEqualTo(CompressedText.decode(owner.getBinaryData().getOrDefault("plan.json.gz", "")));
    assertThat(StateCodec.read(owner).read(StateField.TOPIC_SETTINGS))
        .map(setting -> setting.topic() + "/" + setting.name())
        .containsExactlyInAnyOrderElementsOf(ReleasedLayoutSpecs.removedTopicSettings());
  }

  @ParameterizedTest
  @CsvSource({"racks, racks", "takeover-replaced, shop-kafka", "takeover-finished, shop-kafka"})
  void keepsTextOfPlan(String state, String cluster) throws IOException {
    StoredObjects objects = StoredObjects.of(Release.THIRD, state);

    assertThat(PlanJson.of(providers.json()).write(objects.plan(cluster, providers)))
        .isEqualTo(objects.owner(cluster).getData().get(OwnerObject.PLAN));
  }

  /**
   * Tests the names, claims and pod templates, with the hashes that decide on restarts. The stored
   * StatefulSets also have the defaults of the API server.
   */
  @ParameterizedTest
  @CsvSource({
    "racks, racks",
    "large, large",
    "takeover-replacing, shop-kafka",
    "takeover-replaced, shop-kafka",
    "takeover-finishing, shop-kafka",
    "takeover-finished, shop-kafka"
  })
  void rendersSameStatefulSets(String state, String cluster) throws IOException {
    StoredObjects objects = StoredObjects.of(Release.THIRD, state);

    List<StatefulSet> rendered =
        KubernetesRenderer.render(
                objects.plan(cluster, providers), ServerVersion.of("1.36"), providers)
            .objects(StatefulSet.class)
            .toList();

    assertThat(rendered).hasSameSizeAs(objects.objects(StatefulSet.class).toList());
    for (StatefulSet set : rendered) {
      StatefulSet stored =
          objects.find(StatefulSet.class, set.getMetadata().getName()).orElseThrow();
      assertThat(set.getSpec().getTemplate().getMetadata().getAnnotations())
          .containsKeys(InternalLabels.CONFIG_HASH, InternalLabels.NODE_HASHES);
      set.getSpec().setTemplate(StartDefaults.without(set.getSpec().getTemplate()));
      // The connection timeouts are in no hash.
      set.getSpec()
          .getTemplate()
          .getSpec()
          .getContainers()
          .get(0)
          .getArgs()
          .removeAll(KafkaEntrypoint.CONNECTION_TIMEOUTS);
      // Nor are the exit of ZooKeeper and the digest of dynamic settings.

      set.getSpec().getTemplate().getMetadata().getAnnotations().remove(LiveSettings.ANNOTATION);
      Map<String, String> fields = new TreeMap<>(fields(set));
      fields.replaceAll((path, value) -> ZooKeeperEntrypoint.withoutExit(value));
      // The agent's part of probes and options is in no hash.
      fields
          .keySet()
          .removeIf(path ->
              path.endsWith("Probe.exec.command") || path.endsWith("env[KAFKA_OPTS].value"));
      assertThat(fields(stored)).containsAllEntriesOf(fields);
    }
  }

  private Map<String, String> fields(StatefulSet set) {
    return JsonLeaves.of(providers.serialization().convertValue(set.getSpec(), JsonNode.class));
  }
}
