package dev.slipway.it.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.json.PlanJson;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.kubernetes.internal.render.OwnerObject;
import dev.slipway.kubernetes.internal.render.label.InternalLabels;
import dev.slipway.kubernetes.manifest.Manifests;
import dev.slipway.kubernetes.manifest.ServerVersion;
import dev.slipway.kubernetes.render.KubernetesRenderer;
import dev.slipway.kubernetes.spi.ProviderSource;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.io.IOException;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that the stored state of secured and of unfinished deployments is read as written. */
class ReleasedStagesTest {
  private final ProviderSource providers =
      ProviderSource.of(ReleasedStagesTest.class.getClassLoader());

  @ParameterizedTest
  @EnumSource
  void keepsTextOfPlan(ReleasedStage stage) throws IOException {
    StoredObjects objects = stage.objects();

    assertThat(PlanJson.of(providers.json()).write(plan(stage, objects)))
        .isEqualTo(owner(stage, objects).getData().get(OwnerObject.PLAN));
  }

  /**
   * Tests the hashes of the pods' configuration. Another hash would restart them. The phases of a
   * migration are left out: they were interrupted before their StatefulSets were applied.
   */
  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.MATCH_ALL, names = "SECUR.*|UPGRADE|RESIZING|HELD")
  void restartsNoPod(ReleasedStage stage) throws IOException {
    StoredObjects objects = stage.objects();

    Manifests rendered =
        KubernetesRenderer.render(plan(stage, objects), ServerVersion.of("1.36"), providers);

    assertThat(hashes(rendered.objects(StatefulSet.class)))
        .isNotEmpty()
        .isEqualTo(hashes(objects.objects(StatefulSet.class)));
  }

  private static ConfigMap owner(ReleasedStage stage, StoredObjects objects) {
    return objects.find(ConfigMap.class, OwnerObject.name(stage.goal().name())).orElseThrow();
  }

  private ClusterPlan plan(ReleasedStage stage, StoredObjects objects) {
    ConfigMap owner = owner(stage, objects);
    ClusterSpec spec = OwnerObject.spec(owner, providers.json(), objects).orElseThrow();
    return OwnerObject.plan(owner, spec, providers.json(), objects).orElseThrow();
  }

  private static Map<String, String> hashes(Stream<StatefulSet> sets) {
    return sets.collect(
        Collectors.toMap(
            set -> set.getMetadata().getName(),
            set ->
                String.valueOf(
                    set.getSpec()
                        .getTemplate()
                        .getMetadata()
                        .getAnnotations()
                        .get(InternalLabels.NODE_HASHES))));
  }
}
