package dev.slipway.monitoring.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.CompanionPlan;
import dev.slipway.kubernetes.manifest.ServerVersion;
import dev.slipway.kubernetes.spi.RenderContext;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LagExporterTest {
  /**
   * Tests the version that the exporter gets. With less than three numbers it ends with "invalid
   * version".
   */
  @ParameterizedTest
  @CsvSource({"3.9, 3\\.9\\.\\d+", "3.8.1, 3\\.8\\.1"})
  void receivesVersionWithThreeNumbers(String version, String given) {
    ClusterPlan plan =
        MonitoredClusters.plan(
            ClusterSpec.builder()
                .zookeeper(zookeeper -> zookeeper.servers(3))
                .kafka(kafka ->
                    kafka.brokers(3).version(version).image("registry.example.com/kafka:1")));
    CompanionPlan exporter =
        plan.monitoring().orElseThrow().companion(CompanionPlan.Role.LAG_EXPORTER).orElseThrow();

    assertThat(
            new MonitoringProvider()
                .program(
                    exporter,
                    plan.spec().monitoring().orElseThrow(),
                    new RenderContext(plan, new ServerVersion(1, 34)))
                .arguments())
        .filteredOn(argument -> argument.startsWith("--kafka.version="))
        .singleElement()
        .asString()
        .matches("--kafka\\.version=" + given);
  }
}
