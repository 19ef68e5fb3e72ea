package dev.slipway.it.kubernetes;

import static dev.slipway.core.internal.layout.NodeStorage.ephemeralByDefault;
import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.dsl.Slipway.persistent;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.internal.pem.Pem;
import dev.slipway.core.internal.trust.CertificateAuthority;
import dev.slipway.core.internal.trust.SubjectIssuer;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.it.embedded.IdentityProvider;
import dev.slipway.junit5.change.Ledger;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.internal.call.access.ForwardedPorts;
import dev.slipway.kubernetes.internal.forward.PodPort;
import dev.slipway.testing.KafkaPermissions;
import dev.slipway.testing.Until;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.client.dsl.PodResource;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.security.auth.x500.X500Principal;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests listeners for pods, and the CA, the identity provider and the metrics of a company. */
@Tag("cluster")
@Order(5)
class CompanySecurityClusterTest {
  private static final String BILLING = "CN=billing,O=Acme Corp";
  private static final String RULES =
      """
      includeObjectNames: ["kafka.server:type=KafkaServer,name=BrokerState"]
      rules:
        - {pattern: 'kafka.server<type=KafkaServer, name=BrokerState><>Value', name: %s}
      """;

  @RegisterExtension final RealCluster real = RealCluster.connect();

  @Test
  void addsListenerWhileClientWrites() throws Exception {
    ClusterSpec one =
        cluster(real.registerNamespace("pod-listener"))
            .kraft()
            .kafka(kafka -> kafka.brokers(3).storage(persistent("1Gi")))
            .expose(nodePortPerBroker())
            .build();
    ClusterSpec two = cluster(one).listener("second", 9095).build();

    try (KubernetesDeployment kafka = real.target().deploy(one);
        Ledger ledger = Ledger.open(kafka)) {
      assertThatThrownBy(
              () -> real.target().deploy(cluster(one).listener("second", 9093).build()).close())
          .hasMessageContaining("use port 9093 among themselves");
      ledger.awaitMore(10);
      try (KubernetesDeployment changed = real.target().deploy(two)) {
        changed.verify(Until.LIMIT).orThrow();
      }
      ledger.awaitMore(10);
      ledger.check();
    }
    assertThat(
            real.client()
                .services()
                .inNamespace(one.name())
                .withName(one.name() + "-bootstrap")
                .require()
                .getSpec()
                .getPorts())
        .extracting(ServicePort::getPort)
        .containsExactly(9092, 9095);
    assertThat(real.target().diff(two).changes()).isEmpty();
  }

  @Test
  void opensAndClosesListenerWithoutRestartWithZooKeeper() {
    ClusterSpec one =
        ephemeralByDefault(
            cluster(real.registerNamespace("pod-listener-zk")).zookeeper(1).kafka(1).build());
    real.target().deploy(one).close();
    String pod = broker(one.name()).require().getMetadata().getUid();

    for (ClusterSpec spec : List.of(cluster(one).listener("second", 9095).build(), one)) {
      try (KubernetesDeployment kafka = real.target().deploy(spec)) {
        kafka.verify(Until.LIMIT).orThrow();
      }
      assertThat(real.target().diff(spec).changes()).isEmpty();
    }
    assertThat(broker(one.name()).require().getMetadata().getUid()).isEqualTo(pod);
  }

  @Test
  void encryptsRunningClusterAndThenRequiresUsers() throws Exception {
    ClusterSpec plain =
        cluster(real.registerNamespace("encrypted"))
            .kraft()
            .kafka(kafka -> kafka.brokers(1).storage(persistent("1Gi")).topic("payments"))
            .expose(nodePortPerBroker())
            .build();
    ClusterSpec encrypted = cluster(plain).encrypted().build();
    ClusterSpec withUser = encrypted.editUser("billing", user -> user.produce("payments"));
    real.target().deploy(plain).close();

    Map<String, Object> anonymous;
    Map<String, Object> billing;
    try (KubernetesDeployment kafka = real.target().deploy(encrypted)) {
      kafka.verify(Until.LIMIT).orThrow();
      anonymous = kafka.clientSettingsAs("anonymous", "external");
      assertThat(KafkaPermissions.principals(anonymous)).containsOnly("User:ANONYMOUS");
    }
    String pod = broker(plain.name()).require().getMetadata().getUid();
    try (KubernetesDeployment kafka = real.target().deploy(withUser)) {
      billing = kafka.clientSettingsAs("billing", "external");
      KafkaPermissions.assertWritesOnly("payments", billing);
      assertThat(broker(plain.name()).require().getMetadata().getUid()).isEqualTo(pod);
    }
    try (KubernetesDeployment kafka =
        real.target()
            .deploy(
                cluster(withUser).secured(security -> security.allowAnonymous(false)).build())) {
      KafkaPermissions.assertWritesOnly("payments", billing);
      assertThat(KafkaPermissions.principals(kafka.clientSettings())).containsOnly("User:billing");
      assertThatThrownBy(() -> KafkaPermissions.principals(anonymous))
          .hasCauseInstanceOf(SslAuthenticationException.class);
    }
  }

