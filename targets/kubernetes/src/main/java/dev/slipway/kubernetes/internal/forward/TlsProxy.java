package dev.slipway.kubernetes.internal.forward;

import dev.slipway.core.internal.pem.Pem;
import dev.slipway.core.internal.plan.ListenerProtocol.MutualTls;
import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.internal.security.Credentials;
import dev.slipway.kubernetes.internal.forward.stream.ByteStream;
import dev.slipway.kubernetes.internal.forward.stream.TlsStream;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Decrypts a connection, so that its Kafka messages can be rewritten, and encrypts it again. The
 * broker gets the certificate of the same user that the client has presented, or none. So the local
 * port permits no more than the listener itself.
 */
final class TlsProxy implements ProxyProtocol {
  private final ProxyProtocol decrypted;
  private final Function<String, Credentials> credentials;
  private final CompletableFuture<Streams> handshake = new CompletableFuture<>();

  private record Streams(ByteStream client, ByteStream broker) {}

  /**
   * Creates the proxy of one connection.
   *
   * @param credentials reads the current credentials of a user
   */
  TlsProxy(ProxyProtocol decrypted, Function<String, Credentials> credentials) {
    this.decrypted = decrypted;
    this.credentials = credentials;
  }

  @Override
  public void forwardRequests(ByteStream from, ByteStream to)
      throws IOException, InterruptedException {
    try {
      handshake.complete(open(from, to));
    } catch (KubernetesClientException e) {
      throw new IOException(
          "port forwarding can't read the TLS certificates from the cluster's Secrets", e);
    } finally { // This ends the other direction if the handshake has failed.
      handshake.cancel(false);
    }
    decrypted.forwardRequests(handshake.join().client, handshake.join().broker);
  }

  private Streams open(ByteStream from, ByteStream to) throws IOException {
    Credentials admin = credentials.apply(MutualTls.ADMIN);
    String own =
        admin
            .find(MutualTls.ADMIN + Credentials.CERTIFICATE)
            .orElseThrow(() ->
                new IOException(
                    "port forwarding needs the cluster's admin certificate, which has not been issued yet"));
    TlsStream client =
        TlsStream.accept(
            from,
            Pem.context(
                admin
                    .find(SecurityPlan.ALL_CAS)
                    .orElseThrow(() ->
                        new IOException(
                            "port forwarding found no CA certificate in the cluster's Secrets")),
                own));
    String ofClient =
        client
            .peerName()
            .flatMap(user ->
                (user.equals(MutualTls.ADMIN) ? admin : credentials.apply(user))
                    .find(user + Credentials.CERTIFICATE))
            .orElse("");
    return new Streams(
        client,
        TlsStream.connect(
            to, Pem.context(admin.find(Credentials.CLIENT_TRUST).orElse(""), ofClient)));
  }

  @Override
  public void forwardResponses(ByteStream from, ByteStream to) throws IOException {
    try {
      Streams streams = handshake.join();
      decrypted.forwardResponses(streams.broker, streams.client);
    } catch (CancellationException e) {
      throw new IOException("the TLS handshake has failed", e);
    }
  }

  @Override
  public boolean halfCloses() {
    return false;
  }

  @Override
  public long progress() {
    return decrypted.progress();
  }
}
