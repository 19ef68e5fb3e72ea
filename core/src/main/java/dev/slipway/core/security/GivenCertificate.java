package dev.slipway.core.security;

import dev.slipway.core.model.PrintableText;
import dev.slipway.core.probe.Pem;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.X509TrustManager;
import org.apiguardian.api.API;

/**
 * A certificate of a listener that the cluster's CA hasn't issued. It is checked before any broker
 * can read it.
 *
 * @hidden
 */
@API(status = API.Status.INTERNAL)
public final class GivenCertificate {
  private static final Map<String, String> SIGNATURES =
      Map.of("RSA", "SHA256withRSA", "EC", "SHA256withECDSA");

  private final String keyStore;
  private final String ca;

  private GivenCertificate(String keyStore, String ca) {
    this.keyStore = keyStore;
    this.ca = ca;
  }

  /**
   * Checks a certificate. All texts are in the PEM format.
   *
   * @param key the private key, in PKCS#8
   * @param chain the certificate, then those of intermediate CAs
   * @param ca the certificate of the root CA; blank if the JDK trusts it
   * @param hosts the hosts for which the certificate has to be valid
   * @throws IllegalArgumentException if a broker or a client would refuse it
   */
  public static GivenCertificate of(String key, String chain, String ca, Collection<String> hosts) {
    String keyStore = Pem.keyText(key) + Pem.certificateText(chain);
    List<X509Certificate> certificates = Pem.certificates(keyStore);
    X509Certificate leaf = certificates.get(0);
    List<String> missing = Pem.missingHosts(leaf, hosts);
    if (!missing.isEmpty()) {
      throw new IllegalArgumentException(
          "a certificate for "
              + PrintableText.of(Pem.hosts(leaf).toString())
              + " (expected: also for "
              + missing
              + ")");
    }
    try {
      requirePair(leaf, Pem.key(keyStore));
      leaf.checkValidity();
      // Kafka loads the chain into a store of this type, which refuses a wrong order.
      Pem.keyStore(keyStore, "PKCS12", new char[0]);
      X509TrustManager trust = Pem.trustManager(ca);
      trust.checkServerTrusted(certificates.toArray(X509Certificate[]::new), "UNKNOWN");
      return new GivenCertificate(
          keyStore,
          Stream.of(trust.getAcceptedIssuers())
              .filter(
                  root ->
                      !ca.isBlank()
                          || certificates.stream()
                              .anyMatch(
                                  issued ->
                                      issued
                                          .getIssuerX500Principal()
                                          .equals(root.getSubjectX500Principal())))
              .map(Pem::text)
              .sorted()
              .collect(Collectors.joining()));
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalArgumentException(
          e.getMessage()
              + " (expected: a server certificate that is valid now, with its chain up to ca.crt or to a public CA)",
          e);
    }
  }

  private static void requirePair(X509Certificate certificate, PrivateKey key)
      throws GeneralSecurityException {
    String algorithm = SIGNATURES.get(key.getAlgorithm());
    if (algorithm == null) {
      throw new IllegalArgumentException(
          "a key for " + key.getAlgorithm() + " (expected: RSA or EC)");
    }
    Signature signature = Signature.getInstance(algorithm);
    signature.initSign(key);
    byte[] signed = signature.sign();
    signature.initVerify(certificate.getPublicKey());
    if (!signature.verify(signed)) {
      throw new IllegalArgumentException(
          "the key of another certificate (expected: that of the first certificate)");
    }
  }

  String keyStore() {
    return keyStore;
  }

  String ca() {
    return ca;
  }
}
