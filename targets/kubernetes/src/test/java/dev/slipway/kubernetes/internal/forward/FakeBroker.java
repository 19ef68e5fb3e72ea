package dev.slipway.kubernetes.internal.forward;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** A server at a local port that handles each connection as the test specifies. */
final class FakeBroker implements AutoCloseable {
  private final ServerSocket server;
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
  private final Thread accepting;

  private FakeBroker(ServerSocket server, ConnectionHandler handler) {
    this.server = server;
    this.accepting = new Thread(() -> accept(handler), "fake-broker");
    accepting.setDaemon(true);
    accepting.start();
  }

  static FakeBroker start(ConnectionHandler handler) throws IOException {
    return new FakeBroker(new ServerSocket(0, 50, InetAddress.getLoopbackAddress()), handler);
  }

  PodPort target() {
    return new PodPort("fake", server.getLocalPort());
  }

  private void accept(ConnectionHandler handler) {
    while (!server.isClosed()) {
      try {
        Socket socket = server.accept();
        sockets.add(socket);
        new Thread(() -> serve(socket, handler), "fake-broker-connection").start();
      } catch (IOException e) {
        return;
      }
    }
  }

  private static void serve(Socket socket, ConnectionHandler handler) {
    try (socket;
        DataInputStream in = new DataInputStream(socket.getInputStream());
        DataOutputStream out = new DataOutputStream(socket.getOutputStream())) {
      handler.handle(in, out);
    } catch (IOException e) {
      // The client has closed the connection.
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
    for (Socket socket : sockets) {
      socket.close();
    }
  }

  /** Handles a connection to the broker. */
  @FunctionalInterface
  interface ConnectionHandler {
    void handle(DataInputStream in, DataOutputStream out) throws IOException;
  }
}
