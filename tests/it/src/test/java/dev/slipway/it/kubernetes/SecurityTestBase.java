package dev.slipway.it.kubernetes;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.it.embedded.SecuredClusters.CHECKOUT;
import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.internal.pem.Pem;
import dev.slipway.core.internal.security.Credentials;
import dev.slipway.core.internal.trust.CertificateAuthority;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.target.ClusterNode;
import dev.slipway.it.embedded.SecuredClusters;
import dev.slipway.junit5.change.Ledger;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.testing.KafkaPermissions;
import dev.slipway.testing.Until;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Tests a secured cluster with each kind of listener. No change but the last may restart a pod or
 * lose a record. The account that deploys has only the permissions that the manual lists.
 */
@Tag("cluster")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ResourceLock("namespace secured")
abstract class SecurityTestBase {
  static final String NAME = "secured";
  private static final String PASSWORD = "planted, \"pass\\wörd\"";

  final RealCluster real = RealCluster.connect();
  private final Queue<Object> output = new ConcurrentLinkedQueue<>();
  final ClusterSpec spec;
  private final CertificateAuthority company =
      CertificateAuthority.Factory.load().create("company");
  private KubernetesClient deployer;
  KubernetesTarget target;
  KubernetesDeployment kafka;
  private Ledger ledger;
  private List<String> containers;

  SecurityTestBase(ClusterSpec spec) {
    this.spec = cluster(spec).inExistingNamespace(NAME).build();
  }

  abstract void assertListenersAreSecured() throws Exception;

  @BeforeAll
  void deploy() throws IOException {
    real.createNamespace(NAME);
    real.createNamespace(CHECKOUT.namespace());
    real.client()
        .resourceList(Files.readString(Path.of("src/test/resources/secured-permissions.yaml")))
        .serverSideApply();
    deployer =
        real.clientWithToken(DocumentedRole.token(real.client(), NAME, DocumentedRole.role()));
    target = RealCluster.target(deployer).progress(output::add);
    Changes creation = target.diff(spec);
    output.addAll(List.of(creation, creation.explain()));
    kafka = target.deploy(spec);
    containers = containers();
    ledger = Ledger.open(kafka);
  }

  @AfterAll
  void close() {
    if (ledger != null) {
      ledger.close();
    }
    if (kafka != null) {
      kafka.close();
    }
    if (deployer != null) {
      deployer.close();
    }
    real.close();
  }

  @Test
  @Order(1)
  void securesEachKindOfListener() throws Exception {
    assertListenersAreSecured();

    Secret billing = secret("secured-user-billing").require();
    assertThat(billing.getData())
        .containsKeys(
            "bootstrap.servers",
            "security.protocol",
            "client.properties",
            "ca.crt",
            "user.crt",
            "user.key",
            "user.p12",
            "user.password",
            "password",
            "sasl.jaas.config");
    KafkaPermissions.assertWritesOnly("payments", settingsInSecret("billing", "mtls"));
    KafkaPermissions.assertWritesOnly("news", settingsInSecret("public", "client"));
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(
        new ByteArrayInputStream(Base64.getDecoder().decode(billing.getData().get("user.p12"))),
        text(billing, "user.password").toCharArray());
    assertThat(store.getCertificate("key"))
        .isEqualTo(Pem.certificates(text(billing, "user.crt")).get(0));
    assertThat(target.diff(spec).changes()).isEmpty();
    int writes = real.writes();
    target.deploy(spec).close();
    assertThat(real.writes()).isEqualTo(writes);
  }

  @Test
  @Order(4)
  void renewsCertificates() throws Exception {
    List<BigInteger> before = SecuredClusters.serialNumbers(kafka, "mtls");
    Map<String, Object> former = kafka.clientSettings("billing");

    Map<String, BigInteger> renewed = kafka.renewCertificates();

    assertThat(renewed).containsOnlyKeys("client", "mtls", "scram", "tls");
    assertThat(SecuredClusters.serialNumbers(kafka, "mtls"))
        .containsOnly(renewed.get("mtls"))
        .doesNotContainAnyElementsOf(before);
    assertThat(kafka.clientSettings("billing")).isNotEqualTo(former);
    KafkaPermissions.assertWritesOnly("payments", former);
  }

