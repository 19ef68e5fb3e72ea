package dev.slipway.embedded.internal.network;

import dev.slipway.core.plan.BrokerPlan;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.target.BrokerNetwork;
import java.io.IOException;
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

  /** Returns a value of the setting {@code listeners} with the ports that the broker binds. */
  public String bound(String listeners) {
    return Pattern.compile("(?<=:)\\d+(?=,|$)")
        .matcher(listeners)
        .replaceAll(
            port ->
                boundPorts
                    .getOrDefault(Integer.valueOf(port.group()), Integer.valueOf(port.group()))
                    .toString());
  }

  @Override
  public void close() {
    proxies.values().forEach(BrokerProxy::close);
  }
}
