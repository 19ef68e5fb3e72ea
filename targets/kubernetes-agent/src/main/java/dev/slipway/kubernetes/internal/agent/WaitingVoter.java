package dev.slipway.kubernetes.internal.agent;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * Responds with one byte at the controller's port while a combined node waits. After an outage of
 * all nodes, no controller runs yet. The other nodes then learn from this port that their own
 * network works.
 */
final class WaitingVoter implements AutoCloseable {

  private static final int REQUEST_MILLIS = 500;

  private final OptionalInt port;
  private @Nullable ServerSocket socket;
  private @Nullable Thread acceptor;

  /** Creates the listener, which does nothing for a broker without a controller's port. */
  WaitingVoter(OptionalInt port) {
    this.port = port;
  }

  /** Opens the port, unless it is open. */
  void open() {
    if (port.isEmpty() || socket != null) {
      return;
    }
    try {
      ServerSocket listener = new ServerSocket(port.getAsInt());
      socket = listener;
      Thread thread = new Thread(() -> accept(listener), "slipway-waiting-voter");
      thread.setDaemon(true);
      thread.start();
      acceptor = thread;
    } catch (IOException e) {
      System.out.println("WARN The port " + port.getAsInt() + " can't be opened: " + e);
    }
  }

  private static void accept(ServerSocket listener) {
    while (!listener.isClosed()) {
      try (Socket connection = listener.accept()) {
        // A connection that is closed with unread bytes is reset, and may lose the response.
        connection.setSoTimeout(REQUEST_MILLIS);
        if (connection.getInputStream().read(new byte[8_192]) > 0) {
          connection.getOutputStream().write(0);
        }
      } catch (IOException closed) {
        // The wait has ended, or one connection has failed.
      }
    }
  }

  /** Returns when Kafka can open the port. It stays in use until the waiting thread has woken. */
  @Override
  public void close() throws IOException {
    if (socket != null && acceptor != null) {
      socket.close();
      try {
        acceptor.join();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
