package dev.slipway.embedded.internal.network;

import dev.slipway.core.plan.BrokerPlan;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.PlannedSetting;
import dev.slipway.core.target.BrokerNetwork;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntSupplier;
import java.util.regex.Pattern;

/**
 * The proxies of all brokers. Each takes the planned ports of its broker's client listeners, and
 * the broker binds others.
 */
public final class ClusterProxies implements AutoCloseable {
  private final Map<Integer, BrokerProxy> proxies = new TreeMap<>();
  private final Map<Integer, Integer> boundPorts = new TreeMap<>();
  private final Map<Integer, Endpoint> ofContainers = new TreeMap<>();
  private final BrokerProxy forContainers = new BrokerProxy("containers");

  /** Starts a proxy for each broker. */
  public void open(ClusterPlan plan, IntSupplier freePorts) throws IOException {
    for (BrokerPlan broker : plan.brokers()) {
      BrokerProxy proxy = new BrokerProxy(broker.name());
      proxies.put(broker.id(), proxy);
      for (ListenerPlan listener : plan.listeners()) {
        if (listener.audience() != ListenerPlan.Audience.BROKERS) {
          int planned = broker.listener(listener.kafkaName()).bind().port();
          int bound = freePorts.getAsInt();
          boundPorts.put(planned, bound);
          proxy.listen(planned, bound);
        }
      }
    }
  }

  /** Returns the proxy of a broker; empty if there are none. */
  public Optional<BrokerNetwork> of(int broker) {
    return Optional.ofNullable(proxies.get(broker));
  }

  /** Describes the fault of a broker's proxy; empty if there is none. */
  public Optional<String> describeFault(int broker) {
    return Optional.ofNullable(proxies.get(broker)).flatMap(proxy -> proxy.fault().describe());
  }

  /** Returns a value of the setting {@code listeners} with the ports that the broker binds. */
  private String bound(String listeners) {
    return Pattern.compile("(?<=:)\\d+(?=,|$)")
        .matcher(listeners)
        .replaceAll(port ->
            boundPorts
                .getOrDefault(Integer.valueOf(port.group()), Integer.valueOf(port.group()))
                .toString());
  }

  /**
   * Chooses a port of each broker for containers, and forwards it from a further address if one is
   * given.
   */
  public void openForContainers(ContainerAccess access, ClusterPlan plan, IntSupplier freePorts)
      throws IOException {
    for (BrokerPlan broker : plan.brokers()) {
      int port = freePorts.getAsInt();
      ofContainers.put(broker.id(), new Endpoint(access.host(), port));
      Optional<InetAddress> address =
          access.address().filter(given -> !given.getHostAddress().equals("127.0.0.1"));
      if (address.isPresent()) {
        forContainers.listen(address.get(), port, port);
      }
    }
  }

  /** Returns the addresses that the brokers advertise to containers. */
  public List<Endpoint> ofContainers() {
    return List.copyOf(ofContainers.values());
  }

  /**
   * Returns the value of a broker's setting, with the ports behind proxies and the listener for
   * containers.
   */
  public String settings(BrokerPlan broker, PlannedSetting setting) {
    Optional<Endpoint> containers = Optional.ofNullable(ofContainers.get(broker.id()));
    String listener = "," + ContainerAccess.LISTENER;
    return switch (setting.key()) {
      case "listeners" ->
          bound(setting.value())
              + containers.map(one -> listener + "://127.0.0.1:" + one.port()).orElse("");
      case "advertised.listeners" ->
          setting.value() + containers.map(one -> listener + "://" + one).orElse("");
      case "listener.security.protocol.map" ->
          setting.value() + containers.map(one -> listener + ":PLAINTEXT").orElse("");
      default -> setting.value();
    };
  }

  @Override
  public void close() {
    proxies.values().forEach(BrokerProxy::close);
    forContainers.close();
  }
}
