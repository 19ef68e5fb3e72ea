package dev.slipway.it.released;

import static dev.slipway.dsl.Slipway.cluster;

import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.OAuthSpec;
import java.util.Map;

/**
 * The specifications of release {@code 84e02193} with listeners for pods, a CA and an identity
 * provider of the user, and metric rules.
 */
public final class ReleasedIdentitySpecs {
  private static final OAuthSpec PROVIDER =
      OAuthSpec.builder()
          .issuer("https://login.invalid/acme")
          .signingKeys("https://login.invalid/acme/keys")
          .audience("kafka")
          .build();

  private ReleasedIdentitySpecs() {}

  /** Returns the specifications that are stored as JSON, by the names of the files. */
  public static Map<String, ClusterSpec> all() {
    return Map.of("company", company(), "encrypted", encrypted(), "metered", metered());
  }

  /** Returns a cluster with one user of a CA, whose subject has a blank, and one of a provider. */
  public static ClusterSpec company() {
    OAuthSpec provider =
        PROVIDER.toBuilder().userClaim("preferred_username").ca("company-ca").build();
    return cluster("shop")
        .kraft()
        .kafka(kafka -> kafka.brokers(3).version("4.3.1").storage("1Gi").topic("orders"))
        .listener("corp", 9094)
        .listener("sso", 9095)
        .secured(security ->
            security
                .listener("corp", corp -> corp.clientCa("company-ca"))
                .listener("sso", sso -> sso.oauth(provider))
                .user(
                    "billing", user -> user.subject("CN=billing,O=Acme Trading").produce("orders"))
                .user(
                    "reports", user -> user.authentication(Authentication.OAUTH).produce("orders")))
        .inExistingNamespace("company")
        .build();
  }

  /** Returns a cluster with two users of a provider. The subject of one has a blank. */
  public static ClusterSpec withTokens(String namespace) {
    return cluster("shop")
        .kraft()
        .kafka(kafka -> kafka.brokers(3).version("4.3.1").storage("1Gi").topic("orders"))
        .listener("sso", 9095)
        .secured(security ->
            security
                .listener("sso", sso -> sso.oauth(PROVIDER))
                .user(
                    "jane",
                    user ->
                        user.authentication(Authentication.OAUTH)
                            .subject("Jane Doe")
                            .produce("orders"))
                .user(
                    "reports", user -> user.authentication(Authentication.OAUTH).produce("orders")))
        .inNamespace(namespace)
        .build();
  }

  /** Removes both users of {@link #withTokens}. */
  public static ClusterSpec withoutUsers(ClusterSpec spec) {
    return spec.withoutUser("jane").withoutUser("reports");
  }

  /** Returns a cluster with TLS but no users, and with the text of metric rules. */
  public static ClusterSpec encrypted() {
    return cluster("encrypted")
        .kraft()
        .kafka(kafka -> kafka.brokers(3).version("4.3.1").storage("1Gi"))
        .listener("tls", 9093)
        .encrypted(tls -> tls.plaintext("client", "older clients"))
        .monitoring(monitoring ->
            monitoring.rules(
                """
                rules:
                  - pattern: kafka.server<type=KafkaServer, name=BrokerState><>Value
                    name: broker_state
                """))
        .build();
  }

  private static ClusterSpec metered() {
    return cluster("metered")
        .kraft()
        .kafka(kafka -> kafka.brokers(1).version("4.3.1"))
        .monitoring(monitoring -> monitoring.rulesConfigMap("metrics").rulesKey("kafka.yml"))
        .build();
  }
}
