package dev.slipway.core.plan;

import dev.slipway.core.internal.text.PrintableText;
import java.util.List;

/**
 * The plan of one broker.
 *
 * @param id the {@code broker.id}; by default, 0 for the first broker
 * @param name the name of the pod or folder
 * @param listeners the addresses of its listeners, in the order of {@link ClusterPlan#listeners()}
 * @param logDir the data folder
 * @param config the {@code server.properties}; a draft as long as a part of it isn't known
 */
public record BrokerPlan(
    int id, String name, List<ListenerEndpoints> listeners, String logDir, NodeConfig config)
    implements NodePlan {
  /** Copies the collection. */
  public BrokerPlan {
    listeners = List.copyOf(listeners);
  }

  @Override
  public String host() {
    return listeners.get(0).inCluster().host();
  }

  @Override
  public String folder() {
    return logDir;
  }

  /**
   * Returns the addresses of one listener.
   *
   * @param kafkaName the name of the listener in Kafka's settings
   * @throws IllegalArgumentException if there is no listener with that name
   */
  public ListenerEndpoints listener(String kafkaName) {
    return listeners.stream()
        .filter(endpoints -> endpoints.listener().equals(kafkaName))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "listener: "
                    + PrintableText.of(kafkaName)
                    + " (expected: one of "
                    + listeners.stream().map(ListenerEndpoints::listener).toList()
                    + ")"));
  }
}
