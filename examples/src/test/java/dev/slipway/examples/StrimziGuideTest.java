package dev.slipway.examples;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.strimzi.StrimziApi;
import dev.slipway.strimzi.StrimziResources;
import org.junit.jupiter.api.Test;

class StrimziGuideTest {
  @Test
  void rendersResourcesOfGuide() {
    assertThat(
            StrimziResources.manifests(StrimziGuide.spec(), StrimziApi.V1BETA2)
                .toYaml()
                .replace("\"", ""))
        .contains(
            "-Xmx: 3072m",
            "-Xmx: 2048m",
            "memory: 16Gi",
            "size: 50Gi",
            "type: nodeport",
            "requiredDuringSchedulingIgnoredDuringExecution",
            "type: jmxPrometheusExporter",
            "kafkaExporter:");
  }
}
