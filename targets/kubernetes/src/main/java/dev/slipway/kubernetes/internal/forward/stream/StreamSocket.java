package dev.slipway.kubernetes.internal.forward.stream;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.channels.Channels;

/**
 * A stream in the form of a connected socket, over which the JDK can run TLS. It has only the
 * methods that TLS calls.
 */
@SuppressWarnings("UnsynchronizedOverridesSynchronized")
final class StreamSocket extends Socket {
  private final ByteStream stream;

  StreamSocket(ByteStream stream) {
    this.stream = stream;
  }

  @Override
  public InputStream getInputStream() {
    return Channels.newInputStream(stream);
  }

  @Override
  public OutputStream getOutputStream() {
    return Channels.newOutputStream(stream);
  }

  @Override
  public boolean isConnected() {
    return true;
  }

  @Override
  public InetAddress getInetAddress() {
    return InetAddress.getLoopbackAddress();
  }

  @Override
  public int getPort() {
    return 0;
  }

  @Override
  public int getSoLinger() {
    return -1;
  }

  @Override
  public int getSoTimeout() {
    return 0;
  }

  @Override
  public void shutdownInput() {}

  @Override
  public void shutdownOutput() throws IOException {
    stream.closeOutput();
  }

  @Override
  public void close() throws IOException {
    try (stream) {
      super.close();
    }
  }
}
