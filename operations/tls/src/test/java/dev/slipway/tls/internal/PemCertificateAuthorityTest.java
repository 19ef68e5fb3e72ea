package dev.slipway.tls.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.internal.trust.CertificateAuthority;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.cert.jcajce.JcaX509CertificateHolder;
import org.junit.jupiter.api.Test;

class PemCertificateAuthorityTest {
  private final CertificateAuthority authority =
      CertificateAuthority.Factory.load().create("orders");

  @Test
  void issuesCertificatesForTheAddressesOfNodes() throws Exception {
    String node = authority.issue("slipway-node", List.of("127.0.0.1", "::1", "localhost"));

    X509Certificate certificate = certificate(node);
    certificate.verify(certificate(authority.certificate()).getPublicKey());
    assertThat(certificate.getSubjectX500Principal().getName()).isEqualTo("CN=slipway-node");
    assertThat(certificate.getSubjectAlternativeNames())
        .extracting(name -> String.valueOf(name.get(1)))
        .containsExactly("127.0.0.1", "0:0:0:0:0:0:0:1", "localhost");
    assertThat(node).startsWith("-----BEGIN PRIVATE KEY-----");
  }

  @Test
  void issuesCertificatesForClientsOnly() throws Exception {
    X509Certificate certificate = certificate(authority.issue("checkout", List.of()));

    certificate.checkValidity();
    assertThat(certificate.getSubjectAlternativeNames()).isNull();
    assertThat(certificate.getExtendedKeyUsage()).containsExactly("1.3.6.1.5.5.7.3.2");
    assertThat(certificate.getBasicConstraints()).isEqualTo(-1);
  }

  private static X509Certificate certificate(String pem) throws Exception {
    byte[] text =
        pem.substring(pem.indexOf("-----BEGIN CERTIFICATE")).getBytes(StandardCharsets.US_ASCII);
    return (X509Certificate)
        CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(text));
  }

  /** Strict clients, such as those of Python 3.13, require the identifier. */
  @Test
  void namesItsKeyInCertificateOfItsSuccessor() throws Exception {
    String signed =
        authority.crossSign(CertificateAuthority.Factory.load().create("next").certificate());

    assertThat(
            AuthorityKeyIdentifier.fromExtensions(
                    new JcaX509CertificateHolder(certificate(signed)).getExtensions())
                .getKeyIdentifierOctets())
        .isEqualTo(
            SubjectKeyIdentifier.fromExtensions(
                    new JcaX509CertificateHolder(certificate(authority.certificate()))
                        .getExtensions())
                .getKeyIdentifier());
  }
}
