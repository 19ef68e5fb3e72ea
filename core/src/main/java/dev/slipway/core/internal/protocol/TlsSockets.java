package dev.slipway.core.internal.protocol;

import dev.slipway.core.internal.pem.PemParser;
import dev.slipway.core.internal.plan.ListenerProtocol.MutualTls;
import dev.slipway.core.plan.ListenerSecurity;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/** Adds TLS to a connection. */
public final class TlsSockets {
  /** The host of forwarded ports, which isn't a name of the server behind them. */
  private static final String LOOPBACK = "127.0.0.1";

  private TlsSockets() {}

  /**
   * Returns a socket that uses TLS over an existing connection. Each host but the loopback address
   * has to be in the certificate of the server.
   *
   * @throws IOException if the handshake fails, or the certificates can't be read
   */
  public static SSLSocket over(Socket connected, String host, ListenerSecurity security)
      throws IOException {
    SSLSocket socket =
        (SSLSocket)
            context(security)
                .getSocketFactory()
                .createSocket(connected, host, connected.getPort(), true);
    if (!host.equals(LOOPBACK)
        && !"".equals(security.clientSettings().get("ssl.endpoint.identification.algorithm"))) {
      SSLParameters parameters = socket.getSSLParameters();
      parameters.setEndpointIdentificationAlgorithm("HTTPS");
      socket.setSSLParameters(parameters);
    }
    socket.startHandshake();
    return socket;
  }

  private static SSLContext context(ListenerSecurity security) throws IOException {
    if (security instanceof MutualTls tls) {
      return PemParser.context(
          Files.readString(Path.of(tls.authority())),
          Files.readString(Path.of(tls.certificate(MutualTls.ADMIN))));
    }
    Map<String, String> settings = security.clientSettings();
    return PemParser.context(
        settings.getOrDefault("ssl.truststore.certificates", ""),
        settings.getOrDefault("ssl.keystore.key", "")
            + settings.getOrDefault("ssl.keystore.certificate.chain", ""));
  }
}
