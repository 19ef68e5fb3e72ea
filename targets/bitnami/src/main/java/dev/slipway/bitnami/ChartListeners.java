package dev.slipway.bitnami;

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
 */
record ChartListeners(Map<String, Integer> ports, Map<String, String> protocols) {
  static final String CLIENT = "CLIENT";
  static final String INTERNAL = "INTERNAL";
  static final String CONTROLLER = "CONTROLLER";

  private static final String SASL = "SASL_PLAINTEXT";

  static ChartListeners of(ChartNodes nodes) {
    Map<String, Integer> ports = new LinkedHashMap<>();
    addresses(nodes.setting("listeners"))
        .forEach((name, address) -> ports.put(name, address.port()));
    return new ChartListeners(ports, entries(nodes.setting("listener.security.protocol.map"), ":"));
  }

  /** Parses a setting such as {@code advertised.listeners}. Entries without a port are left out. */
  static Map<String, Endpoint> addresses(String setting) {
    Map<String, Endpoint> addresses = new LinkedHashMap<>();
    entries(setting, "://")
        .forEach(
            (name, address) -> {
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
        .filter(name -> !Set.of(CLIENT, INTERNAL, CONTROLLER).contains(name))
        .toList();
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
    if (!ports.keySet().containsAll(Set.of(CLIENT, INTERNAL))
        || !brokers.setting("inter.broker.listener.name").equalsIgnoreCase(INTERNAL)
        || (usesKraft && !brokers.setting("controller.listener.names").equalsIgnoreCase(CONTROLLER))
        || external().stream().anyMatch(name -> !name.matches("[A-Z0-9_]+"))) {
      findings.refuse(
          brokers.place() + ", listeners",
          ports.keySet(),
          "the chart's names: CLIENT for clients, INTERNAL between brokers and CONTROLLER for controllers",
          "give the listeners these names, or copy the records into a new cluster instead, such as with MirrorMaker 2");
    }
    protocols.forEach(
        (name, protocol) -> {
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
