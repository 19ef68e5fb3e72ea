package dev.slipway.it.simulation;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.ServiceAccount;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.kubernetes.change.Changes.Change;
import dev.slipway.kubernetes.internal.call.credential.CredentialSources;
import dev.slipway.kubernetes.internal.call.credential.CredentialStore;
import dev.slipway.kubernetes.internal.call.write.KubernetesWriter;
import dev.slipway.kubernetes.internal.call.write.WriteAdmission;
import dev.slipway.kubernetes.internal.change.json.JsonLeaves;
import dev.slipway.kubernetes.internal.render.image.SecretData;
import dev.slipway.testing.ApiServerExtension;
import dev.slipway.testing.Repeat;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import org.apiguardian.api.API;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests the settings for clients in the Secrets of users, and the cost of keeping them up to date.
 */
@Tag("api-server")
class UserSecretsSimulationTest {
  @RegisterExtension
  static final ApiServerExtension API = new ApiServerExtension(SimulationTest.class);

  private final KubernetesClient client = API.client();
  private final Simulation simulation = Simulation.start(client);
  private final String namespace = simulation.namespace;
  private final ClusterSpec plain = Layout.COMBINED.spec(namespace);
  private final KubernetesTarget target = new Caller(simulation).target;

  @BeforeAll
  static void createNodes() {
    KubernetesModel.createNodes(API.client());
  }

  @AfterEach
  void checkInvariants() {
    simulation.close();
  }

  @Test
  @Repeat
  void followsListenersForEachAuthentication() throws IOException {
    ClusterSpec first =
        cluster(plain)
            .kafka(kafka -> kafka.version("4.3.1"))
            .secured(security ->
                security
                    .listener("client", Authentication.MUTUAL_TLS)
                    .user("till", user -> user.produce("orders")))
            .build();
    target.deploy(first).close();
    String inside = "shop-bootstrap." + namespace + ".svc.cluster.local:9092";
    assertThat(texts("till"))
        .containsEntry("bootstrap.servers", inside)
        .containsEntry("security.protocol", "SSL")
        .doesNotContainKey("sasl.mechanism");

    ClusterSpec second =
        cluster(first)
            .expose("tls", nodePortPerBroker())
            .expose("plain", nodePortPerBroker())
            .secured(security ->
                security
                    .listener("client", Authentication.SERVICE_ACCOUNT_TOKEN)
                    .listener("tls", Authentication.NONE)
                    .plaintext("plain", "old clients")
                    .user(
                        "public",
                        user -> user.authentication(Authentication.NONE).produce("orders"))
                    .user(
                        "cart",
                        user ->
                            user.serviceAccount(new ServiceAccount("cart", namespace))
                                .produce("orders")))
            .build();
    deploy(second, "till");

    assertThat(texts("till"))
        .containsEntry("security.protocol", "SASL_SSL")
        .containsEntry("sasl.mechanism", "SCRAM-SHA-512")
        .containsEntry("username", "till")
        .doesNotContainKey("plain.properties");
    try (KubernetesDeployment kafka = target.attach(Layout.CLUSTER, namespace)) {
      assertSettings(kafka, "till", "tls");
      assertSettings(kafka, "public", "tls");
      assertSettings(kafka, "public", "plain");
    }
    assertThat(file("public", "client")).isEqualTo(file("public", "tls"));
    assertThat(file("cart", "client"))
        .containsEntry("bootstrap.servers", inside)
        .containsEntry("sasl.mechanism", "OAUTHBEARER")
        .containsEntry("ssl.truststore.certificates", texts("cart").get("ca.crt"))
        .containsKeys("sasl.jaas.config", "sasl.oauthbearer.token.endpoint.url");
    deploy(first, "till");
    assertThat(texts("till")).doesNotContainKeys("tls.properties", "sasl.mechanism", "username");
  }

