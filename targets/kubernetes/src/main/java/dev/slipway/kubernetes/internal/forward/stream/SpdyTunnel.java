package dev.slipway.kubernetes.internal.forward.stream;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.Deflater;

/**
 * The subprotocol of {@code kubectl port-forward}. The API server forwards a connection of
 * SPDY/3.1, whose frames may be split across messages. It causes a fifth of the load that {@link
 * ChannelSubprotocol} causes on the pod's Kubernetes node. Kubernetes supports it since version
 * 1.30, and enables it by default since 1.31.
 *
 * @see <a
 *     href="https://github.com/kubernetes/enhancements/tree/master/keps/sig-api-machinery/4006-transition-spdy-to-websockets">KEP-4006:
 *     PortForwardWebsockets</a>
 * @see <a href="https://www.chromium.org/spdy/spdy-protocol/spdy-protocol-draft3-1/">SPDY/3.1:
 *     framing</a>
 */
final class SpdyTunnel implements Subprotocol {
  static final String NAME = "SPDY/3.1+portforward.k8s.io";

  private static final int HEADER = 8;
  private static final int MAX_KEPT_BYTES = 1 << 13;
  private static final int CONTROL = 0x8003_0000;
  private static final int SYN_STREAM = 1;
  private static final int RST_STREAM = 3;
  private static final int PING = 6;
  private static final int FIN = 0x0100_0000;
  private static final int LENGTH = 0x00ff_ffff;

  // The side that opens the connection uses odd numbers for its streams.
  private static final int ERRORS = 1;
  private static final int DATA = 3;

  private final int port;

  /** The buffer for the next message, used only by the thread that writes. */
  private final ByteBuffer message = ByteBuffer.allocate(MAX_MESSAGE);

  /** The header of the current frame: its type or stream, then flags and length. */
  private final ByteBuffer head = ByteBuffer.allocate(HEADER);

  /** The content of the current frame, unless it is data. */
  private final ByteArrayOutputStream kept = new ByteArrayOutputStream();

  /** The number of bytes of the current frame that are still missing. */
  private int left;

  /** The number of streams that are still open for reading. */
  private int open = 2;

  SpdyTunnel(int port) {
    this.port = port;
  }

  @Override
  public List<ByteBuffer> opening() {
    // Both frames share one compressor, because the other side uses one decompressor per
    // connection.
    Deflater headers = new Deflater();
    try {
      return List.of(
          encodeSynStream(ERRORS, "error", headers),
          ByteBuffer.allocate(HEADER).putInt(ERRORS).putInt(FIN).flip(),
          encodeSynStream(DATA, "data", headers));
    } finally {
      headers.end();
    }
  }

  private ByteBuffer encodeSynStream(int stream, String type, Deflater deflater) {
    Map<String, String> headers =
        new TreeMap<>(Map.of("streamtype", type, "port", Integer.toString(port), "requestid", "0"));
    ByteBuffer plain = ByteBuffer.allocate(256).putInt(headers.size());
    headers.forEach((name, value) -> put(put(plain, name), value));
    byte[] compressed = new byte[512];
    deflater.setInput(plain.flip());
    int size = deflater.deflate(compressed, 0, compressed.length, Deflater.SYNC_FLUSH);
    return ByteBuffer.allocate(HEADER + 10 + size)
        .putInt(CONTROL | SYN_STREAM)
        .putInt(10 + size)
        .putInt(stream)
        .putInt(0)
        .putShort((short) 0)
        .put(compressed, 0, size)
        .flip();
  }

  private static ByteBuffer put(ByteBuffer into, String text) {
    byte[] bytes = text.getBytes(StandardCharsets.US_ASCII);
    return into.putInt(bytes.length).put(bytes);
  }

  @Override
  public ByteBuffer message(ByteBuffer from) {
    int count = Math.min(from.remaining(), message.capacity() - HEADER);
    message.clear().putInt(DATA).putInt(count).put(from.slice().limit(count)).flip();
    from.position(from.position() + count);
    return message;
  }

  @Override
  public void take(ByteBuffer bytes, Events events) throws ProtocolViolationException {
    while (bytes.hasRemaining()) {
      if (head.hasRemaining()) {
        head.put(next(bytes, head.remaining()));
        left = head.hasRemaining() ? 0 : head.getInt(4) & LENGTH;
      } else {
        ByteBuffer part = next(bytes, left);
        left -= part.remaining();
        if (head.getInt(0) == DATA) {
          events.bytes(part);
        } else if (kept.size() < MAX_KEPT_BYTES) {
          while (part.hasRemaining()) {
            kept.write(part.get());
          }
        }
      }
      if (!head.hasRemaining() && left == 0) {
        complete(head.getInt(0), (head.getInt(4) & FIN) != 0, events);
        head.clear();
        kept.reset();
      }
    }
  }

  private static ByteBuffer next(ByteBuffer bytes, int maxBytes) {
    ByteBuffer part = bytes.slice();
    part.limit(Math.min(maxBytes, part.remaining()));
    bytes.position(bytes.position() + part.remaining());
    return part;
  }

  /**
   * Ends the input when both streams have ended. The reason for an error follows on the other
   * stream, after the end of the data.
   */
  private void endStreamIfLast(boolean last, Events events) {
    if (last && --open == 0) {
      events.end();
    }
  }

  private void complete(int kind, boolean last, Events events) throws ProtocolViolationException {
    switch (kind) {
      case DATA -> endStreamIfLast(last, events);
      case ERRORS -> {
        if (kept.size() > 0) {
          events.failure(kept.toString(StandardCharsets.UTF_8));
        }
        endStreamIfLast(last, events);
      }
      case CONTROL | PING ->
          events.answer(
              ByteBuffer.allocate(HEADER + kept.size())
                  .putInt(kind)
                  .putInt(kept.size())
                  .put(kept.toByteArray())
                  .flip());
      case CONTROL | RST_STREAM -> {
        int stream = kept.size() < 4 ? 0 : ByteBuffer.wrap(kept.toByteArray()).getInt();
        if (stream == DATA) {
          events.failure("the API server has reset the stream");
        }
      }
      default -> {
        // Other control frames need no response.
        if ((kind & 0xffff_0000) != CONTROL) {
          throw new ProtocolViolationException(
              "the API server sent a port-forward frame that begins with %08x, which is not SPDY/3.1"
                  .formatted(kind));
        }
      }
    }
  }
}
