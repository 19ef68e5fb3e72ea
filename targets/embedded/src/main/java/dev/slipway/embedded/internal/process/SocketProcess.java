package dev.slipway.embedded.internal.process;

import dev.slipway.core.internal.time.Deadline;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;

/**
 * A process that runs on its own, represented by a connection to it. Its streams are those of the
 * connection, and it counts as ended when the connection ends. {@link #destroy()} closes the
 * connection and does not end the process.
 *
 * <p>The channel never blocks, so an interrupted thread doesn't close it. Once this JVM shuts down,
 * the reader polls: HotSpot delays the exit by 300 ms for a thread in a system call.
 */
final class SocketProcess extends Process {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(2);

  private final SocketChannel channel;
  private final Selector selector;
  private final CountDownLatch ended = new CountDownLatch(1);
  private final ExitHook hook = new ExitHook();
  private volatile boolean isExiting;

  private SocketProcess(SocketChannel channel) throws IOException {
    this.channel = channel;
    this.selector = Selector.open();
    channel.configureBlocking(false).register(selector, SelectionKey.OP_READ);
    try {
      Runtime.getRuntime().addShutdownHook(hook);
    } catch (IllegalStateException exiting) {
      isExiting = true;
    }
  }

  static SocketProcess connect(Path socket) throws IOException {
    SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX);
    try {
      channel.connect(UnixDomainSocketAddress.of(socket));
      return new SocketProcess(channel);
    } catch (IOException e) {
      channel.close();
      throw e;
    }
  }

  private final class ExitHook extends Thread {
    ExitHook() {
      super("slipway-exit-warm-server");
    }

    @Override
    public void run() {
      isExiting = true;
      selector.wakeup();
    }
  }

  @Override
  public InputStream getInputStream() {
    return new InputStream() {
      @Override
      public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
      }

      @Override
      public int read(byte[] target, int offset, int length) throws IOException {
        int read = -1;
        try {
          read = receive(ByteBuffer.wrap(target, offset, length));
          return read;
        } finally {
          if (read < 0) {
            destroy();
          }
        }
      }
    };
  }

  private int receive(ByteBuffer target) throws IOException {
    try {
      int read = channel.read(target);
      while (read == 0 && target.hasRemaining()) {
        if (isExiting) {
          Deadline.delay(POLL_INTERVAL);
        } else {
          selector.select();
          selector.selectedKeys().clear();
        }
        read = channel.read(target);
      }
      return read;
    } catch (ClosedSelectorException destroyed) {
      return -1;
    }
  }

  @Override
  public OutputStream getOutputStream() {
    return new OutputStream() {
      @Override
      public void write(int one) throws IOException {
        write(new byte[] {(byte) one}, 0, 1);
      }

      @Override
      public void write(byte[] bytes, int offset, int length) throws IOException {
        ByteBuffer left = ByteBuffer.wrap(bytes, offset, length);
        synchronized (channel) {
          while (left.hasRemaining()) {
            if (channel.write(left) == 0) {
              Deadline.delay(POLL_INTERVAL);
            }
          }
        }
      }
    };
  }

  @Override
  public InputStream getErrorStream() {
    return InputStream.nullInputStream();
  }

  @Override
  public int waitFor() throws InterruptedException {
    ended.await();
    return 0;
  }

  @Override
  public int exitValue() {
    if (ended.getCount() > 0) {
      throw new IllegalThreadStateException("the connection is open");
    }
    return 0;
  }

  @Override
  public void destroy() {
    try (selector;
        channel) {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IOException | IllegalStateException exiting) {
      // The system closes the channel when this JVM ends.
    }
    ended.countDown();
  }
}
