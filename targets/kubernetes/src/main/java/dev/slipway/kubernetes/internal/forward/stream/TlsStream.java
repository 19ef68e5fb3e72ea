package dev.slipway.kubernetes.internal.forward.stream;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSocket;

/** The decrypted content of a stream that uses TLS. */
public final class TlsStream implements ByteStream {
  private static final int RECORD_BYTES = 16 << 10;

  private final ByteStream encrypted;
  private final SSLSocket socket;
  private final byte[] received = new byte[RECORD_BYTES];
  private final byte[] sent = new byte[RECORD_BYTES];

  private TlsStream(ByteStream encrypted, SSLContext context, boolean isClient) throws IOException {
    this.encrypted = encrypted;
    socket =
        (SSLSocket)
            context
                .getSocketFactory()
                .createSocket(new StreamSocket(encrypted), "127.0.0.1", 0, true);
    socket.setUseClientMode(isClient);
    socket.setWantClientAuth(true);
    socket.startHandshake();
  }

  /**
   * Completes the handshake as a server. A certificate of the client is optional, but has to be
   * valid.
   */
  public static TlsStream accept(ByteStream client, SSLContext context) throws IOException {
    return new TlsStream(client, context, false);
  }

  /**
   * Completes the handshake as a client. The host name isn't verified, since a forwarded stream
   * leads to a certain pod.
   */
  public static TlsStream connect(ByteStream server, SSLContext context) throws IOException {
    return new TlsStream(server, context, true);
  }

  /** Returns the common name in the certificate of the other side; empty if it has none. */
  public Optional<String> peerName() {
    try {
      return Optional.of(socket.getSession().getPeerPrincipal().getName().replaceFirst("^CN=", ""));
    } catch (SSLPeerUnverifiedException anonymous) {
      return Optional.empty();
    }
  }

  @Override
  public int read(ByteBuffer into) throws IOException {
    int count =
        socket.getInputStream().read(received, 0, Math.min(received.length, into.remaining()));
    into.put(received, 0, Math.max(0, count));
    return count;
  }

  @Override
  public int write(ByteBuffer from) throws IOException {
    int all = from.remaining();
    while (from.hasRemaining()) {
      int count = Math.min(sent.length, from.remaining());
      from.get(sent, 0, count);
      socket.getOutputStream().write(sent, 0, count);
    }
    return all;
  }

  @Override
  public boolean closeOutput() throws IOException {
    return encrypted.closeOutput();
  }

  @Override
  public boolean isOpen() {
    return encrypted.isOpen();
  }

  @Override
  public void close() throws IOException {
    encrypted.close();
  }
}
