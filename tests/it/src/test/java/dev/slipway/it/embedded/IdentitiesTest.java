package dev.slipway.it.embedded;

import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.internal.plan.ListenerProtocol;
import dev.slipway.core.internal.protocol.SecurityRequests;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.OAuthSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.kubernetes.UpdatableTarget;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.testing.KafkaPermissions;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.Until;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests listeners for pods with TLS alone, with another CA, and with an identity provider. */
@Tag("thorough")
class IdentitiesTest {
  @ParameterizedTest
  @ValueSource(strings = {"3.9.2", "4.3.1"})
  void acceptsOnlyValidTokensOfProvider(String version) throws Exception {
    try (IdentityProvider provider =
            new IdentityProvider(InetAddress.getLoopbackAddress(), Optional.empty());
        IdentityProvider stranger =
            new IdentityProvider(InetAddress.getLoopbackAddress(), Optional.empty());
        EmbeddedDeployment kafka =
            EmbeddedTarget.create().deploy(withProvider(version, provider))) {
      Map<String, Object> settings = kafka.clientSettingsAs("billing", "sso");
      Duration hour = Duration.ofHours(1);
      kafka.verify(Until.LIMIT).orThrow();

      KafkaPermissions.assertWritesOnly(
          "payments", IdentityProvider.withToken(settings, provider.token("billing")));
      assertThat(accepts(kafka, provider.token("billing"))).isTrue();
      assertThat(
              accepts(kafka, provider.token("billing", Map.of("iss", "https://example.org"), hour)))
          .as("issuer")
          .isFalse();
      assertThat(accepts(kafka, provider.token("billing", Map.of("aud", "mail"), hour)))
          .as("audience")
          .isFalse();
      assertThat(accepts(kafka, provider.token("billing", Map.of("aud", Optional.empty()), hour)))
          .as("no audience")
          .isFalse();
      assertThat(
              accepts(kafka, provider.token("billing", Map.of("client", Optional.empty()), hour)))
          .as("no user")
          .isFalse();
      assertThat(accepts(kafka, provider.token("billing", Map.of("scope", ""), hour)))
          .as("empty scope")
          .isTrue();
      assertThat(accepts(kafka, provider.token("billing", Map.of(), hour.negated())))
          .as("expiry")
          .isFalse();
      assertThat(accepts(kafka, stranger.token("billing"))).as("signature").isFalse();
      for (String name : List.of("slipway", "slipway-node", "operations")) {
        assertThatThrownBy(() ->
                KafkaPermissions.principals(
                    IdentityProvider.withToken(settings, provider.token(name))))
            .hasCauseInstanceOf(ClusterAuthorizationException.class);
      }

      String former = provider.token("billing");
      provider.restart();
      String rotated = provider.token("billing");
      Until.met(() -> accepts(kafka, rotated));
      Until.met(() -> !accepts(kafka, former));

      provider.stop();
      kafka.broker(0).restart();
      assertThat(accepts(kafka, rotated)).as("after a start without the provider").isTrue();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"3.9.2", "4.3.1"})
  void separatesUsersOfIssuers(String version) throws Exception {
    String partnerIssuer = "https://login.example.org/a%20b#c";
    try (IdentityProvider company =
            new IdentityProvider(InetAddress.getLoopbackAddress(), Optional.empty());
        IdentityProvider partner =
            new IdentityProvider(InetAddress.getLoopbackAddress(), Optional.empty());
        EmbeddedDeployment kafka =
            EmbeddedTarget.create()
                .deploy(
                    cluster("issuers")
                        .kraft()
                        .kafka(brokers ->
                            brokers.brokers(1).version(version).topic("payments").topic("orders"))
                        .listener(listener -> listener.name("staff"))
                        .listener(listener -> listener.name("b2b"))
                        .listener(listener -> listener.name("corp"))
                        .listener(listener -> listener.name("edi"))
                        .secured(security ->
                            security
                                .listener("staff", company::addTo)
                                .listener("b2b", listener -> partner.addTo(listener, partnerIssuer))
                                .listener("corp", listener -> listener.clientCa("company-ca"))
                                .listener("edi", listener -> listener.clientCa("partner-ca"))
                                .user(
                                    "treasury",
                                    user ->
                                        user.authentication(Authentication.OAUTH).write("payments"))
                                .user(
                                    "supplier",
                                    user ->
                                        user.authentication(Authentication.OAUTH)
                                            .subject("treasury")
                                            .issuer(partnerIssuer)
                                            .write("orders"))
                                .user(
                                    "billing",
                                    user -> user.subject("CN=billing,O=A\\, B").write("payments"))
                                .user(
                                    "carrier",
                                    user ->
                                        user.subject("CN=billing,O=A\\, B")
                                            .issuer("partner-ca")
                                            .write("orders")
                                            .requestPercentage(50)))
                        .build())) {
      kafka.verify(Until.LIMIT).orThrow();
      String ofPartner =
          partner.token("treasury", Map.of("iss", partnerIssuer), Duration.ofHours(1));

      assertThat(
              topics(
                  IdentityProvider.withToken(
                      kafka.clientSettingsAs("treasury"), company.token("treasury"))))
          .containsOnly("payments");
      assertThat(topics(IdentityProvider.withToken(kafka.clientSettingsAs("supplier"), ofPartner)))
          .containsOnly("orders");
      assertThat(topics(kafka.clientSettingsAs("billing"))).containsOnly("payments");
      assertThat(topics(kafka.clientSettingsAs("carrier"))).containsOnly("orders");
      assertThatThrownBy(() -> kafka.clientSettingsAs("carrier", "corp"))
          .hasMessageContaining("[edi]");
    }
  }

