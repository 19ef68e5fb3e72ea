package dev.slipway.core.planning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.problem.Problem;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which placeholders in settings are Kafka's. */
class PlaceholdersTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          kubernetes | log.retention.ms         | ${RETENTION}        | true
          kubernetes | num.io.threads           | ${THREADS:-8}       | true
          kubernetes | num.io.threads           | ${file:/a:b}        | true
          kubernetes | num.io.threads           | ${env:A}${B}        | true
          kubernetes | num.io.threads           | ${env:${NAME}}      | true
          kubernetes | log.cleanup.policy       | compact,${MORE}     | true
          kubernetes | replica.selector.class   | ${SELECTOR}         | true
          kubernetes | metric.reporters         | ${REPORTERS}        | true
          kubernetes | ssl.enabled.protocols    | TLSv1.3,${MORE}     | true
          kubernetes | metric.reporters         | ${env:REPORTERS}    | false
          kubernetes | sasl.kerberos.principal.to.local.rules | RULE:[1:$1]s/(?<a>.*)/${a}/ | false
          kubernetes | num.io.threads           | ${strimzienv:A}     | true
          strimzi    | num.io.threads           | ${strimzienv:A}     | false
          kubernetes | num.io.threads           | ${env:THREADS}      | false
          kubernetes | num.io.threads           | ${dir:/etc/a:b}     | false
          kubernetes | sasl.kerberos.service.name | a${b}             | false
          """)
  void refusesPlaceholderWithoutProvider(
      String target, String key, String value, boolean isRefused) {
    assertThat(
            problems(
                target, kafka -> kafka.setting("config.providers", "env, dir").setting(key, value)))
        .filteredOn(problem -> problem.toString().contains("fill in the placeholder"))
        .extracting(Problem::place)
        .isEqualTo(isRefused ? List.of("kafka.settings[" + key + "]") : List.of());
  }

  @Test
  void refusesEveryPlaceholderOfTopic() {
    assertThat(
            problems(
                "kubernetes",
                kafka ->
                    kafka
                        .setting("config.providers", "env")
                        .topic("orders", topic -> topic.setting("retention.ms", "${env:MS}"))))
        .filteredOn(
            problem -> problem.place().equals("kafka.topics[orders].settings[retention.ms]"))
        .extracting(Problem::fix)
        .containsExactly("fill in the placeholder, such as with envsubst");
  }

  @Test
  void advisesToMoveSettingOfTopics() {
    assertThat(problems("kubernetes", kafka -> kafka.setting("retention.ms", "1000")))
        .extracting(Problem::fix)
        .anyMatch(fix -> fix.startsWith("move it into the settings of a topic"));
  }

  private static List<Problem> problems(String target, Consumer<KafkaSpec.Builder> options) {
    ClusterSpec spec =
        ClusterSpec.builder()
            .zookeeper(servers -> servers.servers(1))
            .kafka(kafka -> options.accept(kafka.brokers(1)))
            .build();
    return Planner.problems(spec, KubernetesFacts.builder().target(target).build());
  }
}
