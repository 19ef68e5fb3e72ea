package dev.slipway.testing;

import dev.slipway.testing.ChartStandIn.External;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The values of a release of {@link ChartStandIn}, and the names and ports that follow from them.
 */
final class ChartValues {
  final String namespace;
  final int chart;
  String version = "3.9.2";
  int servers;
  String serversNamespace;
  int controllers;
  String controllerRoles = "controller,broker";
  int brokers;
  boolean hasSasl = true;
  String interBrokerMechanism = "PLAIN";
  External external = External.NONE;
  Map<String, String> renamedListeners = Map.of();
  boolean isSubchart;
  boolean hasPlaintextClients;
  final Map<String, String> furtherSettings = new TreeMap<>();
  final Map<String, String> furtherVariables = new TreeMap<>();

  ChartValues(String namespace, int chart) {
    this.namespace = namespace;
    this.serversNamespace = namespace;
    this.chart = chart;
  }

  record Nodes(String name, String component, int count, int firstId, String roles) {}

  boolean isOld() {
    return chart < 24;
  }

  List<Nodes> nodes() {
    return Stream.of(
            new Nodes(
                isOld() ? ChartStandIn.NAME : ChartStandIn.NAME + "-controller",
                isOld() ? "kafka" : "controller-eligible",
                controllers,
                0,
                controllerRoles),
            new Nodes(
                isOld() ? ChartStandIn.NAME : ChartStandIn.NAME + "-broker",
                isOld() ? "kafka" : "broker",
                brokers,
                isOld() ? 0 : 100,
                servers > 0 ? "" : "broker"))
        .filter(nodes -> nodes.count > 0)
        .toList();
  }

  String passwords() {
    return ChartStandIn.NAME + (isOld() ? "-jaas" : "-user-passwords");
  }

  String portName(String listener) {
    return isOld()
        ? "kafka-" + listener.replace("controller", "ctlr")
        : listener.replace("internal", "interbroker");
  }

  String zookeeperName() {
    return serversNamespace.equals(namespace) ? ChartStandIn.RELEASE + "-zookeeper" : "zookeeper";
  }

  static String host(String set, int ordinal, String in) {
    return set + "-" + ordinal + "." + set + "-headless." + in + ".svc.cluster.local";
  }

  Map<String, Integer> ports(Nodes nodes) {
    Map<String, Integer> ports = new LinkedHashMap<>();
    if (!nodes.roles.equals("controller")) {
      ports.put("client", 9092);
      ports.put("internal", chart < 22 ? 9093 : 9094);
      if (external != External.NONE) {
        ports.put("external", 9095);
      }
    }
    if (nodes.roles.contains("controller")) {
      ports.put("controller", 9093);
    }
    return ports;
  }

  Map<String, Integer> namedPorts(Nodes nodes) {
    return ports(nodes).entrySet().stream()
        .collect(
            Collectors.toMap(
                port -> portName(port.getKey()),
                Map.Entry::getValue,
                (one, other) -> one,
                TreeMap::new));
  }

  String voters(String format) {
    return IntStream.range(0, controllers)
        .mapToObj(id -> format.formatted(id, host(nodes().get(0).name, id, namespace)))
        .collect(Collectors.joining(","));
  }
}
