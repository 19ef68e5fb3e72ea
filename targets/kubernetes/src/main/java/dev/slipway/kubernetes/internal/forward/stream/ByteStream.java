package dev.slipway.kubernetes.internal.forward.stream;

import java.io.IOException;
import java.nio.channels.ByteChannel;

/**
 * A blocking stream of bytes in both directions. One thread may read while another one writes.
 * Closing the stream from a third thread ends both.
 */
public interface ByteStream extends ByteChannel {
  /**
   * The most efficient number of bytes for one write: together with their header they fill one
   * message.
   */
  int GOOD_PART = Subprotocol.MAX_MESSAGE - 16;

  /**
   * Closes the direction of writing; reading remains possible.
   *
   * @return true if the other side is notified. Some streams can't do this: then the other side
   *     waits for more bytes until the stream is closed
   * @throws IOException if the stream is broken
   */
  boolean closeOutput() throws IOException;
}
