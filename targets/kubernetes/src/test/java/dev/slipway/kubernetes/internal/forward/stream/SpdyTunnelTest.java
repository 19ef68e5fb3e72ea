package dev.slipway.kubernetes.internal.forward.stream;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.Inflater;
import java.util.zip.InflaterInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the frames of SPDY/3.1. {@link PortForwardClusterTest} tests them with a real API server.
 */
class SpdyTunnelTest {
  private static final int PING = 0x8003_0006;
  private static final int RST_STREAM = 0x8003_0003;
  private static final int SETTINGS = 0x8003_0004;
  private static final int FIN = 1;

  private final SpdyTunnel tunnel = new SpdyTunnel(9092);
  private final RecordedEvents events = new RecordedEvents();

  @Test
  void opensErrorAndDataStreams() throws IOException {
    List<ByteBuffer> opening = tunnel.opening();

    assertThat(opening).hasSize(3);
    Inflater inflater = new Inflater();
    assertThat(headers(opening.get(0), 1, inflater))
        .isEqualTo(Map.of("port", "9092", "requestid", "0", "streamtype", "error"));
    assertThat(opening.get(1)).isEqualTo(frame(1, FIN, ""));
    assertThat(headers(opening.get(2), 3, inflater))
        .isEqualTo(Map.of("port", "9092", "requestid", "0", "streamtype", "data"));
  }

  private static Map<String, String> headers(ByteBuffer frame, int stream, Inflater inflater)
      throws IOException {
    assertThat(frame.getInt()).isEqualTo(0x8003_0001);
    assertThat(frame.getInt()).isEqualTo(frame.remaining());
    assertThat(frame.getInt()).isEqualTo(stream);
    frame.position(frame.position() + 6);
    byte[] block = new byte[frame.remaining()];
    frame.get(block);
    DataInputStream plain =
        new DataInputStream(new InflaterInputStream(new ByteArrayInputStream(block), inflater));
    Map<String, String> headers = new TreeMap<>();
    for (int left = plain.readInt(); left > 0; left--) {
      headers.put(text(plain), text(plain));
    }
    return headers;
  }

  private static String text(DataInputStream in) throws IOException {
    return new String(in.readNBytes(in.readInt()), US_ASCII);
  }

  @Test
  void limitsMessageSize() {
    ByteBuffer from = ByteBuffer.allocate(100_000);

    ByteBuffer first = tunnel.message(from);

    assertThat(first.remaining()).isEqualTo(Subprotocol.MAX_MESSAGE);
    assertThat(first.getInt()).isEqualTo(3);
    assertThat(first.getInt()).isEqualTo(first.remaining());
    assertThat(from.remaining() + first.remaining()).isEqualTo(100_000);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3, 7, 8, 9, 1_000})
  void parsesFramesSplitAcrossMessages(int size) throws IOException {
    ByteBuffer all =
        joined(
            frame(SETTINGS, 0, "whatever"),
            frame(3, 0, "one"),
            frame(PING, 0, "\0\0\0\2"),
            frame(3, 0, "two"),
            frame(3, FIN, ""),
            frame(1, FIN, ""));

    while (all.hasRemaining()) {
      ByteBuffer message = all.slice().limit(Math.min(size, all.remaining()));
      all.position(all.position() + message.remaining());
      tunnel.take(message, events);
    }

    assertThat(events.text).hasToString("onetwo");
    assertThat(events.recorded).containsExactly("answer " + frame(PING, 0, "\0\0\0\2"), "end");
  }

  @Test
  void reportsErrorOfUnreachablePort() throws IOException {
    tunnel.take(frame(3, FIN, ""), events);
    assertThat(events.recorded).isEmpty();

    tunnel.take(joined(frame(1, 0, "refused"), frame(1, FIN, "")), events);
    assertThat(events.recorded).containsExactly("failure refused", "end");
  }

  @Test
  void reportsResetOfDataStream() throws IOException {
    tunnel.take(frame(RST_STREAM, 0, "\0\0\0\1\0\0\0\5"), events);
    assertThat(events.recorded).isEmpty();

    tunnel.take(frame(RST_STREAM, 0, "\0\0\0\3\0\0\0\5"), events);
    assertThat(events.recorded).containsExactly("failure the API server has reset the stream");
  }

  @Test
  void refusesInvalidFrame() {
    assertThatThrownBy(() -> tunnel.take(frame(0x4854_5450, 0, ""), events))
        .isInstanceOf(ProtocolViolationException.class)
        .hasMessageContaining("48545450");
  }

  private static ByteBuffer frame(int kind, int flags, String content) {
    return ByteBuffer.allocate(8 + content.length())
        .putInt(kind)
        .putInt(flags << 24 | content.length())
        .put(content.getBytes(US_ASCII))
        .flip();
  }

  private static ByteBuffer joined(ByteBuffer... frames) {
    ByteBuffer all = ByteBuffer.allocate(1_000);
    for (ByteBuffer frame : frames) {
      all.put(frame);
    }
    return all.flip();
  }

  private static final class RecordedEvents implements Subprotocol.Events {
    private final StringBuilder text = new StringBuilder();
    private final List<String> recorded = new ArrayList<>();

    @Override
    public void bytes(ByteBuffer bytes) {
      text.append(US_ASCII.decode(bytes));
    }

    @Override
    public void failure(String reason) {
      recorded.add("failure " + reason);
    }

    @Override
    public void end() {
      recorded.add("end");
    }

    @Override
    public void answer(ByteBuffer message) {
      recorded.add("answer " + message);
    }
  }
}
