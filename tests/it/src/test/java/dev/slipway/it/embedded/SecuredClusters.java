package dev.slipway.it.embedded;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.internal.plan.ListenerProtocol;
import dev.slipway.core.internal.protocol.SecurityRequests;
import dev.slipway.core.internal.security.Credentials;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.DataSize;
import dev.slipway.core.model.ServiceAccount;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.ListenerSecurity;
import dev.slipway.core.target.Deployment;
import dev.slipway.dsl.NeedsKafka;
import dev.slipway.testing.KafkaPermissions;
import dev.slipway.testing.Until;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.SslAuthenticationException;

/** A cluster with each kind of listener, and the assertions that hold for it on every target. */
public final class SecuredClusters {
  public static final ServiceAccount CHECKOUT = new ServiceAccount("checkout", "secured-apps");

  private SecuredClusters() {}

  public static ClusterSpec withEachListener(String name) {
    return cluster(withoutTokens(cluster(name).kraft(), "4.3.1"))
        .allow(CHECKOUT)
        .secured(security ->
            security.user("checkout", user -> user.serviceAccount(CHECKOUT).produce("payments")))
        .build();
  }

  /** Returns a cluster without tokens of ServiceAccounts, which need Kafka 4.1. */
  public static ClusterSpec withoutTokens(NeedsKafka quorum, String version) {
    return quorum
        .kafka(kafka ->
            kafka.brokers(3).version(version).topic("payments").topic("news").topic("salaries"))
        .expose("mtls", nodePortPerBroker())
        .expose("scram", nodePortPerBroker())
        .expose("tls", nodePortPerBroker())
        .expose("plain", nodePortPerBroker())
        .secured(security ->
            security
                .listener("scram", Authentication.SCRAM_SHA_512)
                .listener("tls", Authentication.NONE)
                .plaintext("plain", "old clients")
                .user(
                    "billing",
                    user -> user.produce("payments").producerByteRate(new DataSize(1 << 20)))
                .user("public", user -> user.authentication(Authentication.NONE).produce("news")))
        .build();
  }

  public static void assertEachListenerIsSecured(Deployment kafka) throws Exception {
    assertThat(kafka.verify().orThrow().results())
        .filteredOn(result -> result.probe().equals("authentication"))
        .hasSize(6 * 3 + 3);
    KafkaPermissions.assertWritesOnly("payments", kafka.clientSettings("checkout"));
    assertThatThrownBy(() -> kafka.clientSettingsAs("checkout", "mtls"))
        .hasMessage(
            "listener: mtls (expected: one that accepts the credentials of checkout: [client])");
    assertListenersWithoutTokensAreSecured(kafka);
  }

  public static void assertListenersWithoutTokensAreSecured(Deployment kafka) throws Exception {
    KafkaPermissions.assertWritesOnly("payments", kafka.clientSettingsAs("billing", "mtls"));
    KafkaPermissions.assertWritesOnly("payments", kafka.clientSettingsAs("billing", "scram"));
    KafkaPermissions.assertWritesOnly("news", kafka.clientSettingsAs("public", "tls"));
    KafkaPermissions.assertWritesOnly("news", kafka.clientSettingsAs("public", "plain"));

    assertRefused(
        without("ssl.truststore", kafka.clientSettingsAs("billing", "mtls")),
        SslAuthenticationException.class);
    assertRefused(
        without("ssl.keystore", kafka.clientSettingsAs("billing", "mtls")),
        SslAuthenticationException.class);
    Map<String, Object> wrongPassword = kafka.clientSettingsAs("billing", "scram");
    wrongPassword.put("sasl.jaas.config", Credentials.jaasConfig("billing", "wrong"));
    assertRefused(wrongPassword, SaslAuthenticationException.class);
    assertThat(KafkaPermissions.quotas(kafka.clientSettings()))
        .containsExactly(Map.of("producer_byte_rate", 1_048_576.0));
  }

  public static Map<String, Object> without(String prefix, Map<String, Object> settings) {
    settings.keySet().removeIf(setting -> setting.startsWith(prefix));
    return settings;
  }

  public static void assertRefused(Map<String, Object> settings, Class<? extends Exception> error) {
    try (Admin admin = Admin.create(settings)) {
      assertThatThrownBy(() -> admin.listTopics().names().get()).hasCauseInstanceOf(error);
    }
  }

  /** Returns the serial numbers that the brokers present at an exposed listener. */
  public static List<BigInteger> serialNumbers(Deployment kafka, String listener)
      throws IOException {
    Map<String, String> settings = new HashMap<>();
    kafka.clientSettings(listener).forEach((key, value) -> settings.put(key, value.toString()));
    ListenerSecurity security =
        settings.containsKey("ssl.keystore.location")
            ? kafka.plan().listener(listener).security()
            : new ListenerProtocol.WithCredentials("SSL", settings);
    List<BigInteger> numbers = new ArrayList<>();
    for (String broker : kafka.bootstrapServers(listener).split(",", -1)) {
      Endpoint address = Endpoint.parse(broker);
      numbers.add(
          new SecurityRequests(address, security, Until.LIMIT)
              .certificate(address.host())
              .getSerialNumber());
    }
    return numbers;
  }

  /**
   * Checks that a text has none of the keys, passwords and tokens, nor the command line of any
   * process.
   */
  public static void assertNotLeaked(Collection<String> credentials, String text) {
    String all =
        text
            + ProcessHandle.allProcesses()
                .flatMap(process -> process.info().commandLine().stream())
                .collect(Collectors.joining());
    // The first line of a key has its algorithm, and the second one only secret bytes.
    assertThat(
            credentials.stream()
                .map(
                    secret -> secret.startsWith("-----") ? secret.lines().toList().get(2) : secret))
        .hasSizeGreaterThan(5)
        .noneMatch(all::contains);
  }
}
