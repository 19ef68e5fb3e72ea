package dev.slipway.verify.internal.token;

import dev.slipway.core.internal.plan.SecurityPlan;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** The place where an identity provider publishes its keys, from the settings of a listener. */
record KeySource(Map<String, ?> settings) {
  static final String URL = "sasl.oauthbearer.jwks.endpoint.url";
  private static final int TIMEOUT_MILLIS = 10_000;
  private static final int MAX_BYTES = 1 << 20;

  String url() {
    return String.valueOf(settings.get(URL));
  }

  /**
   * Returns the file for the broker's copy of the keys. Kafka ignores files in its log directory.
   */
  Path copy() {
    Object folders = settings.get("log.dirs");
    String folder = String.valueOf(folders instanceof List<?> list ? list.get(0) : folders);
    return Path.of(
        folder,
        "signing-keys-" + UUID.nameUUIDFromBytes(url().getBytes(StandardCharsets.UTF_8)) + ".json");
  }

  /** Returns the file with the CAs that the listener trusts. */
  Path cas() {
    return Path.of(String.valueOf(settings.get("ssl.truststore.location")));
  }

  /** Reads the keys. The CA is read each time, since its file can change. */
  String read() throws IOException {
    URLConnection connection = URI.create(url()).toURL().openConnection();
    connection.setConnectTimeout(TIMEOUT_MILLIS);
    connection.setReadTimeout(TIMEOUT_MILLIS);
    connection.setRequestProperty("Accept", "application/jwk-set+json, application/json");
    Path cas = cas();
    // Without a file of its own, the listener has that with the CAs of the cluster.
    if (connection instanceof HttpsURLConnection tls
        && String.valueOf(cas.getFileName()).startsWith(SecurityPlan.KEY_STORE_PREFIX)) {
      tls.setSSLSocketFactory(trusting(cas).getSocketFactory());
    }
    try (InputStream body = connection.getInputStream()) {
      byte[] keys = body.readNBytes(MAX_BYTES + 1);
      if (keys.length > MAX_BYTES) {
        throw new IOException("The response has more than " + MAX_BYTES + " bytes.");
      }
      return new String(keys, StandardCharsets.UTF_8);
    }
  }

  private static SSLContext trusting(Path cas) throws IOException {
    try (InputStream file = Files.newInputStream(cas)) {
      KeyStore store = KeyStore.getInstance("JKS");
      store.load(null, null);
      for (Certificate ca : CertificateFactory.getInstance("X.509").generateCertificates(file)) {
        store.setCertificateEntry("ca-" + store.size(), ca);
      }
      TrustManagerFactory trust =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      trust.init(store);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, trust.getTrustManagers(), null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IOException(cas + " has no usable CA: " + e.getMessage(), e);
    }
  }

  @Override
  public String toString() {
    return url();
  }
}
