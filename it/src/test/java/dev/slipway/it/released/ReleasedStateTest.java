package dev.slipway.it.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.json.PlanJson;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.kubernetes.manifest.ServerVersion;
import dev.slipway.kubernetes.render.KubernetesRenderer;
import dev.slipway.kubernetes.render.OwnerObject;
import dev.slipway.kubernetes.render.SecretSource;
import dev.slipway.kubernetes.spi.ProviderSource;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests that the stored state of a cluster on Kubernetes can be read and leads to the same nodes.
 */
class ReleasedStateTest implements SecretSource {
  private static final Path FILE = Release.FIRST.resolve("state/streams.yaml");

  private static final ClusterSpec SPEC = ReleasedSpecs.streams();

  private final ProviderSource providers =
      ProviderSource.of(ReleasedStateTest.class.getClassLoader());
  private final Collection<?> objects;

  ReleasedStateTest() throws IOException {
    String yaml = Files.readString(FILE);
    objects = (Collection<?>) providers.serialization().unmarshal(yaml);
  }

  @Override
  public Optional<Secret> secret(String namespace, String name) {
    return find(Secret.class, name);
  }

  @Override
  public Optional<StatefulSet> statefulSet(String namespace, String name) {
    return find(StatefulSet.class, name);
  }

  private <T extends HasMetadata> Optional<T> find(Class<T> type, String name) {
    return objects(type).filter(object -> object.getMetadata().getName().equals(name)).findFirst();
  }

  private <T> Stream<T> objects(Class<T> type) {
    return objects.stream().filter(type::isInstance).map(type::cast);
  }

  @Test
  void readsSpecificationWithSecrets() {
    assertThat(OwnerObject.spec(owner(), providers.json(), this)).contains(SPEC);
  }

  @Test
  void readsPlan() {
    ClusterPlan plan = plan();

    assertThat(plan.clusterId()).contains("MkU3OEVBNTcwNTJENDM2Qg");
    assertThat(plan.brokers())
        .singleElement()
        .satisfies(
            broker ->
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
            objects(StatefulSet.class).map(ReleasedStateTest::immutable).toList());
  }

  private ConfigMap owner() {
    return find(ConfigMap.class, OwnerObject.name(SPEC.name())).orElseThrow();
  }

  private ClusterPlan plan() {
    return OwnerObject.plan(owner(), SPEC, providers.json(), this).orElseThrow();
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
