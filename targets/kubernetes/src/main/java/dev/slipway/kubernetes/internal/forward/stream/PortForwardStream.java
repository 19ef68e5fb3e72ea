package dev.slipway.kubernetes.internal.forward.stream;

import io.fabric8.kubernetes.client.http.WebSocket;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** A stream over one WebSocket of the API server's port forwarding. */
final class PortForwardStream implements ByteStream, WebSocket.Listener, Subprotocol.Events {
  static final int NORMAL = 1000;

  /** The number of unread bytes at which the API server has to wait for the reader. */
  private static final int MAX_UNREAD_BYTES = 1 << 18;

  /** The number of unsent bytes at which the writer has to wait. */
  private static final int MAX_UNSENT_BYTES = 1 << 18;

  private final String name;
  private final Subprotocol subprotocol;
  private final ForwardingErrors errors;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private final Queue<ByteBuffer> unread = new ArrayDeque<>();
  private int unreadBytes;
  private boolean requestOwed;
  private @Nullable WebSocket socket;
  private @Nullable IOException failure;
  private boolean responded;
  private boolean ended;
  private boolean closed;

  PortForwardStream(String pod, int port, Subprotocol subprotocol, ForwardingErrors errors) {
    this.name = name(pod, port);
    this.subprotocol = subprotocol;
    this.errors = errors;
  }

  static String name(String pod, int port) {
    return "port-forward to port " + port + " of pod " + pod;
  }

  void attach(WebSocket webSocket) {
    subprotocol.opening().forEach(webSocket::send);
    lock.lock();
    try {
      socket = webSocket;
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void onMessage(WebSocket webSocket, String text) {
    onMessage(webSocket, ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)));
  }

  @Override
  public void onMessage(WebSocket webSocket, ByteBuffer bytes) {
    boolean more;
    lock.lock();
    try {
      subprotocol.take(bytes, this);
      more = unreadBytes < MAX_UNREAD_BYTES;
      requestOwed = !more;
    } catch (ProtocolViolationException e) {
      end(new IOException(name + ": " + e.getMessage(), e));
      more = true;
    } finally {
      lock.unlock();
    }
    if (more) {
      webSocket.request();
    }
  }

  @Override
  public void bytes(ByteBuffer bytes) {
    if (!responded) {
      responded = true;
      errors.remove(name);
    }
    if (!closed) {
      unread.add(bytes);
      unreadBytes += bytes.remaining();
      changed.signalAll();
    }
  }

  @Override
  public void failure(String reason) {
    end(new IOException(name + ": " + reason.strip()));
  }

  @Override
  public void end() {
    end(null);
  }

  @Override
  public void answer(ByteBuffer message) {
    if (socket != null) {
      socket.send(message);
    }
  }

  @Override
  public void onClose(WebSocket webSocket, int code, @Nullable String reason) {
    lock.lock();
    try {
      end(
          code == NORMAL
              ? null
              : new IOException(name + ": the WebSocket was closed with " + code + " " + reason));
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void onError(WebSocket webSocket, Throwable error) {
    lock.lock();
    try {
      end(new IOException(name + ": " + error, error));
    } finally {
      lock.unlock();
    }
  }

  /** Marks the end of the input. Bytes that were received before can still be read. */
  private void end(@Nullable IOException why) {
    if (!ended) {
      ended = true;
      failure = why;
      if (why != null && !responded && !closed) {
        errors.add(name, why);
      }
      changed.signalAll();
    }
  }

  @Override
  public int read(ByteBuffer into) throws IOException {
    int read = 0;
    WebSocket owed = null;
    lock.lock();
    try {
      awaitBytes();
      requireOpen();
      ByteBuffer next = unread.peek();
      if (next == null) {
        if (failure != null) {
          throw new IOException(failure.getMessage(), failure);
        }
        return -1;
      }
      while (next != null && into.hasRemaining()) {
        int count = Math.min(next.remaining(), into.remaining());
        into.put(into.position(), next, next.position(), count);
        into.position(into.position() + count);
        next.position(next.position() + count);
        read += count;
        if (!next.hasRemaining()) {
          unread.remove();
          next = unread.peek();
        }
      }
      unreadBytes -= read;
      if (requestOwed && unreadBytes < MAX_UNREAD_BYTES / 2) {
        requestOwed = false;
        owed = socket;
      }
    } finally {
      lock.unlock();
    }
    if (owed != null) {
      owed.request();
    }
    return read;
  }

  @Override
  public int write(ByteBuffer from) throws IOException {
    int before = from.remaining();
    WebSocket to = awaitUnsentBelow(MAX_UNSENT_BYTES);
    ByteBuffer message = subprotocol.message(from);
    // The JDK's client has no queue: it refuses a message until the one before has been sent.
    if (!to.send(message.duplicate()) && !awaitUnsentBelow(1).send(message)) {
      throw new IOException(name + ": the connection accepts no more data");
    }
    return before - from.remaining();
  }

  private WebSocket awaitUnsentBelow(int bytes) throws IOException {
    lock.lock();
    try {
      while (true) {
        requireOpen();
        if (ended) {
          throw new IOException(name + ": the connection has ended", failure);
        }
        WebSocket to = socket;
        if (to == null) {
          throw new IOException(name + ": the connection is not open");
        }
        if (to.queueSize() < bytes) {
          return to;
        }
        // The WebSocket sends no signal when its queue gets shorter, so this checks it repeatedly.
        // The end of the stream does send one.
        changed.await(1, TimeUnit.MILLISECONDS);
      }
    } catch (InterruptedException e) {
      throw restoreInterrupt(e);
    } finally {
      lock.unlock();
    }
  }

  private void awaitBytes() throws IOException {
    try {
      while (unread.isEmpty() && !ended && !closed) {
        changed.await();
      }
    } catch (InterruptedException e) {
      throw restoreInterrupt(e);
    }
  }

  private IOException restoreInterrupt(InterruptedException e) {
    Thread.currentThread().interrupt();
    return new IOException(name + ": interrupted", e);
  }

  private void requireOpen() throws IOException {
    if (closed) {
      throw new IOException(name + ": the stream is closed");
    }
  }

  @Override
  public boolean closeOutput() {
    return false;
  }

  @Override
  public boolean isOpen() {
    lock.lock();
    try {
      return !closed && !ended;
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void close() {
    WebSocket closing;
    boolean owed;
    lock.lock();
    try {
      if (closed) {
        return;
      }
      closed = true;
      closing = socket;
      owed = requestOwed;
      unread.clear();
      unreadBytes = 0;
      changed.signalAll();
    } finally {
      lock.unlock();
    }
    if (closing != null) {
      closing.sendClose(NORMAL, "");
      if (owed) {
        closing.request(); // bytes in transit arrive before the response to the close
      }
    }
  }

  @Override
  public String toString() {
    return name;
  }
}
