package dev.slipway.core.internal.pem;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.X509TrustManager;

/**
 * Reads and writes certificates and private keys in the PEM format. Messages of exceptions never
 * contain the text.
 */
public final class Pem {
  private static final int LINE_LENGTH = 64;
  private static final int DNS_NAME = 2;
  private static final int IP_ADDRESS = 7;

  private Pem() {}

  private static String block(String label, byte[] content) {
    return "-----BEGIN "
        + label
        + "-----\n"
        + Base64.getMimeEncoder(LINE_LENGTH, new byte[] {'\n'}).encodeToString(content)
        + "\n-----END "
        + label
        + "-----\n";
  }

  /** Returns the certificates of a text, each once, without keys and comments. */
  public static String certificateText(String text) {
    return PemParser.blocks(PemParser.CERTIFICATE, text)
        .map(content -> block(PemParser.CERTIFICATE, content))
        .distinct()
        .collect(Collectors.joining());
  }

  /** Returns the PKCS#8 key of a text, without certificates and comments. */
  public static String keyText(String text) {
    return PemParser.blocks(PemParser.KEY, text)
        .map(content -> block(PemParser.KEY, content))
        .collect(Collectors.joining());
  }

  /** Returns a certificate as text. */
  public static String text(X509Certificate certificate) {
    try {
      return block(PemParser.CERTIFICATE, certificate.getEncoded());
    } catch (CertificateException e) {
      throw PemParser.malformed(e);
    }
  }

  /**
   * Returns the certificates of a text, in order.
   *
   * @throws IllegalArgumentException if there is none, or a malformed one
   */
  public static List<X509Certificate> certificates(String text) {
    return PemParser.certificates(text);
  }

  /**
   * Returns the private key of a text that also has its certificate.
   *
   * @throws IllegalArgumentException if it has no PKCS#8 key of the certificate's algorithm
   */
  public static PrivateKey key(String text) {
    return PemParser.key(text);
  }

  /**
   * Returns a key store with the key and the certificates of a text.
   *
   * @param type the type of the store, such as {@code PKCS12}
   * @throws GeneralSecurityException if the certificates aren't a chain
   * @throws IOException if the store can't be initialized
   */
  public static KeyStore keyStore(String text, String type, char[] password)
      throws GeneralSecurityException, IOException {
    return PemParser.keyStore(text, type, password);
  }

  /**
   * Returns a trust manager for the certificates of a text, or that of the JDK if the text is
   * blank.
   *
   * @throws GeneralSecurityException if the JDK doesn't support X.509
   * @throws IOException if the store can't be initialized
   */
  public static X509TrustManager trustManager(String text)
      throws GeneralSecurityException, IOException {
    return PemParser.trustManager(text);
  }

  /**
   * Returns a context for TLS connections.
   *
   * @param trusted the certificates of the CAs
   * @param own the own key and certificate; empty for a client without one
   * @throws IOException if a text is malformed
   */
  public static SSLContext context(String trusted, String own) throws IOException {
    return PemParser.context(trusted, own);
  }

  /** Returns the DNS names and IP addresses of a certificate. */
  public static List<String> hosts(X509Certificate certificate) {
    return hosts(certificate, Set.of(DNS_NAME, IP_ADDRESS));
  }

  private static List<String> hosts(X509Certificate certificate, Set<Integer> types) {
    try {
      return Stream.ofNullable(certificate.getSubjectAlternativeNames())
          .flatMap(Collection::stream)
          .filter(name -> types.contains((Integer) name.get(0)))
          .map(name -> canonical((String) name.get(1)))
          .toList();
    } catch (CertificateException e) {
      throw PemParser.malformed(e);
    }
  }

  /** Returns those hosts for which a certificate isn't valid, by the rules of Java's clients. */
  public static List<String> missingHosts(X509Certificate certificate, Collection<String> hosts) {
    Set<String> addresses = Set.copyOf(hosts(certificate, Set.of(IP_ADDRESS)));
    Set<String> names = Set.copyOf(hosts(certificate, Set.of(DNS_NAME)));
    List<Pattern> wildcards =
        names.stream()
            .filter(name -> name.matches("[^.]*\\*[^.]*\\..+"))
            .map(name -> Pattern.compile(Pattern.quote(name).replace("*", "\\E[^.]*\\Q")))
            .toList();
    return hosts.stream()
        .filter(host ->
            host.matches("[0-9.]+|.*:.*")
                ? !addresses.contains(canonical(host))
                : !names.contains(canonical(host))
                    && wildcards.stream()
                        .noneMatch(name -> name.matcher(canonical(host)).matches()))
        .toList();
  }

  private static String canonical(String host) {
    try { // An address in brackets is parsed and never looked up.
      return host.contains(":")
          ? InetAddress.getByName("[" + host + "]").getHostAddress()
          : host.toLowerCase(Locale.ROOT);
    } catch (UnknownHostException malformed) {
      return host;
    }
  }
}
