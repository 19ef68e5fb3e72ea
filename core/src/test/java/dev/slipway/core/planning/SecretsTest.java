package dev.slipway.core.planning;

import static dev.slipway.core.planning.Samples.KUBERNETES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.internal.settings.Setting;
import dev.slipway.core.internal.settings.SettingsCatalog;
import dev.slipway.core.internal.text.Secrets;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.ClusterPlan;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that no printed text contains a secret. Only the configuration files do. */
class SecretsTest {
  private static final String SECRET = "swordfish";

  static Stream<String> sensitiveSettings() {
    return SettingsCatalog.kafkaBroker().names().stream()
        .filter(
            name -> SettingsCatalog.kafkaBroker().find(name).map(Setting::sensitive).orElse(false));
  }

  @ParameterizedTest
  @MethodSource("sensitiveSettings")
  void recognizesSensitiveSettingsOfKafka(String name) {
    assertThat(Secrets.isSecret(name)).isTrue();
    assertThat(Secrets.isSecret("listener.name.external." + name)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ssl.keyStore.password",
        "ssl.trustStore.password",
        "ssl.quorum.keyStore.password",
        "sasl.oauthbearer.client.secret",
        "my.plugin.apiKey",
        "s3.credentials"
      })
  void recognizesOtherSecretsByName(String name) {
    assertThat(Secrets.isSecret(name)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "num.io.threads",
        "tickTime",
        "ssl.keystore.location",
        "delegation.token.max.lifetime.ms"
      })
  void treatsOtherSettingsAsPublic(String name) {
    assertThat(Secrets.isSecret(name)).isFalse();
  }

  @ParameterizedTest
  @MethodSource("sensitiveSettings")
  void masksSecretsInSpecificationAndPlan(String name) {
    ClusterSpec spec =
        Samples.cluster(
            z -> z.servers(3).setting("ssl.keyStore.password", SECRET),
            k ->
                k.brokers(3)
                    .setting(name, SECRET)
                    .setting("my." + name, SECRET)
                    .pod(p -> p.environment("ANYTHING", SECRET)),
            c -> {});
    ClusterPlan plan = Planner.plan(spec, KUBERNETES);

    assertThat(
            List.of(
                spec.toString(),
                plan.toString(),
                plan.describe(),
                plan.servers().toString(),
                plan.brokers().toString(),
                plan.brokers().get(0).config().toString(),
                plan.warnings().toString()))
        .noneMatch(text -> text.contains(SECRET));
    assertThat(plan.brokers().get(0).config().whenKnown().orElseThrow().render()).contains(SECRET);
  }

  @Test
  void masksSecretsInProblems() {
    ClusterSpec spec =
        Samples.kafka(k ->
            k.brokers(3)
                .setting("controller.quorum.password", SECRET)
                .setting("unknown.password", SECRET)
                .setting("unknown.token", SECRET)
                .topic("t", topic -> topic.setting("my.secret", SECRET)));

    assertThat(Samples.problems(spec))
        .hasSize(4)
        .allSatisfy(problem -> {
          assertThat(problem.value()).isEqualTo(Secrets.MASK);
          assertThat(problem.toString()).contains(problem.place()).doesNotContain(SECRET);
        });
  }

  @Test
  void masksEnvironmentInProblemsOfLocalTarget() {
    ClusterSpec spec = Samples.kafka(k -> k.brokers(1).pod(p -> p.environment("TOKEN", SECRET)));

    assertThat(Samples.problems(spec, Samples.loopback(spec)))
        .singleElement()
        .satisfies(problem -> assertThat(problem.toString()).doesNotContain(SECRET));
  }
}