  @Test
  @Order(5)
  void changesUsersAndKeepsOthers() throws Exception {
    KafkaPermissions.allowAll(kafka.clientSettings(), "foreign");
    put("secured-user-billing", Map.of("password", PASSWORD + "\n"));
    ClusterSpec more =
        cluster(spec)
            .label("team", "audit")
            .secured(security ->
                security
                    .user("audit", user -> user.produce("news").requestPercentage(50))
                    .user(
                        "Jane_Doe@example.com",
                        user ->
                            user.produce("news").passwordSecret("passwords").passwordKey("jane")))
            .build();
    assertThatThrownBy(() -> target.deploy(more))
        .isInstanceOf(ApplyException.class)
        .satisfies(hasCode(FailureCode.CREDENTIALS_UNAVAILABLE))
        .hasMessageContaining("Secret secured/passwords: the Secret does not exist or is empty");
    real.client()
        .resource(
            new SecretBuilder()
                .withNewMetadata()
                .withNamespace(NAME)
                .withName("passwords")
                .endMetadata()
                .addToStringData("jane", "her own\n")
                .build())
        .create();
    Changes changes = target.diff(more);
    output.addAll(List.of(changes, changes.explain()));
    assertThat(changes.explain()).contains("User:billing: other password", "create ACL of audit");
    Map<String, Object> audit;
    try (KubernetesDeployment changed = target.deploy(more)) {
      audit = changed.clientSettingsAs("audit", "scram");
      Map<String, Object> jane = changed.clientSettingsAs("Jane_Doe@example.com", "scram");
      jane.put("sasl.jaas.config", Credentials.jaasConfig("Jane_Doe@example.com", "her own"));
      KafkaPermissions.assertWritesOnly("news", jane);
      KafkaPermissions.assertWritesOnly(
          "news", changed.clientSettingsAs("Jane_Doe@example.com", "mtls"));
    }
    assertThat(real.client().pods().inNamespace(NAME).withLabel("team", "audit").list().getItems())
        .hasSameSizeAs(kafka.plan().nodes());
    assertThat(containers()).isEqualTo(containers);
    KafkaPermissions.assertWritesOnly("news", audit);
    assertThat(text(secret("secured-user-billing").require(), "password")).isEqualTo(PASSWORD);
    KafkaPermissions.assertWritesOnly("payments", settingsInSecret("billing", "scram"));

    target.deploy(spec).close();

    SecuredClusters.assertRefused(audit, SaslAuthenticationException.class);
    assertThat(KafkaPermissions.principals(kafka.clientSettings()))
        .contains("User:foreign")
        .doesNotContain("User:audit");
    assertThat(KafkaPermissions.quotas(kafka.clientSettings())).hasSize(1);
    assertThat(secret("secured-user-audit").get()).isNull();
    assertThat(real.client().pods().inNamespace(NAME).withLabel("team").list().getItems())
        .isEmpty();
  }

  @Test
  @Order(6)
  void checksGivenCertificateBeforeBrokersReadIt() throws Exception {
    ClusterSpec given =
        cluster(spec)
            .secured(security ->
                security
                    .deleteOtherUsers(true)
                    .listener(
                        "tls",
                        listener ->
                            listener.authentication(Authentication.NONE).certificate("own")))
            .build();
    assertThatThrownBy(() -> target.deploy(given))
        .isInstanceOf(ApplyException.class)
        .satisfies(hasCode(FailureCode.CREDENTIALS_UNAVAILABLE))
        .hasMessageContaining("Secret secured/own: the Secret does not exist or is empty");
    real.client()
        .resource(
            new SecretBuilder()
                .withNewMetadata()
                .withNamespace(NAME)
                .withName("own")
                .endMetadata()
                .build())
        .create();
    BigInteger number =
        issue(
            "own",
            Stream.of(kafka.bootstrapServers("tls").split(",", -1))
                .map(address -> Endpoint.parse(address).host())
                .toList());

    target.deploy(given).close();

    assertThat(SecuredClusters.serialNumbers(kafka, "tls")).containsOnly(number);
    assertThat(KafkaPermissions.principals(kafka.clientSettings())).doesNotContain("User:foreign");
    Map<String, String> mounted = secret("secured-kafka-tls").require().getData();
    issue("own", List.of("other.example.com"));
    assertThatThrownBy(kafka::renewCertificates)
        .isInstanceOf(ApplyException.class)
        .satisfies(hasCode(FailureCode.CREDENTIALS_UNAVAILABLE))
        .hasMessageContaining("[other.example.com]")
        .satisfies(output::add);
    assertThat(secret("secured-kafka-tls").require().getData()).isEqualTo(mounted);
  }

