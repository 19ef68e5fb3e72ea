package dev.slipway.verify.internal.probe;

import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.plan.Endpoint;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;

/** Opens a ZooKeeper session in plaintext. */
final class ZooKeeperSession {
  private static final int CONNECT_BYTES = 45;
  private static final int PASSWORD_BYTES = 16;
  private static final int SESSION_MILLIS = 30_000;
  private static final int EXISTS_BYTES = 14;
  private static final int EXISTS = 3;
  private static final int AUTHENTICATION_REQUIRED = -124;

  private ZooKeeperSession() {}

  /**
   * Checks whether a server refuses to read the root znode because the client has no certificate.
   */
  static boolean isRefused(Endpoint server, Duration timeout) throws IOException {
    try (Socket socket = new Socket()) {
      socket.connect(
          new InetSocketAddress(server.host(), server.port()), Deadline.toMillis(timeout));
      socket.setSoTimeout(Deadline.toMillis(timeout));
      DataInputStream in = new DataInputStream(socket.getInputStream());
      // Protocol version, last transaction, timeout, session id, and an empty password.
      socket
          .getOutputStream()
          .write(
              request(CONNECT_BYTES)
                  .putInt(0)
                  .putLong(0)
                  .putInt(SESSION_MILLIS)
                  .putLong(0)
                  .putInt(PASSWORD_BYTES)
                  .array());
      in.skipNBytes(in.readInt());
      // Request id, operation, and the path.
      socket
          .getOutputStream()
          .write(request(EXISTS_BYTES).putInt(1).putInt(EXISTS).putInt(1).put((byte) '/').array());
      // Size, request id and transaction come before the error.
      in.skipNBytes(Integer.BYTES + Integer.BYTES + Long.BYTES);
      return in.readInt() == AUTHENTICATION_REQUIRED;
    }
  }

  private static ByteBuffer request(int size) {
    return ByteBuffer.allocate(Integer.BYTES + size).putInt(size);
  }
}
