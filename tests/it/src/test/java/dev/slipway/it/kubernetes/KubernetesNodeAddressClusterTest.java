package dev.slipway.it.kubernetes;

import static dev.slipway.core.internal.layout.NodeStorage.ephemeralByDefault;
import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.exposure.Exposures.clusterIpPerBroker;
import static dev.slipway.exposure.Exposures.given;
import static dev.slipway.exposure.Exposures.hostPort;
import static dev.slipway.exposure.Exposures.loadBalancerPerBroker;
import static dev.slipway.exposure.Exposures.sharedNodePort;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.NodeAddressType;
import dev.slipway.core.problem.InvalidPlanException;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.Until;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeAddress;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Tests two brokers on three Kubernetes nodes, with every exposure that doesn't depend on a late
 * address. {@link ExposureTransitionsClusterTest} tests these exposures with pods that don't move.
 */
@Tag("cluster")
@Repeat
@Isolated("cordons Kubernetes nodes")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class KubernetesNodeAddressClusterTest {
  private static final String NAME = "machine";
  private static final int SHARED = 30_070;
  private static final int PROXY = 30_071;
  private static final Duration RECOVERY_LIMIT = Duration.ofMinutes(5);

  private final RealCluster real = RealCluster.connect();
  private KubernetesDeployment kafka;

  @BeforeAll
  void deploy() {
    real.createNamespace(NAME);
    for (int broker = 0; broker < 2; broker++) {
      proxy(broker);
    }
    kafka = target().deploy(spec());
  }

  @AfterEach
  void uncordon() {
    nodeAddresses().values().forEach(node -> cordon(node, false));
  }

  @AfterAll
  void end() {
    if (kafka != null) {
      kafka.close();
    }
    real.close();
  }

  private KubernetesTarget target() {
    return real.target();
  }

  private ClusterSpec spec() {
    return ephemeralByDefault(
        cluster(NAME)
            .zookeeper(1)
            .kafka(brokers -> brokers.brokers(2).topic("t", topic -> topic.partitions(2)))
            .expose("external", hostPort())
            .expose("shared", sharedNodePort().port(SHARED))
            .expose("routed", clusterIpPerBroker())
            .expose("proxied", given(Collections.max(nodeAddresses().values())).from(PROXY))
            .inExistingNamespaces(NAME, NAME)
            .build());
  }

  /** Creates a proxy to a broker that Slipway doesn't manage, here a NodePort. */
  private void proxy(int broker) {
    real.client()
        .resource(
            new ServiceBuilder()
                .withNewMetadata()
                .withNamespace(NAME)
                .withName("proxy-" + broker)
                .endMetadata()
                .withNewSpec()
                .withType("NodePort")
                .addToSelector("statefulset.kubernetes.io/pod-name", NAME + "-broker-" + broker)
                .addNewPort()
                .withPort(9_097)
                .withNodePort(PROXY + broker)
                .endPort()
                .endSpec()
                .build())
        .create();
  }

  /** Returns the address of each Kubernetes node by its name. */
  private Map<String, String> nodeAddresses() {
    return real.client().nodes().list().getItems().stream()
        .collect(
            Collectors.toMap(
                node -> node.getMetadata().getName(), KubernetesNodeAddressClusterTest::address));
  }

  private static String address(Node node) {
    return node.getStatus().getAddresses().stream()
        .filter(address -> address.getType().equals("InternalIP"))
        .map(NodeAddress::getAddress)
        .findFirst()
        .orElseThrow();
  }

  private Pod broker(int id) {
    return real.client().pods().inNamespace(NAME).withName(NAME + "-broker-" + id).get();
  }

  private String nodeAddressOf(int broker) {
    return broker(broker).getStatus().getHostIP();
  }

  /** Returns the advertised host of each broker by its id, from the metadata. */
  private static Map<Integer, String> advertised(String bootstrap) throws Exception {
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
      return admin.describeCluster().nodes().get(5, TimeUnit.MINUTES).stream()
          .collect(
              Collectors.toMap(
                  node -> node.id(), node -> node.host(), (one, other) -> one, TreeMap::new));
    }
  }

  @Test
  @Order(1)
  void servesExternalClientsOnEveryListener() throws Exception {
    kafka.verify(Until.LIMIT).orThrow();

    assertThat(nodeAddressOf(0)).isNotEqualTo(nodeAddressOf(1));
    assertThat(kafka.bootstrapServers("external"))
        .isEqualTo(nodeAddressOf(0) + ":9094," + nodeAddressOf(1) + ":9094")
        .isEqualTo(kafka.bootstrapServers());
    assertThat(kafka.bootstrapServers("shared"))
        .isEqualTo(nodeAddressOf(0) + ":" + SHARED + "," + nodeAddressOf(1) + ":" + SHARED);
    assertThat(kafka.bootstrapServers("routed"))
        .isEqualTo(
            "machine-broker-0-routed.machine.svc.cluster.local:9096,"
                + "machine-broker-1-routed.machine.svc.cluster.local:9096");
    assertThat(advertised(kafka.bootstrapServers("shared")))
        .isEqualTo(Map.of(0, nodeAddressOf(0), 1, nodeAddressOf(1)));
    assertThat(target().diff(spec()).changes()).isEmpty();
  }

  @Test
  @Order(2)
  void routesOnlyToBrokerOfSameNode() {
    List<String> without =
        nodeAddresses().values().stream()
            .filter(node -> !List.of(nodeAddressOf(0), nodeAddressOf(1)).contains(node))
            .toList();

    assertThat(without).hasSize(1);
    assertThat(canConnect(without.get(0), SHARED)).isFalse();
    assertThat(canConnect(without.get(0), 9_094)).isFalse();
    assertThat(canConnect(nodeAddressOf(0), SHARED)).isTrue();
    assertThat(canConnect(nodeAddressOf(0), 9_094)).isTrue();
  }

  private static boolean canConnect(String host, int port) {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(host, port), 2_000);
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  @Test
  @Order(3)
  void servesClientsInPods() {
    PodShell shell = new PodShell(real.client(), NAME, NAME + "-broker-1");

    for (String listener : List.of("external", "routed", "proxied")) {
      // The tool requests offsets from the leader of each partition, at the address that the leader
      // advertises.
      assertThat(
              shell.run(
                  "/opt/kafka/bin/kafka-run-class.sh org.apache.kafka.tools.GetOffsetShell"
                      + " --bootstrap-server "
                      + kafka.bootstrapServers(listener)
                      + " --topic t 2>&1"))
          .contains("t:0:0", "t:1:0");
    }
  }

  /**
   * Tests the move of one broker to another Kubernetes node. {@link #swapsNodesWithAnotherBroker}
   * tests it with two at the same time.
   */
  @Test
  @Order(4)
  void advertisesNewNodeAfterUnattendedMove() throws Exception {
    kafka.close();
    String before = nodeAddressOf(0);
    cordon(before, true);

    real.client().pods().inNamespace(NAME).withName(NAME + "-broker-0").delete();
    awaitReady(0);

    assertThat(nodeAddressOf(0)).isNotEqualTo(before);
    kafka = target().attach(NAME);
    // The other broker needs time to get the new address, and may become the controller first.
    Verified.within(RECOVERY_LIMIT, kafka);
    assertThat(advertised(nodeAddressOf(1) + ":9094"))
        .isEqualTo(Map.of(0, nodeAddressOf(0), 1, nodeAddressOf(1)));
  }

  /**
   * Tests two brokers that exchange their Kubernetes nodes. Both are killed, so each is still
   * registered with its old address when the other one starts there.
   */
  @Test
  @Order(5)
  void swapsNodesWithAnotherBroker() throws Exception {
    String first = nodeAddressOf(0);
    String second = nodeAddressOf(1);
    nodeAddresses().values().stream()
        .filter(node -> !node.equals(second))
        .forEach(node -> cordon(node, true));

    real.client().pods().inNamespace(NAME).withName(NAME + "-broker-0").withGracePeriod(0).delete();
    awaitPending(0);
    real.client().pods().inNamespace(NAME).withName(NAME + "-broker-1").withGracePeriod(0).delete();
    real.client()
        .pods()
        .inNamespace(NAME)
        .withName(NAME + "-broker-0")
        .waitUntilCondition(
            pod -> pod != null && pod.getSpec().getNodeName() != null, 5, TimeUnit.MINUTES);
    cordon(first, false);
    awaitReady(0);
    awaitReady(1);

    assertThat(List.of(nodeAddressOf(0), nodeAddressOf(1))).containsExactly(second, first);
    assertThat(List.of(restarts(0), restarts(1))).as(this::logBeforeRestart).containsExactly(0, 0);
    Verified.within(RECOVERY_LIMIT, kafka);
    assertThat(advertised(nodeAddressOf(1) + ":9094"))
        .isEqualTo(Map.of(0, nodeAddressOf(0), 1, nodeAddressOf(1)));
  }

  /**
   * Tests that brokers restart for a late address of a load balancer. A broker that reads another
   * address at startup can't change its addresses while it runs.
   */
  @Test
  @Order(6)
  void restartsForLateLoadBalancerAddresses() {
    ClusterSpec more =
        cluster(spec()).expose("balanced", loadBalancerPerBroker().openToAll()).build();

    kafka = target().deploy(more);

    kafka.verify(Until.LIMIT).orThrow();
    assertThat(kafka.bootstrapServers("balanced")).doesNotContain("invalid");
    assertThat(target().diff(more).changes()).isEmpty();
  }

  @Test
  @Order(7)
  void followsBrokerToNewNode() throws Exception {
    ClusterSpec spec =
        ephemeralByDefault(
            cluster(NAME)
                .zookeeper(1)
                .kafka(brokers -> brokers.brokers(2).topic("t", topic -> topic.partitions(2)))
                .expose("external", hostPort().prefer(NodeAddressType.INTERNAL_IP))
                .inExistingNamespaces(NAME, NAME)
                .build());
    kafka = target().deploy(spec).follow();
    kafka.verify(Until.LIMIT).orThrow();
    assertThat(kafka.bootstrapServers())
        .isEqualTo(nodeAddressOf(0) + ":9094," + nodeAddressOf(1) + ":9094");
    String before = nodeAddressOf(0);
    cordon(before, true);

    real.client().pods().inNamespace(NAME).withName(NAME + "-broker-0").delete();
    awaitReady(0);

    assertThat(nodeAddressOf(0)).isNotEqualTo(before);
    Verified.within(RECOVERY_LIMIT, kafka);
    assertThat(kafka.bootstrapServers()).startsWith(nodeAddressOf(0) + ":9094,");
  }

  @Test
  void refusesHostPortsForbiddenByNamespace() {
    for (String level : List.of("baseline", "restricted")) {
      String namespace = real.createNamespace("no-ports-" + level);
      real.client()
          .namespaces()
          .withName(namespace)
          .edit(there ->
              new NamespaceBuilder(there)
                  .editMetadata()
                  .addToLabels("pod-security.kubernetes.io/enforce", level)
                  .endMetadata()
                  .build());
      ClusterSpec spec =
          ephemeralByDefault(
              cluster("no-ports")
                  .zookeeper(1)
                  .kafka(1)
                  .expose(hostPort())
                  .inExistingNamespaces(namespace, namespace)
                  .build());

      assertThatThrownBy(() -> target().deploy(spec))
          .isInstanceOfSatisfying(
              InvalidPlanException.class,
              refused ->
                  assertThat(refused.problems())
                      .extracting(problem -> problem.code())
                      .contains(ProblemCode.HOST_PORT_FORBIDDEN));
      assertThat(real.client().apps().statefulSets().inNamespace(namespace).list().getItems())
          .isEmpty();
    }
  }

  /**
   * Marks a Kubernetes node as schedulable or not, without a conflict with the status updates of
   * its kubelet.
   */
  private void cordon(String address, boolean cordoned) {
    real.client()
        .nodes()
        .withName(nodeNameAt(address))
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"spec\":{\"unschedulable\":" + cordoned + "}}");
  }

  private String nodeNameAt(String address) {
    return nodeAddresses().entrySet().stream()
        .filter(node -> node.getValue().equals(address))
        .map(Map.Entry::getKey)
        .findFirst()
        .orElseThrow();
  }

  private int restarts(int broker) {
    return broker(broker).getStatus().getContainerStatuses().get(0).getRestartCount();
  }

  private String logBeforeRestart() {
    return real.client()
        .pods()
        .inNamespace(NAME)
        .withName(NAME + "-broker-0")
        .terminated()
        .tailingLines(40)
        .getLog();
  }

  private void awaitPending(int broker) {
    real.client()
        .pods()
        .inNamespace(NAME)
        .withName(NAME + "-broker-" + broker)
        .waitUntilCondition(
            pod ->
                pod != null
                    && pod.getMetadata().getDeletionTimestamp() == null
                    && pod.getSpec().getNodeName() == null,
            5,
            TimeUnit.MINUTES);
  }

  private void awaitReady(int broker) {
    real.client()
        .pods()
        .inNamespace(NAME)
        .withName(NAME + "-broker-" + broker)
        .waitUntilCondition(
            pod ->
                pod != null
                    && pod.getMetadata().getDeletionTimestamp() == null
                    && pod.getStatus().getConditions().stream()
                        .anyMatch(condition ->
                            condition.getType().equals("Ready")
                                && condition.getStatus().equals("True")),
            5,
            TimeUnit.MINUTES);
  }
}
