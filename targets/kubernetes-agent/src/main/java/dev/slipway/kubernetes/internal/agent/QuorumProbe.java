package dev.slipway.kubernetes.internal.agent;

import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;

/**
 * Finds out whether a ZooKeeper server or a controller responds, which it does without a quorum
 * too. An accepted connection proves nothing, since a sidecar accepts each one itself.
 */
final class QuorumProbe {

  private static final int RESPONSE_MILLIS = 3_000;

  private QuorumProbe() {}

  /**
   * Checks whether an address returns any byte, in plaintext or with TLS.
   *
   * @param ownPort a port that doesn't count on this host
   */
  static boolean responds(String address, boolean isZooKeeper, int ownPort) {
    // Envoy forwards nothing before it has five bytes, by which it recognizes TLS.
    // The second one is a request for ApiVersions without a client id.
    byte[] plain =
        isZooKeeper
            ? "srvr\n".getBytes(StandardCharsets.US_ASCII)
            : new byte[] {0, 0, 0, 10, 0, 18, 0, 0, 0, 0, 0, 0, -1, -1};
    try {
      return responds(address, plain, ownPort) || responds(address, clientHello(), ownPort);
    } catch (IOException | GeneralSecurityException unreachable) {
      return false;
    }
  }

  /** Returns false if there is no response, and throws if there is no connection. */
  private static boolean responds(String address, byte[] request, int ownPort) throws IOException {
    try (Socket socket = PeerAddresses.connect(address)) {
      if (socket.getPort() == ownPort && socket.getInetAddress().equals(socket.getLocalAddress())) {
        throw new IOException("it is this node");
      }
      socket.setSoTimeout(RESPONSE_MILLIS);
      try {
        socket.getOutputStream().write(request);
        return socket.getInputStream().read(new byte[8_192]) > 0;
      } catch (IOException resetOrSilent) {
        return false;
      }
    }
  }

  private static byte[] clientHello() throws IOException, GeneralSecurityException {
    SSLEngine engine = SSLContext.getDefault().createSSLEngine();
    engine.setUseClientMode(true);
    ByteBuffer hello = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
    engine.wrap(ByteBuffer.allocate(0), hello);
    return Arrays.copyOf(hello.array(), hello.position());
  }
}
