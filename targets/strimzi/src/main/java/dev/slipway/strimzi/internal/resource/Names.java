package dev.slipway.strimzi.internal.resource;

import dev.slipway.core.internal.plan.UserPlan;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.internal.render.label.InternalLabels;
import dev.slipway.kubernetes.manifest.Labels;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;

/** The names of a cluster's resources, and of the objects that the operator creates for them. */
public record Names(String cluster, String namespace) {
  public static final int METRICS_PORT = 9404;

  public static Names of(ClusterSpec spec) {
    return new Names(spec.name(), spec.namespaces().kafka());
  }

  /**
   * Returns the name of a node pool. It contains that of the cluster, since a namespace may have
   * several clusters.
   */
  public String pool(NodeRole role) {
    return cluster + "-" + role.word();
  }

  public String podSet(NodeRole role) {
    return cluster + "-" + (role == NodeRole.ZOOKEEPER ? role.word() : pool(role));
  }

  /** Returns the name of a pod, which ends with the id, or for ZooKeeper with the ordinal. */
  public String pod(NodeRole role, int id) {
    return podSet(role) + "-" + (role == NodeRole.ZOOKEEPER ? id - 1 : id);
  }

  public String claim(NodeRole role, int id) {
    return (role == NodeRole.ZOOKEEPER ? "data-" : "data-0-") + pod(role, id);
  }

  /** Returns the name of the nodes' claims without their number. */
  public String claimPrefix(NodeRole role) {
    return claim(role, 1).replaceFirst("\\d+$", "");
  }

  /** Checks whether a claim has the name of that of a node with any id. */
  public boolean isClaim(String name, NodeRole role) {
    return name.matches(Pattern.quote(claimPrefix(role)) + "\\d+");
  }

  public String host(NodeRole role, int id) {
    return inCluster(
        pod(role, id)
            + "."
            + cluster
            + (role == NodeRole.ZOOKEEPER ? "-zookeeper-nodes" : "-kafka-brokers"));
  }

  public String inCluster(String service) {
    return service + "." + namespace + ".svc";
  }

  /** Returns the name of the Service that leads to a listener of one broker. */
  public String service(String listener, int port, int broker) {
    boolean isOmitted = listener.equals("external") && port == 9094;
    return podSet(NodeRole.BROKER) + (isOmitted ? "" : "-" + listener) + "-" + broker;
  }

  /** Returns the Service that leads to all brokers at an exposed listener. */
  public String bootstrapService(String listener) {
    return cluster + "-kafka-" + listener + "-bootstrap";
  }

  /** Returns the labels of the pods of one kind of node. */
  public Map<String, String> selector(NodeRole role) {
    return role == NodeRole.ZOOKEEPER
        ? Map.of("strimzi.io/name", podSet(role))
        : Map.of(Resource.CLUSTER, cluster, "strimzi.io/pool-name", pool(role));
  }

  /** Returns the labels that the operator gives to pods, without that of their pool. */
  public Map<String, String> labelsOfPods(boolean ofZooKeeper) {
    String program = ofZooKeeper ? "zookeeper" : "kafka";
    Map<String, String> labels = new HashMap<>(selector());
    labels.putAll(
        Map.of(
            "strimzi.io/name",
            cluster + "-" + program,
            "strimzi.io/component-type",
            program,
            Labels.NAME,
            program,
            InternalLabels.INSTANCE,
            cluster));
    return labels;
  }

  /** Returns the labels of all pods and claims. Those of Kafka Connect have another kind. */
  public Map<String, String> selector() {
    return Map.of(Resource.CLUSTER, cluster, "strimzi.io/kind", Kind.KAFKA.word());
  }

  /** Returns the name of the {@code KafkaTopic} of a topic. */
  public String topic(String topic) {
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
  public String admin(Authentication authentication) {
    return cluster
        + (authentication == Authentication.MUTUAL_TLS ? "-slipway-tls" : "-slipway-scram");
  }

  public boolean isAdmin(String user) {
    return user.equals(admin(Authentication.MUTUAL_TLS))
        || user.equals(admin(Authentication.SCRAM_SHA_512));
  }

  /** Returns the name of the Secret with the specification. */
  public String state() {
    return cluster + "-slipway-state";
  }

  public String metricsRules() {
    return cluster + "-slipway-metrics";
  }

  public String lagExporter() {
    return cluster + "-kafka-exporter";
  }

  /** Returns the beginning of messages about the cluster. */
  public String context() {
    return "Cluster '" + cluster + "': ";
  }
}
