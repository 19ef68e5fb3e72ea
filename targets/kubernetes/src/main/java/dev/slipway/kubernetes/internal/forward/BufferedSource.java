package dev.slipway.kubernetes.internal.forward;

import dev.slipway.kubernetes.internal.forward.stream.ByteStream;
import dev.slipway.kubernetes.internal.forward.stream.ProtocolViolationException;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;

/**
 * Reads the bytes of one direction of a connection. They can be inspected in advance, taken out, or
 * forwarded without being stored. Forwarded bytes are sent together, at the latest before this
 * class waits for more.
 */
final class BufferedSource {
  private static final int CAPACITY = ByteStream.GOOD_PART;

  private final ReadableByteChannel from;
  private final WritableByteChannel to;

  /** The bytes that were read and not consumed yet are between its position and its limit. */
  private final ByteBuffer buffer = ByteBuffer.allocate(CAPACITY).flip();

  /** The start of the forwarded bytes that weren't sent yet. They end at the buffer's position. */
  private int passed;

  BufferedSource(ReadableByteChannel from, WritableByteChannel to) {
    this.from = from;
    this.to = to;
  }

  /** Waits for the next byte; the result is false at the end of the stream. */
  boolean hasMore() throws IOException {
    return buffer.hasRemaining() || read() >= 0;
  }

  /** Returns the two bytes at an offset from the next unconsumed byte. */
  short int16(int offset) throws IOException {
    peek(offset + Short.BYTES);
    return buffer.getShort(buffer.position() + offset);
  }

  /** Returns the four bytes at an offset from the next unconsumed byte. */
  int int32(int offset) throws IOException {
    peek(offset + Integer.BYTES);
    return buffer.getInt(buffer.position() + offset);
  }

  /** Returns the byte at an offset from the next unconsumed byte. */
  byte int8(int offset) throws IOException {
    peek(offset + 1);
    return buffer.get(buffer.position() + offset);
  }

  /** Replaces two bytes that were inspected before. */
  void replaceInt16(int offset, short value) {
    buffer.putShort(buffer.position() + offset, value);
  }

  /**
   * Consumes bytes and returns them instead of forwarding them. All bytes forwarded before are sent
   * first.
   */
  byte[] take(int count) throws IOException {
    send();
    byte[] taken = new byte[count];
    int done = Math.min(count, buffer.remaining());
    buffer.get(taken, 0, done);
    passed = buffer.position();
    ByteBuffer rest = ByteBuffer.wrap(taken, done, count - done);
    while (rest.hasRemaining()) {
      if (from.read(rest) < 0) {
        throw ended();
      }
    }
    return taken;
  }

  /** Forwards a number of bytes as they arrive. */
  void pass(long count) throws IOException {
    long left = count;
    while (left > 0) {
      if (!buffer.hasRemaining() && read() < 0) {
        throw ended();
      }
      int part = (int) Math.min(left, buffer.remaining());
      buffer.position(buffer.position() + part);
      left -= part;
    }
  }

  /** Forwards all bytes that have arrived, and returns their number. */
  int passAll() {
    int count = buffer.remaining();
    buffer.position(buffer.limit());
    return count;
  }

  private void send() throws IOException {
    ByteBuffer part = buffer.duplicate().position(passed).limit(buffer.position());
    while (part.hasRemaining()) {
      to.write(part);
    }
    passed = buffer.position();
  }

  private void peek(int count) throws IOException {
    if (buffer.remaining() >= count) {
      return;
    }
    if (count > CAPACITY) {
      throw new ProtocolViolationException(
          "the header of a Kafka message is longer than " + CAPACITY + " bytes");
    }
    send();
    while (buffer.remaining() < count) {
      buffer.compact();
      passed = 0;
      int read;
      try {
        read = from.read(buffer);
      } finally {
        buffer.flip();
      }
      if (read < 0) {
        throw ended();
      }
    }
  }

  /** Sends the forwarded bytes, and reads into the empty buffer. */
  private int read() throws IOException {
    send();
    buffer.clear();
    passed = 0;
    try {
      return from.read(buffer);
    } finally {
      buffer.flip();
    }
  }

  private static EOFException ended() {
    return new EOFException("the connection ended in the middle of a Kafka message");
  }
}
