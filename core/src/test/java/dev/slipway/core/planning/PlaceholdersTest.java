package dev.slipway.core.planning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.ProblemCode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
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
          log.retention.ms         | ${RETENTION}        | true
          num.io.threads           | ${THREADS:-8}       | true
          num.io.threads           | ${file:/a:b}        | true
          num.io.threads           | ${env:A}${B}        | true
          num.io.threads           | ${env:${NAME}}      | true
          log.cleanup.policy       | compact,${MORE}     | true
          replica.selector.class   | ${SELECTOR}         | true
          metric.reporters         | ${REPORTERS}        | true
          ssl.enabled.protocols    | TLSv1.3,${MORE}     | true
          metric.reporters         | ${env:REPORTERS}    | false
          sasl.kerberos.principal.to.local.rules | RULE:[1:$1]s/(?<a>.*)/${a}/ | false
          num.io.threads           | ${strimzienv:A}     | true
          num.io.threads           | ${slipway:A}        | true
          num.io.threads           | ${env:THREADS}      | false
          num.io.threads           | ${dir:/etc/a:b}     | false
          sasl.kerberos.service.name | a${b}             | true
          """)
  void refusesPlaceholderWithoutProvider(String key, String value, boolean isRefused) {
    assertThat(problems(kafka -> kafka.setting("config.providers", "env, dir").setting(key, value)))
        .filteredOn(problem -> problem.toString().contains("fill in the placeholder"))
        .extracting(Problem::place)
        .isEqualTo(isRefused ? List.of("kafka.settings[" + key + "]") : List.of());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          env | 8        |          | ${env:A} |
              | 8        | env      | ${env:A} |
              | 8        |          | ${env:A} | kraft.settings[num.io.threads]
          env | 8        | file     | ${env:A} | kraft.settings[num.io.threads]
          env | ${env:A} |          |          |
          env | ${env:A} | file,env |          |
          env | ${env:A} | file     | 8        |
          env | ${env:A} | file     |          | kafka.settings[num.io.threads]
              | ${env:A} |          |          | kafka.settings[num.io.threads]
          """)
  void judgesFileOfControllers(
      @Nullable String providers,
      String threads,
      @Nullable String controllerProviders,
      @Nullable String controllerThreads,
      @Nullable String refused) {
    ClusterSpec spec =
        ClusterSpec.builder()
            .kraft(kraft ->
                kraft.controllers(1).settings(settings(controllerProviders, controllerThreads)))
            .kafka(kafka -> kafka.brokers(1).settings(settings(providers, threads)))
            .build();

    assertThat(Planner.problems(spec, KubernetesFacts.builder().build()))
        .filteredOn(problem -> problem.code() == ProblemCode.SETTING_VALUE)
        .extracting(Problem::place)
        .isEqualTo(refused == null ? List.of() : List.of(refused));
  }

  private static Map<String, String> settings(
      @Nullable String providers, @Nullable String threads) {
    Map<String, String> settings = new HashMap<>();
    Optional.ofNullable(providers).ifPresent(value -> settings.put("config.providers", value));
    Optional.ofNullable(threads).ifPresent(value -> settings.put("num.io.threads", value));
    return settings;
  }

  @Test
  void refusesEveryPlaceholderOfTopic() {
    assertThat(
            problems(kafka ->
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
    assertThat(problems(kafka -> kafka.setting("retention.ms", "1000")))
        .extracting(Problem::fix)
        .anyMatch(fix -> fix.startsWith("move it into the settings of a topic"));
  }

  private static List<Problem> problems(Consumer<KafkaSpec.Builder> options) {
    ClusterSpec spec =
        ClusterSpec.builder()
            .zookeeper(servers -> servers.servers(1))
            .kafka(kafka -> options.accept(kafka.brokers(1)))
            .build();
    return Planner.problems(spec, KubernetesFacts.builder().build());
  }
}
