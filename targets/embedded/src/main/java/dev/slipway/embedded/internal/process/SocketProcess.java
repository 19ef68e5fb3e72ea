package dev.slipway.embedded.internal.process;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.concurrent.CountDownLatch;

/**
 * A process that another JVM has launched, represented by a connection to it. Its streams are those
 * of the connection, and it counts as ended when the connection ends. {@link #destroy()} closes the
 * connection and does not end the process.
 *
 * <p>The streams of {@link java.nio.channels.Channels} can't be used, since they block writing
 * while another thread reads (JDK-4774871).
 */
final class SocketProcess extends Process {
  private final SocketChannel channel;
  private final CountDownLatch ended = new CountDownLatch(1);

  SocketProcess(SocketChannel channel) {
    this.channel = channel;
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
          read = channel.read(ByteBuffer.wrap(target, offset, length));
          return read;
        } finally {
          if (read < 0) {
            ended.countDown();
          }
        }
      }
    };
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
        // An interrupted thread that writes to a channel closes it, which would end the connection
        // to the cluster.
        boolean interrupted = Thread.interrupted();
        try {
          while (left.hasRemaining()) {
            channel.write(left);
          }
        } finally {
          if (interrupted) {
            Thread.currentThread().interrupt();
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
    try {
      channel.close();
    } catch (IOException e) {
      // The system closes the channel when this JVM ends.
    }
    ended.countDown();
  }
}
