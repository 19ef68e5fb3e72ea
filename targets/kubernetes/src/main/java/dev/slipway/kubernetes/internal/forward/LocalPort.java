package dev.slipway.kubernetes.internal.forward;

import dev.slipway.core.internal.log.Loggers;
import dev.slipway.core.internal.thread.DaemonThreads;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.kubernetes.internal.forward.stream.ByteStream;
import dev.slipway.kubernetes.internal.forward.stream.Dialer;
import dev.slipway.kubernetes.internal.forward.stream.SocketStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** A port of the loopback interface that forwards every connection to one target. */
final class LocalPort implements AutoCloseable {
  private static final Logger LOG = Loggers.of(LocalPort.class);

  private static final int MAX_CONNECTIONS = 1_000;
  private static final Duration PAUSE = Duration.ofMillis(100);
  private static final Duration END = Duration.ofSeconds(5);

  private final String name;
  private final PodPort target;
  private final Dialer dialer;
  private final ServerSocketChannel serverSocket;
  private final Endpoint endpoint;
  private final Set<ForwardedConnection> connections = ConcurrentHashMap.newKeySet();
  private final CountDownLatch closed = new CountDownLatch(1);
  private volatile boolean reachable = true;
  private volatile @Nullable Thread accepting;

  private LocalPort(
      String name, PodPort target, Dialer dialer, ServerSocketChannel serverSocket, int port) {
    this.name = name;
    this.target = target;
    this.dialer = dialer;
    this.serverSocket = serverSocket;
    this.endpoint = new Endpoint("127.0.0.1", port);
  }

  /**
   * Binds a port. Connections are accepted after {@link #start}.
   *
   * @param name the prefix of the thread names
   * @param port the port; 0 for any free one
   */
  static LocalPort bind(String name, int port, PodPort target, Dialer dialer) throws IOException {
    ServerSocketChannel serverSocket = ServerSocketChannel.open();
    try {
      serverSocket.bind(
          new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), port), 128);
      int bound = ((InetSocketAddress) serverSocket.getLocalAddress()).getPort();
      return new LocalPort(name, target, dialer, serverSocket, bound);
    } catch (IOException | RuntimeException e) {
      ForwardedConnection.closeQuietly(serverSocket);
      throw e;
    }
  }

  /**
   * Starts to accept connections, including those that have been waiting since the port was bound.
   */
  void start(Supplier<ProxyProtocol> relays) {
    Thread thread = DaemonThreads.create(name + "-accept", () -> accept(relays));
    thread.start();
    accepting = thread;
  }

  Endpoint endpoint() {
    return endpoint;
  }

  private void accept(Supplier<ProxyProtocol> relays) {
    long number = 0;
    while (closed.getCount() > 0) {
      try {
        admit(serverSocket.accept(), relays.get(), ++number);
      } catch (IOException e) {
        if (!serverSocket.isOpen()) {
          return;
        }
        LOG.warn("{}: the forwarded port can't accept a connection: {}", name, e.toString());
        if (pause()) {
          return;
        }
      }
    }
  }

  /**
   * Waits before the next attempt, for example until file descriptors are available again.
   *
   * @return true if the port was closed or the thread interrupted
   */
  private boolean pause() {
    try {
      return closed.await(PAUSE.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      return true;
    }
  }

  private void admit(SocketChannel client, ProxyProtocol relay, long number) throws IOException {
    connections.removeIf(ForwardedConnection::hasEnded);
    if (connections.size() >= MAX_CONNECTIONS) {
      LOG.warn(
          "{}: the forwarded port refused a connection, because the maximum of {} are open."
              + " Close unused clients",
          name,
          MAX_CONNECTIONS);
      ForwardedConnection.closeQuietly(client);
      return;
    }
    ForwardedConnection connection =
        new ForwardedConnection(name + "-" + number, SocketStream.over(client), relay, this::dial);
    connections.add(connection);
    connection.start();
    if (closed.getCount() == 0) {
      connection.close();
    }
  }

  private ByteStream dial() throws IOException {
    try {
      ByteStream stream = dialer.open(target.node(), target.port());
      reachable = true;
      return stream;
    } catch (IOException e) {
      // Clients retry repeatedly, so only the first failure is logged.
      if (reachable && closed.getCount() > 0) {
        LOG.info(
            "{}: port forwarding can't reach port {} of pod {}: {}",
            name,
            target.port(),
            target.node(),
            e.toString());
      }
      reachable = false;
      throw e;
    }
  }

  /** Closes the port and all connections, and waits until their threads have ended. */
  @Override
  public void close() {
    closed.countDown();
    ForwardedConnection.closeQuietly(serverSocket);
    connections.forEach(ForwardedConnection::close);
    try {
      Thread thread = accepting;
      if (thread != null) {
        thread.join(END.toMillis());
      }
      for (ForwardedConnection connection : Set.copyOf(connections)) {
        connection.awaitEnd(END);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
