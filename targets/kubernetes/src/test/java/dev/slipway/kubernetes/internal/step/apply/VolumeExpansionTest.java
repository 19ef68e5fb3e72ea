package dev.slipway.kubernetes.internal.step.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.internal.call.access.Until;
import dev.slipway.kubernetes.internal.call.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.call.session.ClusterRef;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.call.session.RequestExecutor;
import dev.slipway.kubernetes.internal.call.write.KubernetesWriter;
import dev.slipway.kubernetes.internal.call.write.TestWriters;
import dev.slipway.kubernetes.manifest.Manifests;
import dev.slipway.kubernetes.manifest.ServerVersion;
import dev.slipway.testing.ApiServerExtension;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.RollableScalableResource;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests the expansion of volumes with a real API server that has neither pods nor garbage
 * collection.
 */
@Tag("api-server")
class VolumeExpansionTest {
  private static final Duration LIMIT = Until.LIMIT;

  @RegisterExtension static final ApiServerExtension API = new ApiServerExtension();

  @Test
  void keepsFieldsOfOtherManagers() throws Exception {
    KubernetesClient client = API.client();
    Manifests before = KubernetesTarget.of(client).manifests(spec("1Gi", "1"));
    for (HasMetadata object : before.objects()) {
      client.resource(object).fieldManager(Ownership.FIELD_MANAGER).serverSideApply();
    }
    client
        .resource(
            new StatefulSetBuilder()
                .withNewMetadata()
                .withNamespace("growing")
                .withName("growing-broker")
                .addToAnnotations("example.com/backup", "daily")
                .endMetadata()
                .build())
        .fieldManager("somebody")
        .serverSideApply();
    statefulSet().rolling().restart();

    try (RequestExecutor requests = new RequestExecutor()) {
      ProgressTracker tracker =
          new ProgressTracker(ClusterRef.NONE, Deadline.exact(LIMIT), progress -> {});
      KubernetesWriter writer = TestWriters.in(client, "growing");
      Applier applier = new Applier(writer, requests, tracker, false);
      ServerVersion version = ServerVersion.of(client.getKubernetesVersion().getGitVersion());
      Manifests larger = KubernetesTarget.of(client).manifests(spec("2Gi", "2"));
      VolumeExpansion expansion =
          VolumeExpansion.of(
              larger.objects(StatefulSet.class),
              ExistingObjects.read(client, requests, version, "growing", List.of("growing")),
              VolumeMoves.NONE);
      CompletableFuture<Void> run =
          CompletableFuture.runAsync(() -> expansion.run(writer, applier, tracker));
      ApiServerExtension.finishDeletion(statefulSet());
      run.get(LIMIT.toSeconds(), TimeUnit.SECONDS);

      // Applies the objects like the rest of this deployment and the next one.
      applier.apply(larger.objects(StatefulSet.class).map(HasMetadata.class::cast).toList());
    }

    StatefulSet expanded = statefulSet().get();
    assertThat(expanded.getMetadata().getAnnotations())
        .containsEntry("example.com/backup", "daily");
    Map<String, String> podAnnotations =
        expanded.getSpec().getTemplate().getMetadata().getAnnotations();
    assertThat(podAnnotations).containsKey("kubectl.kubernetes.io/restartedAt");
    assertThat(podAnnotations)
        .as("a field of Slipway that the new manifest omits")
        .doesNotContainKey("example.com/of-1")
        .containsKey("example.com/of-2");
    assertThat(
            VolumeExpansion.templates(expanded.getSpec())
                .get(0)
                .getSpec()
                .getResources()
                .getRequests())
        .hasToString("{storage=2Gi}");
  }

  private static ClusterSpec spec(String size, String number) {
    return ClusterSpec.builder()
        .name("growing")
        .zookeeper(zookeeper -> zookeeper.servers(1))
        .kafka(kafka ->
            kafka
                .brokers(1)
                .storage(StorageSpec.persistent(size))
                .pod(pod -> pod.annotation("example.com/of-" + number, "")))
        .build();
  }

  private static RollableScalableResource<StatefulSet> statefulSet() {
    return API.client().apps().statefulSets().inNamespace("growing").withName("growing-broker");
  }
}
