package dev.slipway.kubernetes.internal.forward;

import dev.slipway.kubernetes.internal.forward.stream.ByteStream;
import java.io.IOException;

/** Forwards the bytes of one connection, with one thread for each direction. */
interface ProxyProtocol {
  /** Forwards the client's bytes to the node until they end. */
  void forwardRequests(ByteStream from, ByteStream to) throws IOException, InterruptedException;

  /** Forwards the node's bytes to the client until they end. */
  void forwardResponses(ByteStream from, ByteStream to) throws IOException;

  /** Returns true if one direction stays open after the other one has ended. */
  boolean halfCloses();

  /** Returns a counter that increases as long as the node sends bytes. */
  long progress();
}