  /**
   * Tests with cert-manager's definition of Certificates. The test issues the certificate instead
   * of its controller.
   */
  @Test
  @Order(7)
  void requestsCertificateFromCertManager() throws Exception {
    real.client()
        .resource(
            Files.readString(
                Path.of("src/test/resources/cert-manager/cert-manager.io_certificates.yaml")))
        .serverSideApply();
    Until.met(() -> real.client().getApiResources("cert-manager.io/v1") != null);
    ClusterSpec managed =
        cluster(spec)
            .secured(security ->
                security.listener(
                    "tls",
                    listener ->
                        listener
                            .authentication(Authentication.NONE)
                            .clusterIssuer("company")
                            .host("kafka.example.com")))
            .build();
    var object =
        real.client()
            .genericKubernetesResources("cert-manager.io/v1", "Certificate")
            .inNamespace(NAME)
            .withName("secured-listener-tls");
    CompletableFuture<Void> deployed =
        CompletableFuture.runAsync(() -> target.deploy(managed).close());
    Until.met(() -> deployed.isDone() || object.get() != null);
    assertThat(deployed).isNotDone();
    GenericKubernetesResource certificate = object.require();
    assertThat(certificate.<String>get("spec", "issuerRef", "kind")).isEqualTo("ClusterIssuer");
    assertThat(certificate.<String>get("spec", "commonName")).isEqualTo("kafka.example.com");
    assertThat(certificate.<List<String>>get("spec", "subject", "organizations"))
        .containsExactly(NAME);
    List<String> hosts = new ArrayList<>(certificate.<List<String>>get("spec", "dnsNames"));
    hosts.addAll(certificate.<List<String>>get("spec", "ipAddresses"));

    BigInteger number = issue(certificate.<String>get("spec", "secretName"), hosts);
    certificate.setAdditionalProperty(
        "status",
        Map.of(
            "conditions",
            List.of(Map.of("type", "Ready", "status", "True", "observedGeneration", 1))));
    real.client().resource(certificate).updateStatus();
    deployed.join();

    assertThat(SecuredClusters.serialNumbers(kafka, "tls")).containsOnly(number);
    KafkaPermissions.assertWritesOnly("news", kafka.clientSettingsAs("public", "tls"));
    assertThat(target.diff(managed).changes()).isEmpty();
  }

  @Test
  @Order(8)
  void hasRestartedNoPodAndLeakedNoSecret() throws Exception {
    ledger.awaitMore(10);
    ledger.check();
    assertThat(containers()).isEqualTo(containers);

    List<String> credentials = new ArrayList<>(List.of("planted, "));
    for (Secret secret : real.client().secrets().inNamespace(NAME).list().getItems()) {
      output.add(secret.getMetadata());
      secret.getData().keySet().stream()
          .filter(key -> key.matches(".*(pem|key|password)"))
          .forEach(key ->
              credentials.addAll(
                  List.of(text(secret, key), secret.getData().getOrDefault(key, ""))));
    }
    output.addAll(
        List.of(
            kafka.plan().describe(),
            target.manifests(spec).objects(),
            real.client().configMaps().inNamespace(NAME).list(),
            real.client().v1().events().inNamespace(NAME).list()));
    for (Pod pod : real.client().pods().inNamespace(NAME).list().getItems()) {
      output.addAll(List.of(pod, real.client().pods().resource(pod).getLog()));
    }
    SecuredClusters.assertNotLeaked(credentials, output.toString());
  }

  private Map<String, Object> settingsInSecret(String user, String listener) throws IOException {
    Properties file = new Properties();
    file.load(
        new StringReader(text(secret("secured-user-" + user).require(), listener + ".properties")));
    return file.stringPropertyNames().stream()
        .collect(Collectors.toMap(key -> key, file::getProperty));
  }

  private BigInteger issue(String secret, List<String> hosts) {
    String pem = company.issue("kafka", hosts);
    put(
        secret,
        Map.of(
            "tls.key",
            Pem.keyText(pem),
            "tls.crt",
            Pem.certificateText(pem),
            "ca.crt",
            company.certificate()));
    return Pem.certificates(pem).get(0).getSerialNumber();
  }

  void put(String secret, Map<String, String> texts) {
    secret(secret).edit(existing -> existing.edit().withStringData(texts).build());
  }

  Resource<Secret> secret(String name) {
    return real.client().secrets().inNamespace(NAME).withName(name);
  }

  static String text(Secret secret, String key) {
    return new String(
        Base64.getDecoder().decode(secret.getData().get(key)), StandardCharsets.UTF_8);
  }

  private List<String> containers() {
    return real.client().pods().inNamespace(NAME).list().getItems().stream()
        .map(pod -> pod.getStatus().getContainerStatuses().get(0).getContainerID())
        .toList();
  }

  @Test
  @Order(9)
  void withdrawsPermissionWhileBrokerIsDown() throws Exception {
    ledger.close();
    kafka.broker(2).stop();
    ClusterSpec without =
        cluster(spec)
            .secured(security -> security.user("billing", user -> user.produce("news")))
            .build();
    KubernetesTarget interrupted =
        target.progress(event -> {
          if (event.message().startsWith("the permissions")) {
            throw new IllegalCallerException(event.message());
          }
        });

    assertThatThrownBy(() -> interrupted.deploy(without))
        .hasMessageContaining("the permissions are set");

    assertThat(kafka.broker(2).state()).isEqualTo(ClusterNode.State.STOPPED);
    try (Admin billing = Admin.create(kafka.clientSettingsAs("billing", "mtls"))) {
      Until.met(() -> billing.listTopics().names().get().equals(Set.of("news")));
    }
  }
}
