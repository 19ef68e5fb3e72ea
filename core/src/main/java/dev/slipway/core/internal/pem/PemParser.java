package dev.slipway.core.internal.pem;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/** Reads certificates and private keys in the PEM format. {@code Pem} documents the methods. */
public final class PemParser {

  private static final Pattern BLOCK =
      Pattern.compile("-----BEGIN ([A-Z ]+)-----([^-]*)-----END \\1-----");
  public static final String CERTIFICATE = "CERTIFICATE";
  public static final String KEY = "PRIVATE KEY";

  private PemParser() {}

  public static List<X509Certificate> certificates(String text) {
    List<X509Certificate> certificates = new ArrayList<>();
    try {
      for (byte[] content : blocks(CERTIFICATE, text).toList()) {
        certificates.add(
            (X509Certificate)
                CertificateFactory.getInstance("X.509")
                    .generateCertificate(new ByteArrayInputStream(content)));
      }
    } catch (CertificateException e) {
      throw malformed(e);
    }
    if (certificates.isEmpty()) {
      throw new IllegalArgumentException("no certificate (expected: one in the PEM format)");
    }
    return certificates;
  }

  public static PrivateKey key(String text) {
    String algorithm = certificates(text).get(0).getPublicKey().getAlgorithm();
    try {
      return KeyFactory.getInstance(algorithm)
          .generatePrivate(
              new PKCS8EncodedKeySpec(blocks(KEY, text).findFirst().orElse(new byte[0])));
    } catch (GeneralSecurityException e) {
      throw new IllegalArgumentException(
          "no matching private key (expected: the " + algorithm + " key of the certificate)", e);
    }
  }

  public static KeyStore keyStore(String text, String type, char[] password)
      throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance(type);
    store.load(null, null);
    store.setKeyEntry(
        "key", key(text), password, certificates(text).toArray(X509Certificate[]::new));
    return store;
  }

  public static X509TrustManager trustManager(String text)
      throws GeneralSecurityException, IOException {
    KeyStore store = null;
    if (!text.isBlank()) {
      store = KeyStore.getInstance("JKS");
      store.load(null, null);
      for (X509Certificate certificate : certificates(text)) {
        store.setCertificateEntry("ca" + store.size(), certificate);
      }
    }
    TrustManagerFactory factory =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    factory.init(store);
    return (X509TrustManager) factory.getTrustManagers()[0];
  }

  public static SSLContext context(String trusted, String own) throws IOException {
    try {
      KeyManagerFactory keys =
          KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
      // The store stays in memory. PKCS12 would derive a key from the password for each connection.
      keys.init(own.isEmpty() ? null : keyStore(own, "JKS", new char[0]), new char[0]);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(keys.getKeyManagers(), new X509TrustManager[] {trustManager(trusted)}, null);
      return context;
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      throw new IOException("the TLS certificates can't be loaded: " + e.getMessage(), e);
    }
  }

  public static Stream<byte[]> blocks(String label, String text) {
    return BLOCK
        .matcher(text)
        .results()
        .filter(block -> block.group(1).equals(label))
        .map(block -> Base64.getMimeDecoder().decode(block.group(2)));
  }

  public static IllegalArgumentException malformed(CertificateException cause) {
    return new IllegalArgumentException(
        "a malformed certificate: " + cause.getMessage() + " (expected: X.509)", cause);
  }
}
