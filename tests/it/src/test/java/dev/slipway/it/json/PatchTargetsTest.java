package dev.slipway.it.json;

import static dev.slipway.core.model.PatchOperation.add;
import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.it.json.SpecDocuments.JSON;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.planning.Planner;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.kubernetes.internal.call.observe.AssumedFacts;
import dev.slipway.kubernetes.manifest.ServerVersion;
import dev.slipway.kubernetes.render.KubernetesRenderer;
import dev.slipway.kubernetes.spi.ProviderSource;
import dev.slipway.verify.existing.Twin;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests patches with each kind of object, and with targets that have no objects. */
class PatchTargetsTest {
  private static final ProviderSource PROVIDERS = ProviderSource.create();

  @Test
  void changesOnlyPatchedFieldOfEachKind() throws IOException {
    Set<String> kinds = new HashSet<>();
    for (String document : SpecDocuments.all()) {
      ClusterSpec spec = JSON.read(document);
      List<HasMetadata> plain = patchable(spec);
      if (!kinds.addAll(plain.stream().map(HasMetadata::getKind).toList())) {
        continue;
      }
      ClusterSpec.Builder patched = spec.toBuilder();
      plain.forEach(object ->
          patched.patch(
              object.getKind(),
              object.getMetadata().getName(),
              add("/metadata/labels/by", "patch")));

      List<HasMetadata> objects = patchable(patched.build());

      for (HasMetadata object : objects) {
        assertThat(object.getMetadata().getLabels().remove("by")).isEqualTo("patch");
        assertThat(object.getMetadata().getAnnotations().remove("slipway.dev/patched"))
            .isEqualTo("metadata.labels.by");
      }
      assertThat(objects).isEqualTo(plain);
    }
    assertThat(kinds).contains("StatefulSet", "Deployment", "AuthorizationPolicy", "TrafficTarget");
  }

  private static List<HasMetadata> patchable(ClusterSpec spec) {
    return KubernetesRenderer.render(
            Planner.adopt(spec, AssumedFacts.of(spec)), ServerVersion.of("1.35"), PROVIDERS)
        .objects()
        .stream()
        .filter(object -> !object.getKind().equals("Secret"))
        .filter(object -> !object.getMetadata().getName().startsWith(spec.name() + "-slipway"))
        .toList();
  }

  @Test
  void skipsPatchesInTwinAndEmbeddedCluster() {
    ClusterSpec spec =
        cluster("shop")
            .kraft()
            .kafka(1)
            .patch("StatefulSet", "shop-broker", add("/spec/minReadySeconds", 5))
            .build();

    assertThat(Twin.of(spec).spec().patches()).isEmpty();
    assertThat(Twin.of(spec).omissions()).anyMatch(omission -> omission.contains("patches"));
    try (EmbeddedDeployment kafka = EmbeddedTarget.create().deploy(spec)) {
      assertThat(kafka.plan().notes()).anyMatch(note -> note.startsWith("patches are skipped"));
    }
  }
}