  @Test
  void usesIdentitiesAndMetricsOfCompany() throws Exception {
    String name = real.createNamespace("acme");
    CertificateAuthority first = CertificateAuthority.Factory.load().create("Acme");
    store(name, "company-ca", first.certificate());
    store(name, "provider-ca", first.certificate());
    storeRules(name, "acme_state");
    try (IdentityProvider provider =
        new IdentityProvider(real.addressForPods(), Optional.of(first))) {
      ClusterSpec spec = withIdentities(name, provider);
      KubernetesTarget target = real.target();
      try (KubernetesDeployment kafka = target.deploy(spec)) {
        kafka.verify(Until.LIMIT).orThrow();
        Map<String, Object> corp = kafka.clientSettingsAs("billing", "corp");
        Map<String, Object> sso =
            IdentityProvider.withToken(
                kafka.clientSettingsAs("jane", "sso"), provider.token("jane"));
        assertThat(corp).doesNotContainKey("ssl.keystore.key");
        KafkaPermissions.assertWritesOnly("payments", withCertificate(corp, first, BILLING));
        KafkaPermissions.assertWritesOnly("payments", sso);
        for (String subject : List.of("CN=slipway", "CN=slipway-node")) {
          assertThatThrownBy(
                  () -> KafkaPermissions.principals(withCertificate(corp, first, subject)))
              .hasCauseInstanceOf(ClusterAuthorizationException.class);
        }
        assertThat(scrape(name))
            .contains("acme_state 3.0", "kafka_server_raftmetrics_current_leader ");
        assertThat(target.diff(spec).changes()).isEmpty();

        // The new CA has the name of the former one.
        CertificateAuthority second = CertificateAuthority.Factory.load().create("Acme");
        String pod = broker(name).require().getMetadata().getUid();
        store(name, "company-ca", second.certificate());
        assertThat(target.maintain(name, name).changes()).isNotEmpty();
        KafkaPermissions.assertWritesOnly("payments", withCertificate(corp, second, BILLING));
        assertThatThrownBy(() -> KafkaPermissions.principals(withCertificate(corp, first, BILLING)))
            .hasCauseInstanceOf(SslAuthenticationException.class);
        assertThat(target.maintain(name, name).changes()).isEmpty();

        storeRules(name, "acme_broker_state");
        target.deploy(spec.withoutUser("billing")).close();
        assertThat(KafkaPermissions.principals(kafka.clientSettings()))
            .containsOnly("User:oidc:jane");
        Until.met(() -> scrape(name).contains("acme_broker_state 3.0"));
        assertThat(broker(name).require().getMetadata().getUid()).isEqualTo(pod);

        provider.stop();
        target
            .deploy(
                cluster(spec)
                    .kafka(brokers -> brokers.setting("queued.max.requests", "400"))
                    .build())
            .close();
        assertThat(broker(name).require().getMetadata().getUid()).isNotEqualTo(pod);
        KafkaPermissions.assertWritesOnly("payments", sso);
      }
    }
  }

  private static ClusterSpec withIdentities(String name, IdentityProvider provider) {
    return cluster(name)
        .kraft()
        .kafka(kafka -> kafka.brokers(1).storage(persistent("1Gi")).topic("payments"))
        .listener("tls", 9093)
        .expose("corp", nodePortPerBroker())
        .expose("sso", nodePortPerBroker())
        .secured(security ->
            security
                .listener("tls", Authentication.SCRAM_SHA_512)
                .listener("corp", listener -> listener.clientCa("company-ca"))
                .listener("sso", provider::addTo)
                .user("billing", user -> user.subject(BILLING).produce("payments"))
                .user(
                    "jane", user -> user.authentication(Authentication.OAUTH).produce("payments")))
        .monitoring(monitoring -> monitoring.rulesConfigMap("company-rules"))
        .inExistingNamespace(name)
        .build();
  }

  private PodResource broker(String name) {
    return real.client().pods().inNamespace(name).withName(name + "-broker-0");
  }

  private String scrape(String name) throws IOException {
    try (ForwardedPorts ports = new ForwardedPorts(real.client(), name);
        InputStream metrics =
            URI.create(
                    "http://"
                        + ports.open(new PodPort(name + "-broker-0", 9404), name)
                        + "/metrics")
                .toURL()
                .openStream()) {
      return new String(metrics.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private void store(String namespace, String secret, String ca) {
    real.client()
        .resource(
            new SecretBuilder()
                .withNewMetadata()
                .withNamespace(namespace)
                .withName(secret)
                .endMetadata()
                .addToData(
                    "ca.crt",
                    Base64.getEncoder().encodeToString(ca.getBytes(StandardCharsets.UTF_8)))
                .build())
        .serverSideApply();
  }

  private void storeRules(String namespace, String metric) {
    real.client()
        .resource(
            new ConfigMapBuilder()
                .withNewMetadata()
                .withNamespace(namespace)
                .withName("company-rules")
                .endMetadata()
                .addToData("rules.yml", RULES.formatted(metric))
                .build())
        .serverSideApply();
  }

  private static Map<String, Object> withCertificate(
      Map<String, Object> settings, CertificateAuthority ca, String subject) {
    String pem = ((SubjectIssuer) ca).issue(new X500Principal(subject));
    Map<String, Object> own = new HashMap<>(settings);
    own.put("ssl.keystore.type", "PEM");
    own.put("ssl.keystore.key", Pem.keyText(pem));
    own.put("ssl.keystore.certificate.chain", Pem.certificateText(pem));
    return own;
  }
}
