package dev.slipway.it.plan;

import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.ListenerSecuritySpec;
import dev.slipway.core.model.VariableSpec;
import dev.slipway.core.planning.Planner;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.core.problem.Severity;
import dev.slipway.kubernetes.KubernetesResources;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests given Secrets that have the name of a Secret that Slipway writes. */
class SecretNamesTest {
  private static final ClusterSpec BASE =
      cluster("company")
          .kraft(3)
          .kafka(3)
          .listener("corp", 9094)
          .listener("web", 9095)
          .secured(security ->
              security
                  .listener("client", Authentication.SCRAM_SHA_512)
                  .listener("web", listener -> listener.issuer("public"))
                  .user("ann", user -> {}))
          .build();

  private static ClusterSpec with(String option, String secret) {
    return switch (option) {
      case "clientCa" -> corp(listener -> listener.clientCa(secret));
      case "certificate" -> corp(listener -> listener.certificate(secret));
      case "oauth.ca" ->
          corp(listener ->
              listener.oauth(provider ->
                  provider
                      .issuer("a")
                      .signingKeys("https://example.com/keys")
                      .audience("kafka")
                      .ca(secret)));
      case "passwordSecret" -> BASE.editUser("bob", user -> user.passwordSecret(secret));
      case "imagePullSecrets" ->
          BASE.toBuilder().kafka(kafka -> kafka.pod(pod -> pod.imagePullSecret(secret))).build();
      default ->
          BASE.toBuilder()
              .kafka(kafka ->
                  kafka.pod(
                      pod -> pod.variable(VariableSpec.fromSecret("OWN", secret, "password"))))
              .build();
    };
  }

  private static ClusterSpec corp(Consumer<ListenerSecuritySpec.Builder> options) {
    return cluster(BASE).secured(security -> security.listener("corp", options)).build();
  }

  private static List<String> places(List<Problem> problems) {
    return problems.stream()
        .filter(problem -> problem.code() == ProblemCode.SECRET_NAME_TAKEN)
        .map(Problem::place)
        .toList();
  }

  @ParameterizedTest
  @CsvSource({
    "clientCa, company-ca",
    "clientCa, company-kafka-tls",
    "oauth.ca, company-ca",
    "certificate, company-kafka-tls",
    "certificate, company-user-ann",
    "certificate, company-slipway",
    "passwordSecret, company-user-bob",
    "passwordSecret, company-broker",
    "passwordSecret, company-listener-web",
    "imagePullSecrets, company-slipway-probe",
    "source, company-ca"
  })
  void refusesNameThatCannotWork(String option, String secret) {
    assertThat(places(KubernetesResources.problems(with(option, secret))))
        .singleElement()
        .asString()
        .endsWith("." + option);
  }

  @ParameterizedTest
  @CsvSource({
    "clientCa, corp-ca",
    "clientCa, company-listener-web",
    "clientCa, company-zookeeper-tls",
    "certificate, company-listener-web",
    "certificate, company-listener-corp",
    "passwordSecret, company-user-ann",
    "source, company-user-ann"
  })
  void acceptsOtherNameAndKeyOfOwnSecret(String option, String secret) {
    assertThat(KubernetesResources.problems(with(option, secret)))
        .noneMatch(problem -> problem.severity() == Severity.ERROR);
  }

  @Test
  void acceptsWhatRunningClusterHas() {
    ClusterSpec spec = with("passwordSecret", "company-user-bob");

    assertThat(places(Planner.problems(spec, KubernetesFacts.builder().deployed(spec).build())))
        .isEmpty();
    assertThat(places(Planner.problems(spec, KubernetesFacts.builder().deployed(BASE).build())))
        .hasSize(1);
  }
}
