package dev.slipway.kubernetes.internal.forward.stream;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * The kubelet's own subprotocol, which every version of Kubernetes supports. Each message begins
 * with a channel: 0 for data, 1 for an error. The first message of a channel repeats the port.
 */
final class ChannelSubprotocol implements Subprotocol {
  static final String NAME = "v4.channel.k8s.io";

  private static final byte DATA = 0;
  private static final byte ERROR = 1;

  private final boolean[] opened = new boolean[2];

  /** The buffer for the next message, used only by the thread that writes. */
  private final ByteBuffer message = ByteBuffer.allocate(MAX_MESSAGE);

  @Override
  public List<ByteBuffer> opening() {
    return List.of();
  }

  @Override
  public ByteBuffer message(ByteBuffer from) {
    int count = Math.min(from.remaining(), message.capacity() - 1);
    message.clear().put(DATA).put(from.slice().limit(count)).flip();
    from.position(from.position() + count);
    return message;
  }

  @Override
  public void take(ByteBuffer bytes, Events events) throws ProtocolViolationException {
    byte channel = bytes.hasRemaining() ? bytes.get() : -1;
    if (channel != DATA && channel != ERROR) {
      throw new ProtocolViolationException(
          "the API server sent a port-forward message for channel "
              + channel
              + " (expected: 0 or 1)");
    }
    if (!opened[channel]) {
      opened[channel] = true;
    } else if (channel == ERROR) {
      events.failure(StandardCharsets.UTF_8.decode(bytes).toString());
    } else if (bytes.hasRemaining()) {
      events.bytes(bytes);
    }
  }
}
