package dev.slipway.kubernetes.internal.render.image;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.planning.Planner;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LiveSettingsTest {
  private static final Map<String, String> SETTINGS =
      Map.of(
          "log.retention.ms",
          "1",
          "num.io.threads",
          "64",
          "num.network.threads",
          "65",
          "log.cleaner.threads",
          "2",
          "log.segment.bytes",
          "1024",
          "max.connections",
          "0",
          "metric.reporters",
          "example.Reporter");

  @Test
  void changesOnlyHarmlessValuesAtOnce() {
    assertThat(LiveSettings.live(plan(3), SETTINGS))
        .containsOnlyKeys("log.retention.ms", "num.io.threads");
  }

  @Test
  void restartsNoSingleBrokerWithoutVolume() {
    assertThat(LiveSettings.live(plan(1), SETTINGS)).isEqualTo(SETTINGS);
  }

  private static ClusterPlan plan(int brokers) {
    return Planner.plan(
        ClusterSpec.builder()
            .name("orders")
            .zookeeper(zookeeper -> zookeeper.servers(1))
            .kafka(kafka -> kafka.brokers(brokers).storage(StorageSpec.ephemeral()))
            .build(),
        KubernetesFacts.builder().build());
  }
}
