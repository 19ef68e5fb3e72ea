package dev.slipway.kubernetes.internal.forward;

import dev.slipway.core.internal.log.Loggers;
import dev.slipway.core.internal.security.Credentials;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.ListenerSecurity;
import dev.slipway.core.probe.Access;
import dev.slipway.kubernetes.internal.forward.stream.Dialer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Forwards one listener of all brokers to ports of the loopback interface. Clients that connect to
 * one of these ports receive only such ports as broker addresses, whatever the brokers advertise.
 * So they never need to resolve or reach an advertised address.
 *
 * <p>The brokers offer only the protocol versions that can be forwarded, and no share groups.
 * Brokers may stop and come back. Connections of their clients are closed in the meantime, as with
 * a direct connection.
 *
 * <p>Each connection uses two threads and one stream.
 */
public final class BrokerForwarder implements AutoCloseable {
  private static final Logger LOG = Loggers.of(BrokerForwarder.class);

  private final Access.Door door;
  private final Dialer dialer;
  private final ResponseRewriter answers;

  /** The local ports by broker id. */
  private final Map<Integer, LocalPort> localPorts;

  private @Nullable IntFunction<PodPort> later;
  private boolean closed;
  private volatile UnaryOperator<ProxyProtocol> encryption = UnaryOperator.identity();

  private BrokerForwarder(
      String listener,
      ListenerSecurity security,
      Map<Integer, LocalPort> localPorts,
      Dialer dialer) {
    this.door =
        new Access.Door(
            listener, security, localPorts.values().stream().map(LocalPort::endpoint).toList());
    this.dialer = dialer;
    this.answers = new ResponseRewriter(new ForwardedAddresses(listener, this::find));
    this.localPorts = new TreeMap<>(localPorts);
  }

  /**
   * Opens a free local port for each broker and accepts connections.
   *
   * @param listener the listener's name in Kafka
   * @param security the security protocol of the listener, which local clients have to use too
   * @param brokers the pod and port of each broker, by id
   * @param dialer opens the streams to the pods; it is not closed
   * @throws UncheckedIOException if there is no free port
   */
  public static BrokerForwarder open(
      String listener, ListenerSecurity security, Map<Integer, PodPort> brokers, Dialer dialer) {
    return open(listener, security, brokers, Map.of(), dialer);
  }

  /**
   * Opens a local port for each broker and accepts connections.
   *
   * @param listener the listener's name in Kafka
   * @param security the security protocol of the listener, which local clients have to use too
   * @param brokers the pod and port of each broker, by id
   * @param ports the local ports by broker id; other brokers get a free one
   * @param dialer opens the streams to the pods; it is not closed
   * @throws PortsInUseException if some of the ports are in use; then none is opened
   * @throws UncheckedIOException if there is no free port
   */
  public static BrokerForwarder open(
      String listener,
      ListenerSecurity security,
      Map<Integer, PodPort> brokers,
      Map<Integer, Integer> ports,
      Dialer dialer) {
    Map<Integer, LocalPort> localPorts = new TreeMap<>();
    SortedSet<Integer> taken = new TreeSet<>();
    for (Map.Entry<Integer, PodPort> broker : new TreeMap<>(brokers).entrySet()) {
      int port = ports.getOrDefault(broker.getKey(), 0);
      try {
        localPorts.put(
            broker.getKey(),
            LocalPort.bind(threads(listener, broker.getValue()), port, broker.getValue(), dialer));
      } catch (IOException e) {
        if (port == 0 || !(e instanceof BindException)) {
          localPorts.values().forEach(LocalPort::close);
          throw new UncheckedIOException(
              "No local port can be opened to forward listener " + listener, e);
        }
        taken.add(port);
      }
    }
    if (!taken.isEmpty()) {
      localPorts.values().forEach(LocalPort::close);
      throw new PortsInUseException(taken);
    }
    BrokerForwarder forwarder = new BrokerForwarder(listener, security, localPorts, dialer);
    localPorts.values().forEach(forwarder::start);
    return forwarder;
  }

  private static String threads(String listener, PodPort broker) {
    return "slipway-forward-%s-%s".formatted(listener, broker.node());
  }

  private void start(LocalPort localPort) {
    localPort.start(() -> encryption.apply(new KafkaProxy(answers)));
  }

  /**
   * Enables forwarding of a listener with TLS.
   *
   * @param usesTls checks for each connection whether the listener uses TLS at the moment
   * @param credentials reads the current credentials of a user
   */
  public BrokerForwarder withTls(
      BooleanSupplier usesTls, Function<String, Credentials> credentials) {
    encryption = proxy -> usesTls.getAsBoolean() ? new TlsProxy(proxy, credentials) : proxy;
    return this;
  }

  /**
   * Enables forwarding to brokers that are added to the cluster later.
   *
   * @param port returns the pod and port of a broker, by its id
   */
  public synchronized BrokerForwarder withAddedBrokers(IntFunction<PodPort> port) {
    later = port;
    return this;
  }

  /** Returns the local port of a broker for a response to a client, and opens it if necessary. */
  private synchronized Optional<Endpoint> find(int broker) {
    LocalPort localPort = localPorts.get(broker);
    // Kafka uses negative ids if there is no broker.
    if (localPort == null && later != null && broker >= 0 && !closed) {
      try {
        localPort =
            LocalPort.bind(
                threads(door.listener(), later.apply(broker)), 0, later.apply(broker), dialer);
        localPorts.put(broker, localPort);
        start(localPort);
      } catch (IOException e) {
        LOG.warn(
            "Listener {}: no local port can be opened for pod {}, so local clients can't reach that broker",
            door.listener(),
            later.apply(broker).node(),
            e);
      }
    }
    return Optional.ofNullable(localPort).map(LocalPort::endpoint);
  }

  /** Returns the local ports of these brokers, and opens those of added ones. */
  public List<Endpoint> endpoints(List<Integer> brokers) {
    return brokers.stream().flatMap(broker -> find(broker).stream()).toList();
  }

  /** Returns the listener with the local ports of the initial brokers. */
  public Access.Door door() {
    return door;
  }

  /**
   * Returns the local port of a broker.
   *
   * @throws IllegalArgumentException if there is no broker with that id
   */
  public synchronized Endpoint endpoint(int broker) {
    LocalPort localPort = localPorts.get(broker);
    if (localPort == null) {
      throw new IllegalArgumentException(
          "broker: " + broker + " (expected: one of " + localPorts.keySet() + ")");
    }
    return localPort.endpoint();
  }

  /** Closes the ports, all connections and their threads. A second call has no effect. */
  @Override
  public void close() {
    List<LocalPort> open;
    synchronized (this) {
      closed = true;
      open = List.copyOf(localPorts.values());
    }
    open.forEach(LocalPort::close);
  }
}