  @Test
  @Repeat
  void acceptsTokenWithoutAudienceIfSpecified() throws Exception {
    try (IdentityProvider provider =
        new IdentityProvider(InetAddress.getLoopbackAddress(), Optional.empty())) {
      ClusterSpec strict = withProvider("4.3.1", provider);
      OAuthSpec lenient =
          strict.security().orElseThrow().listener("sso").oauth().orElseThrow().toBuilder()
              .allowMissingAudience(true)
              .build();
      try (EmbeddedDeployment kafka =
          cluster(strict)
              .secured(security -> security.listener("sso", sso -> sso.oauth(lenient)))
              .deployTo(EmbeddedTarget.create())) {
        assertThat(Stream.of(Optional.empty(), IdentityProvider.AUDIENCE, "mail", "none"))
            .map(audience ->
                accepts(
                    kafka, provider.token("billing", Map.of("aud", audience), Duration.ofHours(1))))
            .containsExactly(true, true, false, false);
      }
    }
  }

  /** Returns the topics on which a client has a permission. */
  private static Set<String> topics(Map<String, Object> settings) throws Exception {
    try (Admin admin = Admin.create(settings)) {
      return admin.listTopics().names().get();
    }
  }

  @Test
  void ratesNameOfRemovedUser() {
    ClusterSpec spec =
        cluster("reuse")
            .kraft()
            .kafka(1)
            .secured(security -> security.user("ann", user -> {}))
            .build();
    try (EmbeddedDeployment kafka = EmbeddedTarget.create().deploy(spec)) {
      UpdatableTarget target = UpdatableTarget.embedded(kafka);
      target.update("reuse", "reuse", all -> all.withoutUser("ann"));

      assertThat(target.update("reuse", "reuse", all -> spec).summary().risks())
          .extracting(Risk::kind)
          .containsExactly(Risk.Kind.WEAKENS_SECURITY);
    }
  }

  @Test
  void namesProviderThatNewBrokerCannotReach() throws Exception {
    ClusterSpec spec;
    try (IdentityProvider provider =
        new IdentityProvider(InetAddress.getLoopbackAddress(), Optional.empty())) {
      spec = withProvider("3.9.2", provider);
    }

    assertThatThrownBy(() -> EmbeddedTarget.create().deploy(spec).close())
        .hasMessageContaining("/default/jwks can't be read, and this broker has no copy of them");
  }

