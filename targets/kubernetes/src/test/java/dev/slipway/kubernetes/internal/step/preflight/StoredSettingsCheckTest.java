package dev.slipway.kubernetes.internal.step.preflight;

import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.slipway.core.internal.version.StoredSettings;
import dev.slipway.core.problem.FailureCode;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoredSettingsCheckTest {
  private static final String SEGMENT = "segment.bytes";
  private static final String FORMAT = "message.format.version";
  private static final KafkaUpgrade TO_FOUR = new KafkaUpgrade("3.9.2", "4.3.1");
  private static final KafkaUpgrade TO_DEFECT = new KafkaUpgrade("3.9.2", "4.1.1");

  @ParameterizedTest
  @CsvSource({
    "3.9.2, 4.3.1, segment.bytes, 1048575, true, false",
    "3.9.2, 4.3.1, segment.bytes, 1048576, false, false",
    "3.9.2, 4.0.1, segment.bytes, 100000, false, false",
    "4.0.1, 4.1.0, segment.bytes, 100000, true, false",
    "3.8.1, 3.9.2, segment.bytes, 100000, false, false",
    "3.9.2, 4.0.1, segment.ms, 0, true, false",
    "3.9.2, 4.3.1, retention.ms, -1, false, false",
    "3.9.2, 4.3.1, segment.bytes, , false, false",
    "3.9.2, 4.0.2, plugin.setting, , false, false",
    "3.8.1, 3.9.2, message.format.version, 2.8, false, false",
    "3.9.2, 4.0.2, message.format.version, 2.8, true, false",
    "3.9.2, 4.0.2, message.format.version, , true, false",
    "3.9.2, 4.1.2, message.downconversion.enable, true, true, false",
    "3.9.2, 4.1.3, message.downconversion.enable, true, false, true",
    "3.9.2, 4.2.0, message.timestamp.difference.max.ms, 1000, true, false",
    "3.9.2, 4.2.1, message.timestamp.difference.max.ms, 1000, false, true",
    "3.9.2, 4.3.0, message.format.version, 2.8, false, true",
    "4.0.0, 4.0.1, message.format.version, , false, true"
  })
  void refusesOnlyWhatFails(
      String from, String to, String name, String value, boolean isRefused, boolean warns) {
    StoredSettings stored = ofTopics(Map.of("prices", Map.of(name, Optional.ofNullable(value))));
    StoredSettingsCheck check =
        new StoredSettingsCheck(new KafkaUpgrade(from, to), stored, Map.of());

    assertThat(catchThrowable(() -> check.require("shop")) != null).isEqualTo(isRefused);
    assertThat(check.warning().isPresent()).isEqualTo(warns);
  }

  @Test
  void namesSettingLimitAndCommand() {
    assertThatThrownBy(() -> require(TO_FOUR, "prices", SEGMENT, "100000", Map.of()))
        .satisfies(hasCode(FailureCode.UNSUPPORTED_CHANGE))
        .hasMessage(
            """
            Cluster 'shop' can't be upgraded to Kafka 4.3.1 with these settings of existing topics; nothing was changed
              - topic prices, segment.bytes=100000 (expected: a 32-bit integer >= 1048576, or the brokers with this topic can't start)
                  fix: kafka-configs.sh --bootstrap-server HOST:PORT --alter --entity-type topics --entity-name 'prices' --add-config segment.bytes=1048576\
            """);
    assertThatThrownBy(() -> require(TO_DEFECT, "prices", FORMAT, "2.8", Map.of()))
        .hasMessageContainingAll("topic prices, message.format.version=2.8", "KAFKA-19851")
        .hasMessageEndingWith("'prices' --delete-config message.format.version");
    assertThatThrownBy(() -> require(TO_FOUR, "prices", "cleanup.policy", "never", Map.of()))
        .hasMessageEndingWith("--add-config cleanup.policy=VALUE");
  }

  @Test
  void advisesDeploymentIfSpecificationHasTheValue() {
    assertThatThrownBy(
            () -> require(TO_FOUR, "prices", SEGMENT, "100000", Map.of(SEGMENT, "100000")))
        .hasMessageContaining(
            "fix: keep Kafka 3.9.2, and deploy the topic with segment.bytes=1048576 first");
    assertThatThrownBy(() -> require(TO_DEFECT, "prices", FORMAT, "2.8", Map.of(FORMAT, "2.8")))
        .hasMessageContaining("deploy the topic without this setting first");
    assertThatThrownBy(
            () -> require(TO_FOUR, "prices", SEGMENT, "100000", Map.of(SEGMENT, "2000000")))
        .hasMessageContaining("fix: kafka-configs.sh");
  }

  @Test
  void putsNoOtherTextIntoCommand() {
    assertThatThrownBy(() -> require(TO_FOUR, "it's\n$HOME", SEGMENT, "100000", Map.of()))
        .hasMessageContaining("--entity-name 'TOPIC' ")
        .satisfies(refusal -> assertThat(refusal.getMessage()).hasLineCount(3));
  }

  @Test
  void namesHundredsOfTopics() {
    Map<String, Map<String, Optional<String>>> topics = new TreeMap<>();
    for (int number = 1000; number < 2002; number++) {
      topics.put("t" + number, Map.of(SEGMENT, Optional.of("100000")));
    }

    assertThatThrownBy(
            () -> new StoredSettingsCheck(TO_FOUR, ofTopics(topics), Map.of()).require("shop"))
        .hasMessageContainingAll("'t1000'", "'t1999'")
        .hasMessageEndingWith("and 2 more");
  }

  @Test
  void warnsOfDynamicSettingsThatBrokersIgnore() {
    StoredSettings stored =
        new StoredSettings(
            Map.of("prices", Map.of(FORMAT, Optional.empty())),
            Map.of(
                "log.segment.bytes", Optional.of("100000"),
                "log.retention.ms", Optional.of("-1"),
                "plugin.setting", Optional.empty()),
            Map.of(
                2,
                Map.of(
                    "log.message.downconversion.enable", Optional.of("false"),
                    "listener.name.client.ssl.keystore.password", Optional.empty())));
    StoredSettingsCheck check = new StoredSettingsCheck(TO_FOUR, stored, Map.of());

    check.require("shop");
    assertThat(check.warning())
        .contains(
            """
            Kafka 4.3.1 will ignore these stored settings:
              - all brokers, log.segment.bytes=100000 (expected: a 32-bit integer >= 1048576)
              - broker 2, log.message.downconversion.enable=false (removed)
              - topic prices, message.format.version (removed)\
            """);
  }

  private static StoredSettings ofTopics(Map<String, Map<String, Optional<String>>> topics) {
    return new StoredSettings(topics, Map.of(), Map.of());
  }

  private static void require(
      KafkaUpgrade upgrade,
      String topic,
      String name,
      String value,
      Map<String, String> specified) {
    new StoredSettingsCheck(
            upgrade,
            ofTopics(Map.of(topic, Map.of(name, Optional.of(value)))),
            Map.of(topic, specified))
        .require("shop");
  }
}
