package dev.slipway.core.internal.security;

import dev.slipway.core.internal.pem.Pem;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.internal.time.Deadline;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.X509TrustManager;

/**
 * A certificate of a listener that the cluster's CA hasn't issued. It is checked before any broker
 * can read it.
 */
public final class GivenCertificate {
  private static final Map<String, String> SIGNATURES =
      Map.of("RSA", "SHA256withRSA", "EC", "SHA256withECDSA");

  /** The time by which this clock may be behind that of an issuer. */
  private static final Duration CLOCK_SKEW = Duration.ofMinutes(2);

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
   * @param chain the certificate and those of intermediate CAs, in any order
   * @param ca the certificate of the root CA; blank if the JDK trusts it
   * @param hosts the hosts for which the certificate has to be valid
   * @throws IllegalArgumentException if a broker or a client would refuse it
   */
  public static GivenCertificate of(String key, String chain, String ca, Collection<String> hosts) {
    List<X509Certificate> certificates = inOrder(Pem.keyText(key), Pem.certificates(chain));
    String keyStore =
        Pem.keyText(key) + certificates.stream().map(Pem::text).collect(Collectors.joining());
    X509Certificate leaf = certificates.get(0);
    List<String> missing = Pem.missingHosts(leaf, hosts);
    if (!missing.isEmpty()) {
      throw new IllegalArgumentException(
          "a certificate for "
              + PrintableText.of(Pem.hosts(leaf).toString())
              + " (expected: also for "
              + missing
              + (missing.stream().anyMatch(Pem.hosts(leaf)::contains)
                  ? "; an IP address doesn't count as a DNS name"
                  : "")
              + ")");
    }
    awaitValidity(certificates);
    try {

      leaf.checkValidity();
      // Kafka loads the chain into a store of this type.
      Pem.keyStore(keyStore, "PKCS12", new char[0]);
      X509TrustManager trust = Pem.trustManager(ca);
      trust.checkServerTrusted(certificates.toArray(X509Certificate[]::new), "UNKNOWN");
      return new GivenCertificate(
          keyStore,
          Stream.of(trust.getAcceptedIssuers())
              .filter(root ->
                  !ca.isBlank()
                      || certificates.stream()
                          .anyMatch(issued ->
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

  /** Returns the certificate of the key, and then the issuer of each. Others are left out. */
  private static List<X509Certificate> inOrder(String key, List<X509Certificate> certificates) {
    // A file may still have certificates that were renewed since.
    List<X509Certificate> left =
        certificates.stream()
            .distinct()
            .sorted(Comparator.comparing(X509Certificate::getNotAfter).reversed())
            .collect(Collectors.toCollection(ArrayList::new));
    Optional<X509Certificate> next =
        left.stream().filter(certificate -> isPair(certificate, key)).findFirst();
    if (next.isEmpty()) {
      throw new IllegalArgumentException(
          "the private key belongs to another certificate (expected: the RSA or EC key of a certificate in the chain)");
    }
    List<X509Certificate> chain = new ArrayList<>();
    while (next.isPresent()) {
      X509Certificate issued = next.get();
      chain.add(issued);
      left.remove(issued);
      next =
          certificates.stream()
              .filter(left::contains)
              .filter(issuer -> isIssuer(issuer, issued))
              .findFirst();
    }
    return chain;
  }

  private static boolean isIssuer(X509Certificate issuer, X509Certificate issued) {
    try {
      issued.verify(issuer.getPublicKey());
      return issuer.getSubjectX500Principal().equals(issued.getIssuerX500Principal());
    } catch (GeneralSecurityException ofAnotherKey) {
      return false;
    }
  }

  private static boolean isPair(X509Certificate certificate, String key) {
    try {
      Signature signature =
          Signature.getInstance(
              SIGNATURES.getOrDefault(certificate.getPublicKey().getAlgorithm(), ""));
      signature.initSign(Pem.key(key + Pem.text(certificate)));
      byte[] signed = signature.sign();
      signature.initVerify(certificate.getPublicKey());
      return signature.verify(signed);
    } catch (GeneralSecurityException | IllegalArgumentException ofAnotherAlgorithm) {
      return false;
    }
  }

  /** Waits until certificates are valid by this clock. Not every issuer backdates them. */
  private static void awaitValidity(List<X509Certificate> certificates) {
    Instant begin =
        certificates.stream()
            .map(certificate -> certificate.getNotBefore().toInstant())
            .max(Comparator.naturalOrder())
            .orElseThrow();
    Instant now = Instant.now();
    if (begin.isAfter(now.plus(CLOCK_SKEW))) {
      throw new IllegalArgumentException(
          "the certificate is only valid from "
              + begin
              + ", but the time is "
              + now
              + " by the clock of this computer");
    }
    if (begin.isAfter(now)) {
      Deadline.delay(Duration.between(now, begin).plusMillis(1));
    }
  }

  /** Returns the algorithm of the key: {@code RSA} or {@code EC}. */
  public String algorithm() {
    return Pem.key(keyStore).getAlgorithm();
  }

  String keyStore() {
    return keyStore;
  }

  String ca() {
    return ca;
  }
}
