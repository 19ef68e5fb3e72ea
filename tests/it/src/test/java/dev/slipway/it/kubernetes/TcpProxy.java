package dev.slipway.it.kubernetes;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

/** Forwards an address of this computer to a pod until it is closed. */
final class TcpProxy implements AutoCloseable {
  private final ServerSocket server;

  private TcpProxy(ServerSocket server) {
    this.server = server;
  }

  /** Listens at a port and forwards connections to the same port of the pod. */
  static TcpProxy start(String address, int port, String pod) throws IOException {
    ServerSocket server = new ServerSocket(port, 50, InetAddress.getByName(address));
    begin(() -> {
      while (true) {
        Socket client = server.accept();
        Socket broker = new Socket(pod, port);
        begin(() -> client.getInputStream().transferTo(broker.getOutputStream()));
        begin(() -> broker.getInputStream().transferTo(client.getOutputStream()));
      }
    });
    return new TcpProxy(server);
  }

  boolean isOpen() {
    return !server.isClosed();
  }

  private interface Work {
    void run() throws IOException;
  }

  private static void begin(Work work) {
    Thread thread =
        new Thread(
            () -> {
              try {
                work.run();
              } catch (IOException closed) {
                return;
              }
            },
            "tcp-proxy");
    thread.setDaemon(true);
    thread.start();
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
