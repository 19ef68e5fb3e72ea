package dev.slipway.kubernetes.internal.step.setting;

import static dev.slipway.kubernetes.internal.step.difference.TestClusters.combined;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.plan;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.refusal;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.with;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.zookeeper;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.facts.BrokerProtocol;
import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.admin.ClusterAdmin.SettingInForce;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.plan.ClusterPlan;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VersionRulesTest {
  private static BrokerProtocol version(String text) {
    return BrokerProtocol.of(text).orElseThrow();
  }

  @ParameterizedTest
  @CsvSource({
    "3.9, 4.3, false, true",
    "3.9, 3.9, true, true",
    "3.9, 3.9, false, false",
    "4.3, 4.4, true, false"
  })
  void finalizesOnlyLaterRunningVersion(
      String finalized, String running, boolean changesImage, boolean expected) {
    assertThat(
            VersionRules.finalizes(
                version("4.3"),
                new ClusterAdmin.Versions(version(finalized), version(running)),
                changesImage))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "apache/kafka:3.8.1, true",
    "apache/kafka:3.9.0, false",
    "apache/kafka:latest, false",
    "example.com/kafka:3.8.1, false"
  })
  void refusesOfficialImageThatCantReadMetadata(String image, boolean isRefused) {
    ClusterPlan next = plan(with(combined(1), kafka -> kafka.image(image)));

    assertThat(
            refusal(() -> VersionRules.requireReadable(next, version("3.9")))
                .startsWith("UNSUPPORTED_CHANGE"))
        .isEqualTo(isRefused);
  }

  @ParameterizedTest
  @CsvSource({"3.9, 3.8, true", "3.9, 3.9, false", "3.8, 3.7, false"})
  void stopsRestartsAtLaterProtocolThanSpecified(String restarted, String next, boolean isRefused) {
    ClusterPlan plan = plan(with(zookeeper(1, 2), kafka -> kafka.version("3.8.1")));

    assertThat(
            refusal(() ->
                    VersionRules.requireSpecifiedProtocol(
                        plan, 1, Map.of(0, version(restarted), 1, version(next))))
                .startsWith("UNSUPPORTED_CHANGE"))
        .isEqualTo(isRefused);
  }

  @Test
  void findsChangeThatResetsRetention() {
    KafkaSpec kafka = with(zookeeper(1, 1), brokers -> brokers.version("3.8.0")).kafka();
    SettingInForce hours = new SettingInForce("720", false, Optional.of("720"));
    Map<String, SettingInForce> inFile = Map.of("log.retention.hours", hours);
    Map<String, SettingInForce> dynamic =
        Map.of(
            "log.retention.hours",
            hours,
            "log.retention.ms",
            new SettingInForce("5", true, Optional.empty()));
    Map<String, Optional<String>> harmless = Map.of("message.max.bytes", Optional.of("5"));

    assertThat(VersionRules.resetsRetention(kafka, inFile, harmless)).isTrue();
    assertThat(
            VersionRules.resetsRetention(
                kafka, dynamic, Map.of("log.retention.ms", Optional.empty())))
        .isTrue();
    assertThat(VersionRules.resetsRetention(kafka, dynamic, harmless)).isFalse();
    assertThat(
            VersionRules.resetsRetention(
                kafka, inFile, Map.of("log.retention.ms", Optional.of("5"))))
        .isFalse();
    assertThat(
            VersionRules.resetsRetention(
                kafka,
                Map.of("log.retention.hours", new SettingInForce("168", false, Optional.empty())),
                harmless))
        .isFalse();
    assertThat(VersionRules.resetsRetention(zookeeper(1, 1).kafka(), inFile, harmless)).isFalse();
  }
}
