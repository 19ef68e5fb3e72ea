package dev.slipway.kubernetes.internal.call.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.GenericKubernetesResourceBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class EndedPodsTest {

  private static final List<Pod> PODS =
      List.of(
          pod("a-0", Map.of("strimzi.io/cluster", "k", "strimzi.io/pool-name", "p")),
          pod("a-1", Map.of("strimzi.io/cluster", "k", "strimzi.io/pool-name", "q")),
          pod("a-10", Map.of("strimzi.io/cluster", "other", "strimzi.io/pool-name", "p")),
          pod("a-b-1", Map.of()),
          pod("a-2", Map.of()).edit().editMetadata().withNamespace("other").endMetadata().build());

  @Test
  void findsPodsOfDeletedObjects() {
    assertThat(names(EndedPods.byDeletionOf(pod("a-1", Map.of())))).containsExactly("a-1");
    assertThat(names(EndedPods.byDeletionOf(set(1, "OnDelete"))))
        .containsExactly("a-0", "a-1", "a-10");
    assertThat(
            names(
                EndedPods.byDeletionOf(
                    new NamespaceBuilder()
                        .withNewMetadata()
                        .withName("shop")
                        .endMetadata()
                        .build())))
        .containsExactly("a-0", "a-1", "a-10", "a-b-1");
    assertThat(EndedPods.byDeletionOf(resource("KafkaTopic", "k"))).isEmpty();
  }

  @Test
  void findsPodsBeyondReplicas() {
    assertThat(names(EndedPods.byWriteOf(set(1, "OnDelete")))).containsExactly("a-1", "a-10");
    assertThat(names(EndedPods.byWriteOf(set(11, "OnDelete")))).isEmpty();
    assertThat(EndedPods.byWriteOf(PODS.get(0))).isEmpty();
  }

  @Test
  void findsPodsOfPatchOnlyIfItHasReplicas() {
    Map<String, ?> scaling = Map.of("spec", Map.of("replicas", 2));

    assertThat(names(EndedPods.byPatchOf(set(11, "OnDelete"), scaling))).containsExactly("a-10");
    assertThat(EndedPods.byPatchOf(set(1, "OnDelete"), Map.of("spec", Map.of()))).isEmpty();
    assertThat(EndedPods.byPatchOf(set(1, "OnDelete"), Map.of())).isEmpty();
    assertThat(EndedPods.byPatchOf(PODS.get(0), scaling)).isEmpty();
  }

  @Test
  void findsAllPodsOfRollingUpdates() {
    assertThat(names(EndedPods.byWriteOf(set(11, "RollingUpdate")))).hasSize(3);
    assertThat(names(EndedPods.byWriteOf(resource("Kafka", "k")))).containsExactly("a-0", "a-1");
    assertThat(names(EndedPods.byDeletionOf(resource("KafkaNodePool", "p"))))
        .containsExactly("a-0");
  }

  @Test
  void findsTerminatingPodOnlyForForcedDeletion() {
    Pod terminating = pod("a-0", Map.of());
    terminating.getMetadata().setDeletionTimestamp("2027-01-01T00:00:00Z");
    EndedPods ended = EndedPods.named("shop", List.of("a-0"));

    assertThat(ended.namespace()).isEqualTo("shop");
    assertThat(names(Optional.of(ended))).containsExactly("a-0");
    assertThat(ended.contains(terminating)).isFalse();
    assertThat(ended.forced().contains(terminating)).isTrue();
    assertThat(ended.forced().filter(pod -> false).contains(terminating)).isFalse();
  }

  private static List<String> names(Optional<EndedPods> ended) {
    return PODS.stream()
        .filter(ended.orElseThrow()::contains)
        .map(pod -> pod.getMetadata().getName())
        .toList();
  }

  private static ObjectMeta metadata(String name, Map<String, String> labels) {
    return new ObjectMetaBuilder().withNamespace("shop").withName(name).withLabels(labels).build();
  }

  private static Pod pod(String name, Map<String, String> labels) {
    return new PodBuilder().withMetadata(metadata(name, labels)).build();
  }

  private static StatefulSet set(int replicas, String strategy) {
    return new StatefulSetBuilder()
        .withMetadata(metadata("a", Map.of()))
        .withNewSpec()
        .withReplicas(replicas)
        .withNewUpdateStrategy()
        .withType(strategy)
        .endUpdateStrategy()
        .endSpec()
        .build();
  }

  private static HasMetadata resource(String kind, String name) {
    return new GenericKubernetesResourceBuilder()
        .withKind(kind)
        .withMetadata(metadata(name, Map.of("strimzi.io/cluster", "k")))
        .build();
  }
}
