package dev.slipway.tls.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.internal.pem.Pem;
import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.internal.security.CredentialIssuer;
import dev.slipway.core.internal.security.Credentials;
import dev.slipway.core.internal.security.GivenCertificate;
import dev.slipway.core.internal.trust.CertificateAuthority;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.planning.Planner;
import java.io.StringWriter;
import java.math.BigInteger;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.io.pem.PemObject;
import org.junit.jupiter.api.Test;

/** Tests which credentials are issued, kept and refused. */
class CredentialsTest {
  private static final List<String> HOSTS = List.of("broker-0.example.com");

  private final CertificateAuthority.Factory factory = CertificateAuthority.Factory.load();
  private final CertificateAuthority company = factory.create("company");
  private final String pem = company.issue("kafka", List.of("*.example.com", "fd00::1"));

  private static Credentials issue(Credentials existing, int days, String host) {
    return issue(existing, days, Set.of(host));
  }

  private static Credentials issue(Credentials existing, int days, Set<String> hosts) {
    ClusterSpec spec =
        ClusterSpec.builder()
            .zookeeper(servers -> servers.servers(3))
            .kafka(kafka -> kafka.brokers(3))
            .security(security -> security.user("billing", user -> user.produce("payments")))
            .build();
    return new CredentialIssuer(
            SecurityPlan.of(Planner.plan(spec, KubernetesFacts.builder().build())).orElseThrow(),
            existing,
            Instant.now().plus(Duration.ofDays(days)))
        .run(listener -> hosts, listener -> Optional.empty());
  }

  private static Stream<String> changed(Credentials before, Credentials after) {
    return after.files().keySet().stream()
        .filter(file -> !before.find(file).equals(after.find(file)));
  }

  @Test
  void renewsInLastThirdOfValidity() {
    Credentials first = issue(Credentials.NONE, 0, "kafka");

    assertThat(issue(first, 240, "kafka")).isEqualTo(first);
    assertThat(changed(first, issue(first, 245, "kafka")))
        .containsOnly("billing.pem", "listener_client.pem");
  }

  @Test
  void addsNewHostAndReplacesDamagedCertificate() {
    Credentials first = issue(Credentials.NONE, 0, "10.0.0.1");

    Credentials second = issue(first.with(Map.of("billing.pem", "damaged")), 0, "10.0.0.2");

    assertThat(changed(first, second)).containsOnly("billing.pem", "listener_client.pem");
    assertThat(Pem.keyText(second.find("billing.pem").orElseThrow())).isNotEmpty();
    assertThat(Pem.hosts(Pem.certificates(second.find("listener_client.pem").orElseThrow()).get(0)))
        .contains("10.0.0.1", "10.0.0.2");
    assertThat(second.toString()).doesNotContain("BEGIN");
  }

  @Test
  void dropsFormerHostsBeforeCertificateIsTooLarge() {
    Credentials credentials = Credentials.NONE;
    for (int round = 0; round < 6; round++) {
      credentials = issue(credentials, 0, addresses(round, 1_000));

      X509Certificate issued =
          Pem.certificates(credentials.find("listener_client.pem").orElseThrow()).get(0);
      assertThat(Pem.hosts(issued)).containsAll(addresses(round, 1_000)).hasSizeLessThan(2_100);
    }
  }

  @Test
  void refusesMoreHostsThanClientsAccept() {
    assertThatThrownBy(() -> issue(Credentials.NONE, 0, addresses(0, 5_000)))
        .hasMessageContainingAll(
            "listener_client.pem", "Java clients refuse a certificate", "fix: ");
  }

  private static Set<String> addresses(int network, int count) {
    return IntStream.range(0, count)
        .mapToObj(i -> "10." + network + "." + i / 250 + "." + i % 250)
        .collect(Collectors.toSet());
  }

