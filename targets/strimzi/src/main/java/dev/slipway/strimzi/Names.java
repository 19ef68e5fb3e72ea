package dev.slipway.strimzi;

import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.UserPlan;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;

/** The names of a cluster's resources, and of the objects that the operator creates for them. */
record Names(String cluster, String namespace) {
  static final int METRICS_PORT = 9404;

  static Names of(ClusterSpec spec) {
    return new Names(spec.name(), spec.namespaces().kafka());
  }

  /**
   * Returns the name of a node pool. It contains that of the cluster, since a namespace may have
   * several clusters.
   */
  String pool(NodeRole role) {
    return cluster + "-" + role.word();
  }

  String podSet(NodeRole role) {
    return cluster + "-" + (role == NodeRole.ZOOKEEPER ? role.word() : pool(role));
  }

  /** Returns the name of a pod, which ends with the id, or for ZooKeeper with the ordinal. */
  String pod(NodeRole role, int id) {
    return podSet(role) + "-" + (role == NodeRole.ZOOKEEPER ? id - 1 : id);
  }

  String claim(NodeRole role, int id) {
    return (role == NodeRole.ZOOKEEPER ? "data-" : "data-0-") + pod(role, id);
  }

  String host(NodeRole role, int id) {
    return inCluster(
        pod(role, id)
            + "."
            + cluster
            + (role == NodeRole.ZOOKEEPER ? "-zookeeper-nodes" : "-kafka-brokers"));
  }

  String inCluster(String service) {
    return service + "." + namespace + ".svc";
  }

  /** Returns the name of the Service that leads to a listener of one broker. */
  String service(String listener, int port, int broker) {
    boolean isOmitted = listener.equals("external") && port == 9094;
    return podSet(NodeRole.BROKER) + (isOmitted ? "" : "-" + listener) + "-" + broker;
  }

  /** Returns the Service that leads to all brokers at an exposed listener. */
  String bootstrapService(String listener) {
    return cluster + "-kafka-" + listener + "-bootstrap";
  }

  /** Returns the labels of the pods of one kind of node. */
  Map<String, String> selector(NodeRole role) {
    return role == NodeRole.ZOOKEEPER
        ? Map.of("strimzi.io/name", podSet(role))
        : Map.of(Resource.CLUSTER, cluster, "strimzi.io/pool-name", pool(role));
  }

  /** Returns the labels of all pods and claims. Those of Kafka Connect have another kind. */
  Map<String, String> selector() {
    return Map.of(Resource.CLUSTER, cluster, "strimzi.io/kind", Kind.KAFKA.word());
  }

  /** Returns the name of the {@code KafkaTopic} of a topic. */
  String topic(String topic) {
    String name = cluster + "." + topic;
    if (name.length() <= 253 && UserPlan.objectName(name).equals(name)) {
      return name;
    }
    String readable = name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "-");
    return readable.substring(0, Math.min(readable.length(), 200))
        + "-"
        + UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8));
  }

  /** Returns the super user with which Slipway authenticates in one way. */
  String admin(Authentication authentication) {
    return cluster
        + (authentication == Authentication.MUTUAL_TLS ? "-slipway-tls" : "-slipway-scram");
  }

  /** Returns the name of the Secret with the specification. */
  String state() {
    return cluster + "-slipway-state";
  }

  String metricsRules() {
    return cluster + "-slipway-metrics";
  }

  String lagExporter() {
    return cluster + "-kafka-exporter";
  }

  /** Returns the beginning of messages about the cluster. */
  String context() {
    return "Cluster '" + cluster + "': ";
  }
}
