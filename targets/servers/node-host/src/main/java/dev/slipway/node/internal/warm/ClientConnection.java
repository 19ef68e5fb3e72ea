package dev.slipway.node.internal.warm;

import dev.slipway.node.internal.line.EventWriter;
import dev.slipway.node.internal.line.Line;
import dev.slipway.node.internal.line.Request;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;

/** A JVM that is connected by the socket. It counts as ended when the connection ends. */
final class ClientConnection {
  private final SocketChannel channel;
  private final Session session;
  private final EventWriter events;

  ClientConnection(SocketChannel channel, Session session) {
    this.channel = channel;
    this.session = session;
    this.events = EventWriter.to(new Written(channel));
  }

  void listen() {
    try (channel;
        BufferedReader lines =
            new BufferedReader(
                new InputStreamReader(
                    Channels.newInputStream(new Read(channel)), StandardCharsets.UTF_8))) {
      events.sendHello();
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        session.accept(new Request(Line.fields(line), events));
      }
    } catch (IOException | RuntimeException gone) {
      // A broken connection and an invalid request are handled in the same way as the end of the
      // connection.
    } finally {
      session.end();
    }
  }

  /**
   * A view of the channel that is not a {@code SelectableChannel}. The streams of selectable
   * channels block writing while another thread reads (JDK-4774871).
   */
  private record Read(SocketChannel channel) implements ReadableByteChannel {
    @Override
    public int read(ByteBuffer target) throws IOException {
      return channel.read(target);
    }

    @Override
    public boolean isOpen() {
      return channel.isOpen();
    }

    @Override
    public void close() throws IOException {
      channel.close();
    }
  }

  private static final class Written extends OutputStream {
    private final SocketChannel channel;

    Written(SocketChannel channel) {
      this.channel = channel;
    }

    @Override
    public void write(int one) throws IOException {
      write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      ByteBuffer buffer = ByteBuffer.wrap(bytes, offset, length);
      while (buffer.hasRemaining()) {
        channel.write(buffer);
      }
    }
  }
}