  @Test
  void acceptsGivenFilesAsEditorsSaveThem() throws Exception {
    StringWriter traditional = new StringWriter();
    try (JcaPEMWriter writer = new JcaPEMWriter(traditional)) {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
      generator.initialize(2048);
      PrivateKey key = generator.generateKeyPair().getPrivate();
      writer.writeObject(key);
      writer.flush();
      assertThat(traditional.toString()).contains("BEGIN RSA PRIVATE KEY");
      assertThat(factory.toPkcs8(traditional.toString()).replaceAll("\\s", ""))
          .contains(Base64.getEncoder().encodeToString(key.getEncoded()));
    }
    String saved = "\uFEFF" + pem.replace("\n", " \r\n  ") + "# a comment";

    assertThatCode(() ->
            GivenCertificate.of(
                factory.toPkcs8(saved),
                saved,
                company.certificate(),
                List.of("Broker-0.Example.com", "fd00:0::1")))
        .doesNotThrowAnyException();
  }

  @Test
  void refusesGivenCertificatesThatDoNotWork() {
    String ca = company.certificate();

    assertThatThrownBy(() -> GivenCertificate.of(company.issue("other", HOSTS), pem, ca, HOSTS))
        .hasMessageContaining("the private key belongs to another certificate");
    assertThatThrownBy(() -> GivenCertificate.of(pem, pem, ca, List.of("a.b.example.com")))
        .hasMessageContaining("also for [a.b.example.com]");
    assertThatThrownBy(() -> GivenCertificate.of(pem, pem, "", HOSTS))
        .hasMessageContaining("up to ca.crt or to a public CA");
    assertThatThrownBy(() -> GivenCertificate.of(pem, "text", ca, HOSTS))
        .hasMessageContaining("no certificate");
    assertThatThrownBy(() -> factory.toPkcs8(ca)).hasMessageContaining("no private key");
  }

  @Test
  void sortsChainOfGivenCertificate() {
    CertificateAuthority intermediate = factory.create("intermediate");
    String leaf = intermediate.issue("kafka", HOSTS);
    String signed = company.crossSign(intermediate.certificate());

    for (String chain :
        List.of(
            signed + leaf,
            company.certificate() + signed + leaf,
            leaf + company.certificate() + pem + signed)) {
      assertThat(GivenCertificate.of(leaf, chain, company.certificate(), HOSTS).algorithm())
          .isEqualTo("EC");
    }
  }

  @Test
  void matchesHostsAsJavaClientsDo() throws Exception {
    String own = selfSigned(Instant.now().minusSeconds(60), "192.0.2.10", "broker-*.example.com");

    assertThat(
            Pem.missingHosts(
                Pem.certificates(own).get(0),
                List.of("broker-0.example.com", "other.example.com", "192.0.2.10")))
        .containsExactly("other.example.com", "192.0.2.10");
    assertThatThrownBy(() -> GivenCertificate.of(own, own, own, List.of("192.0.2.10")))
        .hasMessageContaining("an IP address doesn't count as a DNS name");
  }

  @Test
  void waitsForCertificateOfIssuerWithFasterClock() throws Exception {
    String fresh = selfSigned(Instant.now().plusSeconds(2), HOSTS.get(0));
    String later = selfSigned(Instant.now().plus(Duration.ofHours(1)), HOSTS.get(0));

    assertThatCode(() -> GivenCertificate.of(fresh, fresh, fresh, HOSTS))
        .doesNotThrowAnyException();
    assertThatThrownBy(() -> GivenCertificate.of(later, later, later, HOSTS))
        .hasMessageContaining("by the clock of this computer");
  }

  /** Returns a key with a certificate that has these texts as DNS names. */
  private static String selfSigned(Instant begin, String... names) throws Exception {
    KeyPair keys = KeyPairGenerator.getInstance("EC").generateKeyPair();
    X500Name subject = new X500Name("CN=own");
    X509CertificateHolder certificate =
        new JcaX509v3CertificateBuilder(
                subject,
                BigInteger.ONE,
                Date.from(begin),
                Date.from(begin.plus(Duration.ofDays(1))),
                subject,
                keys.getPublic())
            .addExtension(
                Extension.subjectAlternativeName,
                false,
                new GeneralNames(
                    Stream.of(names)
                        .map(name -> new GeneralName(GeneralName.dNSName, name))
                        .toArray(GeneralName[]::new)))
            .build(new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate()));
    return PemCertificateAuthority.pem(
        List.of(
            new PemObject("PRIVATE KEY", keys.getPrivate().getEncoded()),
            new PemObject("CERTIFICATE", certificate.getEncoded())));
  }
}
