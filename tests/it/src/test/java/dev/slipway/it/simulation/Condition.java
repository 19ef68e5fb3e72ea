package dev.slipway.it.simulation;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** The states in which a change finds a cluster. */
enum Condition {
  HEALTHY,
  BROKER_DOWN,
  BROKER_LAGS,
  QUORUM_NODE_DOWN,
  /** Load balancers get their addresses when the caller has waited for them. */
  LATE_ADDRESSES,
  /** Load balancers get no addresses until the caller is killed. */
  NO_ADDRESSES,
  /** The addresses of load balancers lead nowhere until the caller is killed. */
  DEAD_ADDRESSES,
  /** Topics, settings and ACLs differ from the specification. */
  CHANGED_BY_HAND,
  /** The container of a broker restarts in its pod as soon as the files have changed. */
  CONTAINER_RESTARTS,
  /** A broker that isn't the first to restart has fallen behind, and its pod is ready. */
  READY_BROKER_LAGS,
  /** A voter that isn't the first to restart has fallen behind, and its pod is ready. */
  READY_VOTER_LAGS,
  /** A broker is down, and returns with a new volume. */
  VOLUME_LOST;

  private static final String BROKER = Layout.CLUSTER + "-broker-1";

  boolean fits(Pair pair, Layout layout) {
    return switch (this) {
      case HEALTHY -> true;
      case CONTAINER_RESTARTS -> pair.changesSettings();
      case READY_BROKER_LAGS, VOLUME_LOST ->
          Set.of(Pair.STATIC_SETTINGS, Pair.BUFFER, Pair.UPGRADE, Pair.OTHER_VOLUMES)
              .contains(pair);
      case READY_VOTER_LAGS ->
          Set.of(Pair.UPGRADE, Pair.SECURING, Pair.OTHER_VOLUMES).contains(pair);
      case LATE_ADDRESSES, NO_ADDRESSES, DEAD_ADDRESSES -> pair.addsLoadBalancers();
      case QUORUM_NODE_DOWN -> pair != Pair.CREATION && layout != Layout.COMBINED;
      case BROKER_DOWN, BROKER_LAGS, CHANGED_BY_HAND -> pair != Pair.CREATION;
    };
  }

  /** Checks whether a deployment has to wait until the condition ends. */
  boolean blocks() {
    return this != HEALTHY && this != CHANGED_BY_HAND && this != CONTAINER_RESTARTS;
  }

  boolean outlastsCaller() {
    return this == NO_ADDRESSES || this == DEAD_ADDRESSES;
  }

  void begin(Simulation simulation, Layout layout) {
    KubernetesModel kubernetes = simulation.kubernetes;
    Runnable change =
        switch (this) {
          case HEALTHY -> () -> {};
          case BROKER_DOWN -> () -> stop(kubernetes, kubernetes.pending, BROKER);
          case BROKER_LAGS -> () -> stop(kubernetes, simulation.kafka.lagging, BROKER);
          case QUORUM_NODE_DOWN -> () -> stop(kubernetes, kubernetes.pending, layout.voter(1));
          case CONTAINER_RESTARTS ->
              () ->
                  kubernetes.afterNewFiles =
                      () -> {
                        kubernetes.afterNewFiles = () -> {};
                        kubernetes.restartContainer(BROKER);
                        simulation.settle();
                      };
          case READY_BROKER_LAGS ->
              () -> {
                int id = layout == Layout.COMBINED ? 1 : 2;
                simulation.kafka.lagging.add(Layout.CLUSTER + "-broker-" + id);
                simulation.kafka.partitions().forEach(partition -> partition.lose(id));
              };
          case READY_VOTER_LAGS -> () -> simulation.kafka.laggingVoters.add(layout.voter(1));
          case VOLUME_LOST ->
              () -> {
                kubernetes.pending.add(BROKER);
                kubernetes.loseVolume(BROKER);
              };
          case LATE_ADDRESSES, NO_ADDRESSES -> () -> kubernetes.assignsAddresses = false;
          case DEAD_ADDRESSES -> () -> kubernetes.forwardsConnections = false;
          case CHANGED_BY_HAND -> () -> changeByHand(simulation);
        };
    simulation.change(name(), change);
    simulation.settle();
  }

  private static void stop(KubernetesModel kubernetes, Set<String> affected, String pod) {
    affected.add(pod);
    kubernetes.removePod(pod);
  }

  private static void changeByHand(Simulation simulation) {
    Admin admin = simulation.admin();
    admin.createTopics(List.of(new NewTopic("clicks", 2, (short) 2)));
    admin.incrementalAlterConfigs(
        Map.of(
            new ConfigResource(ConfigResource.Type.TOPIC, "orders"), set("retention.ms", "-1"),
            new ConfigResource(ConfigResource.Type.BROKER, ""), set("log.retention.ms", "-1")));
    if (!simulation.kafka.acls.isEmpty()) {
      admin.createAcls(
          List.of(
              new AclBinding(
                  new ResourcePattern(ResourceType.TOPIC, "clicks", PatternType.LITERAL),
                  new AccessControlEntry(
                      "User:billing", "*", AclOperation.READ, AclPermissionType.ALLOW))));
    }
  }

  static List<AlterConfigOp> set(String name, String value) {
    return List.of(new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET));
  }

  static void end(Simulation simulation) {
    simulation.change(
        "the condition ends",
        () -> {
          simulation.kubernetes.pending.clear();
          simulation.kubernetes.unreachable.clear();
          simulation.kafka.lagging.clear();
          simulation.kafka.laggingVoters.clear();
          simulation.kafka.uninformed.clear();
          simulation.kubernetes.assignsAddresses = true;
          simulation.kubernetes.forwardsConnections = true;
        });
  }
}
