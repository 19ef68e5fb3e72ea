package dev.slipway.core.internal.protocol;

import dev.slipway.core.internal.pem.PemParser;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.ListenerSecurity;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509KeyManager;
import org.jspecify.annotations.Nullable;

/** Reads the names of the CAs from which a server accepts certificates. It presents none. */
public final class AcceptedIssuers implements X509KeyManager {
  private final Set<Principal> names = new HashSet<>();

  private AcceptedIssuers() {}

  /**
   * Returns the names in the server's request for a certificate.
   *
   * @param client the settings with the CAs of the server's own certificate
   */
  public static Set<Principal> of(Endpoint address, ListenerSecurity client, Duration timeout)
      throws IOException {
    String trusted = client.clientSettings().getOrDefault("ssl.truststore.certificates", "");
    AcceptedIssuers issuers = new AcceptedIssuers();
    try (Socket connected = KafkaProtocolClient.connect(address, timeout)) {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(
          new KeyManager[] {issuers}, new TrustManager[] {PemParser.trustManager(trusted)}, null);
      try (SSLSocket tls =
          (SSLSocket)
              context.getSocketFactory().createSocket(connected, null, connected.getPort(), true)) {
        tls.startHandshake();
      }
    } catch (GeneralSecurityException e) {
      throw new IOException("the TLS certificates can't be loaded: " + e.getMessage(), e);
    } catch (IOException e) {
      // With TLS 1.2, the server refuses the missing certificate during the handshake.
      if (issuers.names.isEmpty()) {
        throw e;
      }
    }
    return Set.copyOf(issuers.names);
  }

  @Override
  public @Nullable String chooseClientAlias(
      String[] keyTypes, Principal @Nullable [] issuers, @Nullable Socket socket) {
    if (issuers != null) {
      names.addAll(List.of(issuers));
    }
    return null;
  }

  @Override
  public String @Nullable [] getClientAliases(String keyType, Principal @Nullable [] issuers) {
    return null;
  }

  @Override
  public String @Nullable [] getServerAliases(String keyType, Principal @Nullable [] issuers) {
    return null;
  }

  @Override
  public @Nullable String chooseServerAlias(
      String keyType, Principal @Nullable [] issuers, @Nullable Socket socket) {
    return null;
  }

  @Override
  public X509Certificate @Nullable [] getCertificateChain(String alias) {
    return null;
  }

  @Override
  public @Nullable PrivateKey getPrivateKey(String alias) {
    return null;
  }
}
