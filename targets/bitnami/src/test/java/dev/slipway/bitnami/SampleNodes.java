package dev.slipway.bitnami;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Builds a StatefulSet with one ready broker that has no obstacle. */
final class SampleNodes {
  private SampleNodes() {}

  static ChartNodes of(Consumer<StatefulSet> change) {
    return of(change, Map.of());
  }

  static ChartNodes of(Consumer<StatefulSet> change, Map<String, String> settings) {
    PersistentVolumeClaim claim =
        new PersistentVolumeClaimBuilder()
            .withNewMetadata()
            .withName("data")
            .endMetadata()
            .withNewSpec()
            .withNewResources()
            .addToRequests("storage", new Quantity("8Gi"))
            .endResources()
            .endSpec()
            .build();
    StatefulSet set =
        new StatefulSetBuilder()
            .withNewMetadata()
            .withNamespace("shop")
            .withName("kafka")
            .withGeneration(1L)
            .endMetadata()
            .withNewSpec()
            .withReplicas(1)
            .withServiceName("kafka-headless")
            .withNewSelector()
            .addToMatchLabels("app.kubernetes.io/instance", "shop")
            .endSelector()
            .withVolumeClaimTemplates(claim)
            .withNewTemplate()
            .withNewMetadata()
            .endMetadata()
            .withNewSpec()
            .addNewContainer()
            .withName("kafka")
            .withImage("example/kafka:3.9.0-debian-12-r1")
            .withNewSecurityContext()
            .withRunAsUser(1001L)
            .endSecurityContext()
            .addNewVolumeMount()
            .withName("data")
            .withMountPath("/bitnami/kafka")
            .endVolumeMount()
            .endContainer()
            .endSpec()
            .endTemplate()
            .endSpec()
            .withNewStatus()
            .withObservedGeneration(1L)
            .withUpdateRevision("a")
            .endStatus()
            .build();
    change.accept(set);
    return new ChartNodes(
        set,
        Map.of(
            "kafka-0",
            new PodBuilder()
                .withNewMetadata()
                .withName("kafka-0")
                .addToLabels("controller-revision-hash", "a")
                .endMetadata()
                .withSpec(set.getSpec().getTemplate().getSpec())
                .withNewStatus()
                .withPhase("Running")
                .addNewCondition()
                .withType("Ready")
                .withStatus("True")
                .endCondition()
                .endStatus()
                .build()),
        Map.of("kafka-0", claim),
        settings);
  }

  /** Returns the place and the value of each obstacle. */
  static List<String> obstacles(ReleaseFindings findings) {
    return findings.obstacles().stream()
        .map(obstacle ->
            obstacle.place().replace("StatefulSet shop/kafka, ", "") + ": " + obstacle.value())
        .toList();
  }
}
