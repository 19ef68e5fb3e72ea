package dev.slipway.kubernetes.internal.forward.stream;

import java.io.IOException;

/** Opens streams to the ports of nodes. Implementations are thread-safe. */
@FunctionalInterface
public interface Dialer {
  /**
   * Opens a stream.
   *
   * @param node the name of the node's pod
   * @param port a port in the pod
   * @throws IOException if the stream can't be opened; the message contains the reason. Some
   *     implementations detect only later that no process listens at the port: then the stream ends
   */
  ByteStream open(String node, int port) throws IOException;
}