  private static ClusterSpec withProvider(String version, IdentityProvider provider) {
    return cluster("sso")
        .kraft()
        .kafka(kafka -> kafka.brokers(1).version(version).topic("payments"))
        .listener(listener -> listener.name("sso"))
        .secured(security ->
            security
                .listener("sso", provider::addTo)
                .user(
                    "billing",
                    user -> user.authentication(Authentication.OAUTH).produce("payments"))
                .user("operations", user -> user.admin(true)))
        .build();
  }

  private static boolean accepts(EmbeddedDeployment kafka, String token) throws IOException {
    Map<String, String> settings = new HashMap<>();
    IdentityProvider.withToken(kafka.clientSettingsAs("billing", "sso"), token)
        .forEach((name, value) -> settings.put(name, value.toString()));
    return new SecurityRequests(
            Endpoint.parse(kafka.bootstrapServers("sso")),
            new ListenerProtocol.WithCredentials("SASL_SSL", settings),
            Until.LIMIT)
        .authenticates();
  }

  @Test
  void replacesCaAndProviderOfProduction() throws Exception {
    ClusterSpec spec =
        cluster("company")
            .zookeeper(1)
            .kafka(kafka -> kafka.brokers(1).topic("payments"))
            .listener(listener -> listener.name("corp"))
            .listener(listener -> listener.name("sso"))
            .secured(security ->
                security
                    .listener("corp", listener -> listener.clientCa("company-ca"))
                    .listener(
                        "sso",
                        listener ->
                            listener.oauth(provider ->
                                provider
                                    .issuer("https://login.invalid")
                                    .signingKeys("https://login.invalid/keys")
                                    .audience("kafka")
                                    .ca("provider-ca")))
                    .user(
                        "billing",
                        user ->
                            user.subject("CN=billing, O=Acme Corp")
                                .produce("payments")
                                .requestPercentage(50))
                    .user(
                        "jane",
                        user ->
                            user.authentication(Authentication.OAUTH)
                                .subject("Jane Doe")
                                .produce("payments")))
            .build();

    try (EmbeddedDeployment kafka = EmbeddedTarget.create().deploy(spec)) {
      assertThat(kafka.verify(Until.LIMIT).orThrow().toString())
          .contains("trusts a CA that Slipway creates");
      KafkaPermissions.assertWritesOnly("payments", kafka.clientSettingsAs("billing", "corp"));
      KafkaPermissions.assertWritesOnly("payments", kafka.clientSettingsAs("jane", "sso"));
      assertThat(KafkaPermissions.principals(kafka.clientSettings()))
          .containsOnly("User:CN=billing,O=Acme Corp", "User:oidc:Jane Doe");
      assertThat(KafkaPermissions.quotas(kafka.clientSettings()))
          .containsExactly(Map.of("request_percentage", 50.0));
      kafka.renewCertificates();
      KafkaPermissions.assertWritesOnly("payments", kafka.clientSettingsAs("billing", "corp"));
    }
  }

  @Test
  void encryptsWithoutUsers() throws Exception {
    ClusterSpec spec =
        cluster("open")
            .kraft()
            .kafka(kafka -> kafka.brokers(1).topic("payments"))
            .listener(listener -> listener.name("tls"))
            .encrypted(tls ->
                tls.plaintext("client", "older clients")
                    .user("billing", user -> user.produce("payments")))
            .build();

    try (EmbeddedDeployment kafka = EmbeddedTarget.create().deploy(spec)) {
      kafka.verify(Until.LIMIT).orThrow();
      Map<String, Object> anonymous = kafka.clientSettingsAs("anonymous", "tls");
      assertThat(anonymous)
          .containsEntry("security.protocol", "SSL")
          .doesNotContainKey("ssl.keystore.key");
      try (Admin encrypted = Admin.create(anonymous);
          Admin plain =
              Admin.create(Map.of("bootstrap.servers", kafka.bootstrapServers("client")))) {
        assertThat(encrypted.listTopics().names().get()).contains("payments");
        plain.deleteTopics(List.of(ClusterPlan.PROBE_TOPIC)).all().get();
      }
      KafkaPermissions.assertWritesOnly("payments", kafka.clientSettingsAs("billing", "tls"));
    }
  }
}
