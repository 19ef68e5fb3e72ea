package dev.slipway.kubernetes.internal.forward;

import dev.slipway.kubernetes.internal.forward.stream.ByteStream;
import java.io.IOException;

/** Forwards bytes without changing them. */
final class TcpProxy implements ProxyProtocol {
  private volatile long answered;

  @Override
  public void forwardRequests(ByteStream from, ByteStream to) throws IOException {
    BufferedSource in = new BufferedSource(from, to);
    while (in.hasMore()) {
      in.passAll();
    }
  }

  @Override
  @SuppressWarnings("NonAtomicVolatileUpdate") // one thread writes
  public void forwardResponses(ByteStream from, ByteStream to) throws IOException {
    BufferedSource in = new BufferedSource(from, to);
    while (in.hasMore()) {
      answered += in.passAll();
    }
  }

  @Override
  public boolean halfCloses() {
    return true;
  }

  @Override
  public long progress() {
    return answered;
  }
}
