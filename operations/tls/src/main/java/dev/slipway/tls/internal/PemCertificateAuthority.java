package dev.slipway.tls.internal;

import dev.slipway.core.internal.pem.Pem;
import dev.slipway.core.internal.trust.CertificateAuthority;
import dev.slipway.core.internal.trust.SubjectIssuer;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.IPAddress;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemWriter;

/** A certificate authority whose keys are of the curve P-256. */
final class PemCertificateAuthority implements CertificateAuthority, SubjectIssuer {
  private static final Duration VALIDITY = Duration.ofDays(365);
  private static final Duration CA_VALIDITY = Duration.ofDays(3_650);
  private static final int MAX_NAME_LENGTH = 64;

  /** The time by which the clocks of clients may be slow. */
  private static final Duration CLOCK_SKEW = Duration.ofHours(1);

  private static final int SERIAL_NUMBER_BITS = 159;

  private final PrivateKey key;
  private final X509CertificateHolder certificate;

  private PemCertificateAuthority(PrivateKey key, X509CertificateHolder certificate) {
    this.key = key;
    this.certificate = certificate;
  }

  static PemCertificateAuthority create(String cluster) {
    KeyPair keys = keys();
    String text = "Slipway CA of " + cluster;
    X500Name name = name(text.substring(0, Math.min(MAX_NAME_LENGTH, text.length())));
    return new PemCertificateAuthority(
        keys.getPrivate(), authority(name, name, keys.getPublic(), keys));
  }

  static PemCertificateAuthority read(String exported) {
    return new PemCertificateAuthority(Pem.key(exported), holder(exported));
  }

  private static X509CertificateHolder holder(String pem) {
    try {
      return new X509CertificateHolder(Pem.certificates(pem).get(0).getEncoded());
    } catch (IOException | GeneralSecurityException e) {
      throw new IllegalArgumentException("a malformed certificate (expected: X.509)", e);
    }
  }

  /** Returns the certificate of a CA. It permits one CA below it, which is its successor. */
  private static X509CertificateHolder authority(
      X500Name issuer, X500Name name, PublicKey own, KeyPair ofIssuer) {
    try {
      return signed(
          builder(issuer, name, own, Instant.now().plus(CA_VALIDITY))
              .addExtension(Extension.basicConstraints, true, new BasicConstraints(1))
              .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign))
              .addExtension(
                  Extension.subjectKeyIdentifier,
                  false,
                  new JcaX509ExtensionUtils().createSubjectKeyIdentifier(own))
              .addExtension(
                  Extension.authorityKeyIdentifier,
                  false,
                  new JcaX509ExtensionUtils().createAuthorityKeyIdentifier(ofIssuer.getPublic())),
          ofIssuer.getPrivate());
    } catch (IOException | GeneralSecurityException | OperatorCreationException e) {
      throw new IllegalStateException(
          "Slipway can't issue the certificate of " + name + ": " + e, e);
    }
  }

  @Override
  public String crossSign(String other) {
    return pem(
        List.of(
            new PemObject(
                "CERTIFICATE",
                encoded(
                    authority(
                        certificate.getSubject(),
                        holder(other).getSubject(),
                        Pem.certificates(other).get(0).getPublicKey(),
                        new KeyPair(
                            Pem.certificates(certificate()).get(0).getPublicKey(), key))))));
  }

  @Override
  public String export() {
    return pem(List.of(new PemObject("PRIVATE KEY", key.getEncoded()))) + certificate();
  }

  @Override
  public String certificate() {
    return pem(List.of(new PemObject("CERTIFICATE", encoded(certificate))));
  }

  @Override
  public String issueLongLived(String name, List<String> hosts) {
    return issue(name(name), hosts, certificate.getNotAfter().toInstant());
  }

  @Override
  public String issue(String name, List<String> hosts) {
    return issue(name(name), hosts, Instant.now().plus(VALIDITY));
  }

  @Override
  public String issue(X500Principal subject) {
    return issue(
        X500Name.getInstance(subject.getEncoded()), List.of(), Instant.now().plus(VALIDITY));
  }

  private String issue(X500Name name, List<String> hosts, Instant end) {
    KeyPair keys = keys();
    try {
      X509v3CertificateBuilder builder =
          builder(certificate.getSubject(), name, keys.getPublic(), end)
              .addExtension(Extension.basicConstraints, true, new BasicConstraints(false))
              .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature))
              .addExtension(
                  Extension.extendedKeyUsage,
                  false,
                  new ExtendedKeyUsage(
                      hosts.isEmpty()
                          ? new KeyPurposeId[] {KeyPurposeId.id_kp_clientAuth}
                          : new KeyPurposeId[] {
                            KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth
                          }))
              .addExtension(
                  Extension.authorityKeyIdentifier,
                  false,
                  new JcaX509ExtensionUtils()
                      .createAuthorityKeyIdentifier(certificate.getSubjectPublicKeyInfo()));
      if (!hosts.isEmpty()) {
        builder.addExtension(
            Extension.subjectAlternativeName,
            false,
            new GeneralNames(
                hosts.stream()
                    .map(PemCertificateAuthority::alternativeName)
                    .toArray(GeneralName[]::new)));
      }
      return pem(
          List.of(
              new PemObject("PRIVATE KEY", keys.getPrivate().getEncoded()),
              new PemObject("CERTIFICATE", encoded(signed(builder, key)))));
    } catch (IOException | GeneralSecurityException | OperatorCreationException e) {
      throw new IllegalStateException(
          "Slipway can't issue the certificate of " + name + ": " + e, e);
    }
  }

  private static GeneralName alternativeName(String host) {
    return new GeneralName(
        IPAddress.isValid(host) ? GeneralName.iPAddress : GeneralName.dNSName, host);
  }

  private static X500Name name(String commonName) {
    return new X500NameBuilder(BCStyle.INSTANCE).addRDN(BCStyle.CN, commonName).build();
  }

  private static KeyPair keys() {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(new ECGenParameterSpec("secp256r1"));
      return generator.generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(
          "Slipway can't create a key, since this JDK lacks the curve P-256", e);
    }
  }

  private static X509v3CertificateBuilder builder(
      X500Name issuer, X500Name subject, PublicKey key, Instant end) {
    Instant now = Instant.now();
    return new JcaX509v3CertificateBuilder(
        issuer,
        new BigInteger(SERIAL_NUMBER_BITS, new SecureRandom()).add(BigInteger.ONE),
        Date.from(now.minus(CLOCK_SKEW)),
        Date.from(end),
        subject,
        key);
  }

  private static X509CertificateHolder signed(X509v3CertificateBuilder builder, PrivateKey key)
      throws OperatorCreationException {
    return builder.build(new JcaContentSignerBuilder("SHA256withECDSA").build(key));
  }

  private static byte[] encoded(X509CertificateHolder certificate) {
    try {
      return certificate.getEncoded();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static String pem(List<PemObject> objects) {
    StringWriter text = new StringWriter();
    try (PemWriter writer = new PemWriter(text)) {
      for (PemObject object : objects) {
        writer.writeObject(object);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    // The writer uses the line ends of the system.
    return text.toString().replace("\r\n", "\n");
  }
}
