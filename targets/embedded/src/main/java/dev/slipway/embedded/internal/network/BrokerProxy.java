package dev.slipway.embedded.internal.network;

import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.target.BrokerNetwork;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The proxy in front of the client listeners of one broker. It copies bytes, so it works with TLS
 * too.
 */
public final class BrokerProxy implements BrokerNetwork, AutoCloseable {
  private final String broker;
  private final List<ServerSocket> listeners = new CopyOnWriteArrayList<>();
  private final Set<ProxyConnection> connections = ConcurrentHashMap.newKeySet();
  private volatile NetworkFault fault = NetworkFault.NONE;

  public BrokerProxy(String broker) {
    this.broker = broker;
  }

  /**
   * Listens at the port that the broker advertises, and connects clients to the one that it binds.
   */
  public void listen(int advertised, int bound) throws IOException {
    listen(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), advertised, bound);
  }

  /** Forwards a port of any address of this machine to a port of the loopback address. */
  void listen(InetAddress address, int advertised, int bound) throws IOException {
    InetAddress loopback = InetAddress.getByAddress(new byte[] {127, 0, 0, 1});
    ServerSocket listener = new ServerSocket();
    listeners.add(listener);
    listener.setReuseAddress(true);
    listener.bind(new InetSocketAddress(address, advertised));
    ProxyConnection.start(broker, () -> accept(listener, new InetSocketAddress(loopback, bound)));
  }

  private void accept(ServerSocket listener, InetSocketAddress address) {
    while (!listener.isClosed()) {
      try {
        ProxyConnection connection =
            new ProxyConnection(listener.accept(), () -> fault, connections::remove);
        connections.add(connection);
        if (fault.cuts() || listener.isClosed()) {
          connection.close();
        } else {
          connection.open(broker, address);
        }
      } catch (IOException closed) {
        return;
      }
    }
  }

  private synchronized void set(NetworkFault next) {
    fault = next;
    for (ProxyConnection connection : connections) {
      if (next.cuts() || (!next.drops() && connection.hasDropped())) {
        connection.close();
      }
    }
  }

  @Override
  public void cut() {
    set(new NetworkFault(true, false, Duration.ZERO));
  }

  @Override
  public void delay(Duration time) {
    set(new NetworkFault(false, false, Deadline.requirePositive("delay", time)));
  }

  @Override
  public void dropResponses() {
    set(new NetworkFault(false, true, Duration.ZERO));
  }

  @Override
  public void restore() {
    set(NetworkFault.NONE);
  }

  @Override
  public boolean hasFault() {
    return !fault.equals(NetworkFault.NONE);
  }

  NetworkFault fault() {
    return fault;
  }

  @Override
  public void close() {
    listeners.forEach(ProxyConnection::closeQuietly);
    connections.forEach(ProxyConnection::close);
  }
}
