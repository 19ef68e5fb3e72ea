package dev.slipway.kubernetes.internal.forward;

import dev.slipway.core.internal.plan.ListenerProtocol;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.BrokerPlan;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.ListenerEndpoints;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.kubernetes.internal.call.access.Until;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;

/** Real brokers whose listener for clients advertises unknown hosts, and a forwarder for them. */
final class ForwardedCluster implements AutoCloseable {
  private static final String LISTENER = "CLIENT";

  final EmbeddedDeployment deployment;
  final TestDialer dialer = new TestDialer();
  final BrokerForwarder forwarder;

  private ForwardedCluster(EmbeddedDeployment deployment) {
    this.deployment = deployment;
    this.forwarder =
        BrokerForwarder.open(
            LISTENER,
            new ListenerProtocol.Plaintext(),
            deployment.plan().brokers().stream()
                .collect(Collectors.toMap(BrokerPlan::id, ForwardedCluster::target)),
            dialer);
  }

  static ForwardedCluster start() throws Exception {
    ClusterSpec spec =
        ClusterSpec.builder()
            .zookeeper(zookeeper -> zookeeper.servers(1))
            .kafka(kafka ->
                kafka
                    .brokers(3)
                    .setting("message.max.bytes", "10000000")
                    .setting("group.initial.rebalance.delay.ms", "0"))
            .build();
    EmbeddedDeployment deployment = EmbeddedTarget.create().deploy(spec);
    try {
      advertiseUnreachable(deployment);
      return new ForwardedCluster(deployment);
    } catch (Exception | Error e) {
      deployment.close();
      throw e;
    }
  }

  /** Changes the advertised addresses of embedded brokers, which start with reachable ones. */
  private static void advertiseUnreachable(EmbeddedDeployment deployment) throws Exception {
    Map<ConfigResource, Collection<AlterConfigOp>> changes = new HashMap<>();
    for (BrokerPlan broker : deployment.plan().brokers()) {
      String advertised =
          broker.listeners().stream()
              .map(listener -> listener.listener() + "://" + host(broker, listener))
              .collect(Collectors.joining(","));
      changes.put(
          new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(broker.id())),
          List.of(
              new AlterConfigOp(
                  new ConfigEntry("advertised.listeners", advertised), AlterConfigOp.OpType.SET)));
    }
    try (Admin admin = new TestClients(deployment.bootstrapServers("internal")).admin()) {
      TestClients.await(admin.incrementalAlterConfigs(changes).all());
    }
    for (BrokerPlan broker : deployment.plan().brokers()) {
      TestClients direct = new TestClients(broker.listener(LISTENER).bind().toString());
      Until.isTrue(TestClients.LIMIT, () -> !direct.canConnect());
    }
  }

  private static String host(BrokerPlan broker, ListenerEndpoints listener) {
    return listener.listener().equals(LISTENER)
        ? "kafka-" + broker.id() + ".kafka.invalid:" + listener.bind().port()
        : listener.bind().toString();
  }

  private static PodPort target(BrokerPlan broker) {
    return new PodPort(broker.name(), broker.listener(LISTENER).bind().port());
  }

  /** Returns a forwarder that was opened when there was only one broker. */
  BrokerForwarder forwarderOfFirstBroker() {
    return BrokerForwarder.open(
            LISTENER,
            new ListenerProtocol.Plaintext(),
            Map.of(0, target(deployment.plan().brokers().get(0))),
            dialer)
        .withAddedBrokers(id -> target(deployment.plan().brokers().get(id)));
  }

  String bootstrap() {
    return forwarder.door().brokers().stream()
        .map(Endpoint::toString)
        .collect(Collectors.joining(","));
  }

  @Override
  public void close() {
    forwarder.close();
    deployment.close();
  }
}
