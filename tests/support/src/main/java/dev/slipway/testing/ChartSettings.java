package dev.slipway.testing;

import dev.slipway.testing.ChartValues.Nodes;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Computes the settings of Kafka that Bitnami's chart makes of its values. */
final class ChartSettings {
  private final ChartValues values;

  ChartSettings(ChartValues values) {
    this.values = values;
  }

  Map<String, String> of(Nodes nodes) {
    String protocol = values.hasSasl ? "SASL_PLAINTEXT" : "PLAINTEXT";
    String replicas =
        String.valueOf(
            Math.min(
                2,
                Math.max(
                    values.brokers,
                    values.controllerRoles.contains("broker") ? values.controllers : 0)));
    Map<String, String> settings =
        new TreeMap<>(
            Map.of(
                values.isOld() ? "log.dirs" : "log.dir",
                "/bitnami/kafka/data",
                "default.replication.factor",
                replicas,
                "offsets.topic.replication.factor",
                replicas,
                "offsets.topic.num.partitions",
                "2",
                "log.retention.bytes",
                "1073741824",
                "inter.broker.listener.name",
                kafkaName("internal"),
                "listeners",
                values.ports(nodes).entrySet().stream()
                    .map(port -> kafkaName(port.getKey()) + "://:" + port.getValue())
                    .collect(Collectors.joining(",")),
                "listener.security.protocol.map",
                Stream.of("client", "internal", "external", "controller")
                    .limit(values.servers > 0 ? 3 : 4)
                    .map(name ->
                        kafkaName(name)
                            + ":"
                            + (values.hasPlaintextClients && name.matches("client|external")
                                ? "PLAINTEXT"
                                : protocol))
                    .collect(Collectors.joining(","))));
    if (values.isOld()) {
      settings.putAll(
          Map.of(
              "delete.topic.enable",
              "false",
              "authorizer.class.name",
              "",
              "super.users",
              "User:admin"));
    } else {
      settings.put("logs.dir", "/opt/bitnami/kafka/logs");
    }
    if (values.servers > 0) {
      settings.put(
          "zookeeper.connect",
          values.zookeeperName()
              + (values.serversNamespace.equals(values.namespace)
                  ? ":2181"
                  : "." + values.serversNamespace + ".svc.cluster.local"));
    } else {
      settings.putAll(
          Map.of(
              "process.roles",
              nodes.roles(),
              "controller.listener.names",
              "CONTROLLER",
              values.chart < 32
                  ? "controller.quorum.voters"
                  : "controller.quorum.bootstrap.servers",
              values.voters(values.chart < 32 ? "%s@%s:9093" : "%2$s:9093")));
    }
    if (values.hasSasl) {
      addSasl(settings);
    }
    settings.putAll(values.furtherSettings);
    return settings;
  }

  private void addSasl(Map<String, String> settings) {
    settings.put("sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512");
    settings.put("sasl.mechanism.inter.broker.protocol", values.interBrokerMechanism);
    if (values.isOld()) {
      return;
    }
    String plain = "org.apache.kafka.common.security.plain.PlainLoginModule required";
    String brokersLogin =
        " username=\"inter_broker_user\" password=\"interbroker-password-placeholder\"";
    for (String listener : List.of("client", "internal", "external")) {
      boolean isInternal = listener.equals("internal");
      String prefix = "listener.name." + kafkaName(listener).toLowerCase(Locale.ROOT);
      settings.put(
          prefix + ".plain.sasl.jaas.config",
          plain
              + (isInternal
                  ? brokersLogin + " user_inter_broker_user=\"interbroker-password-placeholder\""
                  : "")
              + " user_user1=\"password-placeholder-0\" user_user2=\"password-placeholder-1\";");
      Stream.of(256, 512)
          .forEach(bits ->
              settings.put(
                  prefix + ".scram-sha-" + bits + ".sasl.jaas.config",
                  "org.apache.kafka.common.security.scram.ScramLoginModule required"
                      + (isInternal ? brokersLogin : "")
                      + ";"));
    }
    if (values.servers == 0) {
      settings.putAll(
          Map.of(
              "sasl.mechanism.controller.protocol",
              "PLAIN",
              "listener.name.controller.sasl.enabled.mechanisms",
              "PLAIN",
              "listener.name.controller.plain.sasl.jaas.config",
              plain
                  + " username=\"controller_user\" password=\"controller-password-placeholder\" user_controller_user=\"controller-password-placeholder\";"));
    }
  }

  private String kafkaName(String listener) {
    return values.renamedListeners.getOrDefault(listener, listener.toUpperCase(Locale.ROOT));
  }
}
