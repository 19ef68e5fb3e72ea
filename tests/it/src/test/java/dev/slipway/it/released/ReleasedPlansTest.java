package dev.slipway.it.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.json.PlanJson;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.CompanionPlan;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.QuorumPlan;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that stored plans keep their decisions and their text. */
class ReleasedPlansTest {
  private final PlanJson json = PlanJson.of(SpecJson.create());

  @ParameterizedTest
  @ValueSource(strings = {"combined", "existing-zookeeper", "monitored"})
  void keepsTextOfPlans(String name) throws IOException {
    assertThat(json.write(read(name))).isEqualTo(document(name));
  }

  @Test
  void keepsNodesAndAddresses() throws IOException {
    ClusterPlan combined = read("combined");

    assertThat(combined.clusterId()).contains("MkU3OEVBNTcwNTJENDM2Qg");
    assertThat(combined.brokers().get(2).config().value("advertised.listeners"))
        .contains(
            "CLIENT://edge-broker-2.edge-broker.kafka-test.svc.cluster.local:9092,"
                + "INTERNAL://edge-broker-2.edge-broker.kafka-test.svc.cluster.local:9093,"
                + "EXTERNAL://${slipway:SLIPWAY_MACHINE}:31980");
    assertThat(read("existing-zookeeper").quorum())
        .isEqualTo(
            new QuorumPlan.Existing(
                List.of(new Endpoint("zk-0.zk", 2181), new Endpoint("zk-1.zk", 2181)), "/kafka"));
    assertThat(read("monitored").companions())
        .extracting(CompanionPlan::name)
        .containsExactly("seen-lag-exporter", "seen-prometheus");
  }

  private ClusterPlan read(String name) throws IOException {
    return json.read(document(name), ReleasedSpecs.of(name), (node, setting) -> Optional.empty());
  }

  private static String document(String name) throws IOException {
    return Files.readString(Release.FIRST.resolve("plans/" + name + ".json"));
  }
}
