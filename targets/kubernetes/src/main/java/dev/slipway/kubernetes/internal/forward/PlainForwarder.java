package dev.slipway.kubernetes.internal.forward;

import dev.slipway.core.plan.Endpoint;
import dev.slipway.kubernetes.internal.forward.stream.Dialer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.util.List;
import java.util.TreeSet;

/**
 * Forwards one port of a node to a port of the loopback interface, without changing any bytes. An
 * example is the client port of a ZooKeeper server.
 */
public final class PlainForwarder implements AutoCloseable {
  private final LocalPort localPort;

  private PlainForwarder(LocalPort localPort) {
    this.localPort = localPort;
  }

  /**
   * Opens a free local port and accepts connections.
   *
   * @param target the pod and port to which connections are forwarded
   * @param dialer opens the streams to the pod; it is not closed
   * @throws UncheckedIOException if there is no free port
   */
  public static PlainForwarder open(PodPort target, Dialer dialer) {
    return open(target, 0, dialer);
  }

  /**
   * Opens a local port and accepts connections.
   *
   * @param target the pod and port to which connections are forwarded
   * @param port the local port; 0 for any free one
   * @param dialer opens the streams to the pod; it is not closed
   * @throws PortsInUseException if the port is in use
   * @throws UncheckedIOException if there is no free port
   */
  public static PlainForwarder open(PodPort target, int port, Dialer dialer) {
    try {
      LocalPort localPort =
          LocalPort.bind(
              "slipway-forward-%s-%d".formatted(target.node(), target.port()),
              port,
              target,
              dialer);
      localPort.start(TcpProxy::new);
      return new PlainForwarder(localPort);
    } catch (IOException e) {
      if (port != 0 && e instanceof BindException) {
        throw new PortsInUseException(new TreeSet<>(List.of(port)));
      }
      throw new UncheckedIOException(
          "No local port can be opened to forward port "
              + target.port()
              + " of pod "
              + target.node(),
          e);
    }
  }

  /** Returns the address of the local port. */
  public Endpoint endpoint() {
    return localPort.endpoint();
  }

  /** Closes the port, all connections and their threads. A second call has no effect. */
  @Override
  public void close() {
    localPort.close();
  }
}
