package dev.slipway.bitnami;

import dev.slipway.core.model.LayoutSpec;
import dev.slipway.core.plan.Endpoint;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The listeners in the settings of a chart.
 *
 * @param ports the port of each listener, by its name in Kafka
 * @param protocols the security protocol of each listener
 * @param client the name of the listener for clients inside the Kubernetes cluster
 * @param internal the name of the listener between brokers
 */
record ChartListeners(
    Map<String, Integer> ports, Map<String, String> protocols, String client, String internal) {
  static final String CONTROLLER = "CONTROLLER";

  private static final String CLIENT = "CLIENT";
  private static final String INTERNAL = "INTERNAL";
  private static final String SASL = "SASL_PLAINTEXT";

  static ChartListeners of(ChartNodes nodes) {
    Map<String, Integer> ports = new LinkedHashMap<>();
    addresses(nodes.setting("listeners"))
        .forEach((name, address) -> ports.put(name, address.port()));
    Map<String, String> protocols = entries(nodes.setting("listener.security.protocol.map"), ":");
    // By default, a listener with the name of a protocol has that protocol.
    Stream.of("SSL", "SASL_SSL", SASL).forEach(name -> protocols.putIfAbsent(name, name));
    String internal = nodes.setting("inter.broker.listener.name").toUpperCase(Locale.ROOT);
    return new ChartListeners(ports, protocols, client(nodes, ports), internal);
  }

  /** Finds the listener for clients by its port, whose name is the same in every release. */
  private static String client(ChartNodes nodes, Map<String, Integer> ports) {

    for (Map.Entry<String, Integer> listener : ports.entrySet()) {
      if (nodes.portName(listener.getValue()).orElse("").matches("(kafka-)?client")) {
        return listener.getKey();
      }
    }
    return CLIENT;
  }

  /** Parses a setting such as {@code advertised.listeners}. Entries without a port are left out. */
  static Map<String, Endpoint> addresses(String setting) {
    Map<String, Endpoint> addresses = new LinkedHashMap<>();
    entries(setting, "://")
        .forEach((name, address) -> {
          if (address.matches(".*:\\d{1,5}")) {
            addresses.put(name, Endpoint.parse(address));
          }
        });
    return addresses;
  }

  private static Map<String, String> entries(String setting, String separator) {
    Map<String, String> entries = new LinkedHashMap<>();
    Stream.of(setting.split(",", -1))
        .map(entry -> entry.strip().split(separator, 2))
        .filter(parts -> parts.length == 2)
        .forEach(parts -> entries.put(parts[0].toUpperCase(Locale.ROOT), parts[1]));
    return entries;
  }

  /** Returns the name of a listener in a specification. */
  static String name(String kafkaName) {
    return kafkaName.toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns the listeners for clients outside the Kubernetes cluster. */
  List<String> external() {
    return ports.keySet().stream()
        .filter(name -> !List.of(client, internal, CONTROLLER).contains(name))
        .toList();
  }

  /** Returns the listeners at which clients authenticate. */
  List<String> ofClientsWithSasl() {
    return Stream.concat(Stream.of(client), external().stream()).filter(this::hasSasl).toList();
  }

  /**
   * Sets the names that aren't the defaults. New brokers must keep them, since a Metadata response
   * has only the brokers with a listener of the same name.
   */
  void addTo(LayoutSpec.Builder layout) {
    if (!client.equals(CLIENT)) {
      layout.clientListener(client);
    }
    if (!internal.equals(INTERNAL)) {
      layout.internalListener(internal);
    }
  }

  int port(String name) {
    return Objects.requireNonNull(ports.get(name), name);
  }

  boolean hasSasl(String name) {
    return SASL.equals(protocols.get(name));
  }

  /** Reports what keeps Slipway from connecting to brokers, or from describing them. */
  void check(ChartNodes brokers, ReleaseFindings findings) {
    boolean usesKraft = brokers.hasRole("broker");
    if (!ports.containsKey(client) || !ports.containsKey(internal) || client.equals(internal)) {
      findings.refuse(
          brokers.place() + ", listeners",
          ports.keySet() + " with '" + internal + "' between brokers",
          "A takeover needs a listener at the chart's client port, and a separate inter-broker listener. The release has {value}.",
          "upgrade the release with both listeners; in a second upgrade, set inter.broker.listener.name to the separate listener");
    } else if (external().stream()
        .anyMatch(name -> Set.of(CLIENT, INTERNAL).contains(name) || !name.matches("[A-Z0-9_]+"))) {
      findings.refuse(
          brokers.place() + ", further listeners",
          external(),
          "names of letters, digits and underscores, other than CLIENT and INTERNAL",
          "add a listener with such a name, move the clients to it, and remove the old listener");
    }
    String ofControllers = brokers.setting("controller.listener.names");
    if (usesKraft && !ofControllers.equalsIgnoreCase(CONTROLLER)) {
      findings.refuse(
          brokers.place() + ", controller.listener.names",
          ofControllers,
          CONTROLLER,
          ReleaseFindings.COPY);
    }
    protocols.forEach((name, protocol) -> {
      if ((ports.containsKey(name) || (usesKraft && name.equals(CONTROLLER)))
          && !Set.of("PLAINTEXT", SASL).contains(protocol)) {
        findings.refuse(
            brokers.place() + ", listener " + name,
            protocol,
            "PLAINTEXT or " + SASL,
            "upgrade the release without TLS, and add secured(...) after finish(); or copy the records into a secured cluster instead");
      }
    });
  }
}