  @Test
  @Repeat
  void completesReleasedSecretAndFollowsCredentials() throws IOException {
    ClusterSpec spec =
        cluster(plain)
            .expose("scram", nodePortPerBroker())
            .secured(security ->
                security
                    .listener("scram", Authentication.SCRAM_SHA_512)
                    .user("till", user -> user.produce("orders")))
            .build();
    try (KubernetesDeployment kafka = target.deploy(spec)) {
      Map<String, String> complete = texts("till");
      Secret released = secret("till").require();
      released
          .getData()
          .keySet()
          .retainAll(
              Set.of(
                  "ca.crt",
                  "user.crt",
                  "user.key",
                  "user.p12",
                  "user.password",
                  "password",
                  "sasl.jaas.config"));
      released.getMetadata().getAnnotations().remove("slipway.dev/checked-certificate");
      client.resource(released).update();
      deploy(spec, "till");
      assertThat(texts("till")).isEqualTo(complete);

      // Kafka gets a password only in a deployment.
      put("password", "a \"b\" \\ ö=#");
      kafka.renewCertificates();
      assertThat(file("till", "client").get("ssl.keystore.key"))
          .isEqualTo(texts("till").get("user.key"))
          .isNotEqualTo(complete.get("user.key"));
      assertThat(file("till", "scram"))
          .containsEntry("sasl.jaas.config", complete.get("sasl.jaas.config"));

      put("user.key", "damaged");
      deploy(spec, "till");
      assertThat(texts("till").get("user.key")).contains("PRIVATE KEY");
      assertSettings(kafka, "till", "scram");

      CredentialStore store =
          new CredentialStore(reader(client), SecurityPlan.of(kafka.plan()).orElseThrow());
      CredentialSources sources =
          new CredentialSources(reader(client), SecurityPlan.of(kafka.plan()).orElseThrow(), store);
      assertThat(
              sources
                  .complete(store.read(), Instant.now().plus(Duration.ofDays(240)))
                  .find("till.pem"))
          .isEqualTo(store.read().find("till.pem"));
      assertThat(
              sources
                  .complete(store.read(), Instant.now().plus(Duration.ofDays(245)))
                  .find("till.pem"))
          .isNotEqualTo(store.read().find("till.pem"));
    }
    assertThat(simulation.kubernetes.restarted).isEmpty();
    ClusterSpec trusting =
        cluster(spec).secured(security -> security.trustedCaGeneration(2)).build();
    deploy(trusting, "till");
    assertThat(
            target
                .diff(
                    cluster(spec)
                        .secured(security -> security.caGeneration(2).trustedCaGeneration(1))
                        .build())
                .changes())
        .anyMatch(
            change -> change.object().endsWith("-user-till") && change.why().contains("user.crt"));
  }

  @Test
  void addsUserWithoutRequestsForOthers() {
    client
        .resource(
            new NamespaceBuilder().withNewMetadata().withName(namespace).endMetadata().build())
        .create();
    ClusterSpec spec =
        cluster(plain)
            .inExistingNamespace(namespace)
            .secured(security -> security.listener("client", Authentication.SCRAM_SHA_512))
            .build();
    for (int i = 0; i < 10; i++) {
      String name = "other-" + i;
      client
          .resource(
              new SecretBuilder()
                  .withNewMetadata()
                  .withNamespace(namespace)
                  .withName(name)
                  .endMetadata()
                  .addToStringData("password", name)
                  .build())
          .create();
      spec =
          cluster(spec)
              .secured(security ->
                  security.user(name, user -> user.produce("orders").passwordSecret(name)))
              .build();
    }
    target.deploy(spec).close();
    Caller caller = new Caller(simulation);

    caller
        .target
        .deploy(
            cluster(spec)
                .secured(security -> security.user("till", user -> user.produce("orders")))
                .build())
        .close();

    assertThat(simulation.kafka.passwords).containsEntry("other-7", "other-7").containsKey("till");
    assertThat(caller.writes)
        .noneMatch(write -> write.contains("other-") || write.startsWith("pods/"));
    assertThat(caller.reads).noneMatch(read -> read.contains("other-"));
    assertThat(caller.reads)
        .filteredOn(
            read -> read.matches(".*/secrets\\?.*cluster.*") && !read.contains("fieldSelector"))
        .hasSizeBetween(1, 3);
  }

  /**
   * Deploys, and checks that the diff has named exactly the keys that change in a user's Secret.
   */
  private void deploy(ClusterSpec spec, String user) {
    Map<String, String> before = texts(user);
    Changes diff = target.diff(spec);
    target.deploy(spec).close();
    assertThat(diff.changes())
        .filteredOn(change -> change.object().endsWith("-user-" + user))
        .extracting(Change::why)
        .containsExactly(
            "these keys change: " + String.join(", ", JsonLeaves.differing(before, texts(user))));
    assertThat(target.diff(spec).changes()).isEmpty();
  }

  private void assertSettings(KubernetesDeployment kafka, String user, String listener)
      throws IOException {
    Map<String, Object> expected = kafka.clientSettingsAs(user, listener);
    Properties file = file(user, listener);
    assertThat(String.valueOf(file.remove("bootstrap.servers")).split(",", -1))
        .containsExactlyInAnyOrder(
            String.valueOf(expected.remove("bootstrap.servers")).split(",", -1));
    assertThat(file).isEqualTo(expected);
  }

  private Properties file(String user, String listener) throws IOException {
    Properties properties = new Properties();
    properties.load(
        new ByteArrayInputStream(
            Base64.getDecoder()
                .decode(secret(user).require().getData().get(listener + ".properties"))));
    return properties;
  }

  private void put(String key, String text) {
    secret("till").edit(secret -> secret.edit().addToStringData(key, text).build());
  }

  private Map<String, String> texts(String user) {
    return SecretData.texts(secret(user).require());
  }

  private Resource<Secret> secret(String user) {
    return client.secrets().inNamespace(namespace).withName("shop-user-" + user);
  }

  /** Returns a writer that can only read. */
  private KubernetesWriter reader(KubernetesClient client) {
    return new KubernetesWriter(
        client, WriteAdmission.withoutLease(Layout.CLUSTER, simulation.namespace));
  }
}
