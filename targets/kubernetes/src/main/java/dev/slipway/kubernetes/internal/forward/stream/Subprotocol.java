package dev.slipway.kubernetes.internal.forward.stream;

import java.nio.ByteBuffer;
import java.util.List;

/** A format for the bytes of one port in the messages of a WebSocket to the API server. */
interface Subprotocol {
  /** The largest size of a message with its header. Longer messages are sent as two frames. */
  int MAX_MESSAGE = 1 << 16;

  /** Returns the messages that open the port. */
  List<ByteBuffer> opening();

  /** Creates the next message, with as many of the bytes as fit, and consumes these. */
  ByteBuffer message(ByteBuffer from);

  /**
   * Decodes a message. Messages must be passed in order, by one thread at a time.
   *
   * @throws ProtocolViolationException if the message violates this subprotocol
   */
  void take(ByteBuffer message, Events events) throws ProtocolViolationException;

  /** Receives the decoded content of messages. */
  interface Events {
    /** Receives bytes from the port. The receiver may keep the buffer. */
    void bytes(ByteBuffer bytes);

    /** Receives the reason why the port can't be reached, or why the connection failed. */
    void failure(String reason);

    /** Handles the end of the input: no more bytes will follow. */
    void end();

    /** Sends a message as a response to the other side. */
    void answer(ByteBuffer message);
  }
}
