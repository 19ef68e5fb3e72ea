package dev.slipway.it.plan;

import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.planning.Planner;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what plans do about the known defects of Kafka's releases. */
class KafkaDefectsTest {
  @ParameterizedTest
  @CsvSource({
    "3.8.0, log.retention.hours, 720, log.retention.ms=2592000000",
    "3.7.1, log.retention.minutes, 2, log.retention.ms=120000",
    "3.8.0, log.retention.hours, -1, log.retention.ms=-1",
    "3.8.0, log.retention.ms, 5000, log.retention.ms=5000",
    "3.8.0, num.partitions, 2, ''",
    "3.8, log.retention.hours, 720, ''",
    "3.8.1, log.retention.hours, 720, ''"
  })
  void writesRetentionInMillisecondsWhereKafkaWouldForgetIt(
      String version, String name, String value, String line) {
    assertThat(plan(version, name, value).brokers())
        .allSatisfy(broker ->
            assertThat(
                    broker
                        .config()
                        .whenKnown()
                        .orElseThrow()
                        .render()
                        .lines()
                        .filter(one -> one.startsWith("log.retention.ms="))
                        .collect(Collectors.joining()))
                .isEqualTo(line));
  }

  @ParameterizedTest
  @CsvSource({
    "4.0.0, message.max.bytes, true",
    "4.0.0, log.segment.bytes, false",
    "4.0, message.max.bytes, false",
    "4.0.1, message.max.bytes, false"
  })
  void warnsOfCoordinatorBuffers(String version, String name, boolean warns) {
    assertThat(
            plan(version, name, "50000000").warnings().stream()
                .anyMatch(warning -> warning.toString().contains("KAFKA-19427")))
        .isEqualTo(warns);
  }

  private static ClusterPlan plan(String version, String name, String value) {
    ClusterSpec spec =
        cluster("orders")
            .kraft()
            .kafka(kafka -> kafka.brokers(3).version(version).setting(name, value))
            .build();
    return Planner.plan(
        spec, KubernetesFacts.builder().clusterId("MkU3OEVBNTcwNTJENDM2Qg").build());
  }
}
