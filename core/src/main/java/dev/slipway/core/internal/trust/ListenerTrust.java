package dev.slipway.core.internal.trust;

import dev.slipway.core.internal.pem.Pem;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import javax.security.auth.x500.X500Principal;

/**
 * Writes the file with the CAs that a listener trusts for its clients.
 *
 * <p>The file also has the CAs of the nodes, so that Slipway can connect without any permission. It
 * ends with a marker: a CA with a random name, whose key is discarded. A broker names its CAs in
 * each handshake, so the marker shows which file it has loaded, even if a new CA has an old name.
 */
public final class ListenerTrust {
  /** The number of CAs whose names fit into a handshake message of the JDK. */
  private static final int MAX_CAS = 32;

  private ListenerTrust() {}

  /**
   * Returns the certificates in a text, without keys or comments.
   *
   * @throws IllegalArgumentException if it has none, too many or a malformed one
   */
  public static String bundle(String text) {
    List<X509Certificate> certificates = Pem.certificates(text).stream().distinct().toList();
    if (certificates.isEmpty()) {
      throw new IllegalArgumentException(
          "no certificate (expected: certificates in the PEM format)");
    }
    return certificates.stream().map(Pem::text).collect(Collectors.joining());
  }

  /**
   * Returns the first certificate of a chain, without the CAs above it.
   *
   * @throws IllegalArgumentException if that is no CA
   */
  public static String issuingCa(String chain) {
    X509Certificate first = Pem.certificates(bundle(chain)).get(0);
    if (first.getBasicConstraints() < 0) {
      throw new IllegalArgumentException(
          "the first certificate is " + first.getSubjectX500Principal() + " (expected: a CA)");
    }
    return Pem.text(first);
  }

  /**
   * Returns the content of the file. It is the existing one if that has the same CAs.
   *
   * @param ofNodes the CAs of the nodes
   * @throws IllegalArgumentException if the CAs of the clients are unusable
   */
  public static String file(String ofClients, String ofNodes, Optional<String> existing) {
    String cas = ofNodes + requireFew(bundle(ofClients));
    return existing
        .filter(file ->
            file.startsWith(cas)
                && Pem.certificates(file).size() == Pem.certificates(cas).size() + 1)
        .orElseGet(() ->
            cas
                + CertificateAuthority.Factory.load()
                    .create("marker " + UUID.randomUUID())
                    .certificate());
  }

  private static String requireFew(String bundle) {
    int count = Pem.certificates(bundle).size();
    if (count > MAX_CAS) {
      throw new IllegalArgumentException(
          count
              + " certificates (expected: at most "
              + MAX_CAS
              + ", and only the CAs that issue the certificates of clients)");
    }
    return bundle;
  }

  /** Returns the name of the marker in a file. */
  public static X500Principal marker(String file) {
    List<X509Certificate> all = Pem.certificates(file);
    return all.get(all.size() - 1).getSubjectX500Principal();
  }
}
