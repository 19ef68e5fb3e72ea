package dev.slipway.it.kubernetes;

import static dev.slipway.it.embedded.SecuredClusters.CHECKOUT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.internal.plan.ListenerProtocol;
import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.internal.protocol.SecurityRequests;
import dev.slipway.core.model.ServiceAccount;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.probe.ProbeResult;
import dev.slipway.it.embedded.SecuredClusters;
import dev.slipway.testing.Until;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** Tests a secured cluster of three brokers of Kafka 4 that are also controllers, with tokens. */
class KraftSecurityClusterTest extends SecurityTestBase {
  private ClientPod allowed;
  private ClientPod other;

  KraftSecurityClusterTest() {
    super(SecuredClusters.withEachListener(NAME));
  }

  @BeforeAll
  void startClients() {
    allowed = ClientPod.startWithToken(real.client(), CHECKOUT, SecurityPlan.audience(spec));
    other =
        ClientPod.startWithToken(
            real.client(),
            new ServiceAccount("other", CHECKOUT.namespace()),
            SecurityPlan.audience(spec));
  }

  @Override
  void assertListenersAreSecured() throws Exception {
    SecuredClusters.assertEachListenerIsSecured(kafka);
  }

  @Test
  @Order(2)
  void identifiesPodsByTheirTokens() throws Exception {
    assertThat(secret("secured-user-checkout").require().getData())
        .containsOnlyKeys(
            "ca.crt",
            "bootstrap.servers",
            "security.protocol",
            "sasl.mechanism",
            "sasl.jaas.config",
            "client.properties");
    allowed.awaitReady();
    other.awaitReady();

    assertThat(allowed.writeWithToken(kafka.clientSettings("client"), "payments"))
        .contains("exit code 0");
    assertThat(other.writeWithToken(kafka.clientSettings("client"), "payments"))
        .contains("TopicAuthorizationException");

    String forApiServer =
        real.client()
            .serviceAccounts()
            .inNamespace(CHECKOUT.namespace())
            .withName(CHECKOUT.name())
            .tokenRequest()
            .getStatus()
            .getToken();
    Map<String, Object> settings = kafka.clientSettings("checkout");
    settings.computeIfPresent(
        "sasl.jaas.config",
        (key, jaas) -> jaas.toString().replaceAll("\".*\"", '"' + forApiServer + '"'));
    SecuredClusters.assertRefused(settings, SaslAuthenticationException.class);
  }

  /**
   * Gives the brokers another key than that of the API server, as they have after its key was
   * replaced.
   */
  @Test
  @Order(3)
  void readsNewSigningKey() throws Exception {

    Map<String, Object> checkout = kafka.clientSettings("checkout");
    String keys = text(secret("secured-kafka-tls").require(), "jwks.json");
    put(
        "secured-kafka-tls",
        Map.of("jwks.json", keys.replaceAll("(\"(kid|n)\":\".{8}).{8}", "$1AAAAAAAA")));
    for (Pod pod : real.client().pods().inNamespace(NAME).list().getItems()) {
      real.client()
          .resource(pod)
          .patch(
              PatchContext.of(PatchType.JSON_MERGE),
              "{\"metadata\":{\"annotations\":{\"test\":\"refresh\"}}}");
    }
    Until.met(() -> brokersThatAccept(checkout) == 0);
    assertThat(kafka.verify(Until.LIMIT).failures())
        .extracting(ProbeResult::probe)
        .containsExactly("signing keys");
    assertThat(target.diff(spec).explain()).contains("jwks.json");

    target.deploy(spec).close();

    Until.met(() -> brokersThatAccept(checkout) == 3);
  }

  private static int brokersThatAccept(Map<String, Object> client) throws IOException {
    Map<String, String> settings = new HashMap<>();
    client.forEach((key, value) -> settings.put(key, value.toString()));
    int count = 0;
    for (String broker : settings.getOrDefault("bootstrap.servers", "").split(",", -1)) {
      count +=
          new SecurityRequests(
                      Endpoint.parse(broker),
                      new ListenerProtocol.WithCredentials("SASL_SSL", settings),
                      Until.LIMIT)
                  .authenticates()
              ? 1
              : 0;
    }
    return count;
  }
}
