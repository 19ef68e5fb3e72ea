package dev.slipway.it.kubernetes;

import static dev.slipway.core.internal.layout.NodeStorage.ephemeralByDefault;
import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.dsl.Slipway.serviceAccount;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static dev.slipway.mesh.istio.Istio.istio;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.ServiceAccount;
import dev.slipway.core.plan.Party;
import dev.slipway.core.plan.TrafficEdge;
import dev.slipway.core.probe.ProbeResult;
import dev.slipway.core.probe.VerificationReport;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.internal.render.label.InternalLabels;
import dev.slipway.kubernetes.manifest.Patches;
import dev.slipway.mesh.istio.Istio;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.Until;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Tests the main example in a real Istio, whose proxies encrypt traffic and refuse forbidden
 * connections.
 */
@Tag("mesh")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Order(6)
class IstioMeshTest {
  private static final String NAME = "istio-flagship";
  private static final String APPS = "istio-apps";
  private static final String OUTSIDE = "istio-outside";
  private static final String TOPIC = "orders";
  private static final String TRAFFIC = "traffic";
  private static final String SECURITY = "security.istio.io/v1";
  private static final String NATIVE = "sidecar.istio.io/nativeSidecar";
  private static final ServiceAccount ALLOWED = serviceAccount("allowed", APPS);
  private static final ServiceAccount UNAUTHORIZED = serviceAccount("stranger", APPS);
  private static final ServiceAccount OUTSIDE_MESH = serviceAccount("outsider", OUTSIDE);
  private static final Duration CHANGE_LIMIT = Duration.ofMinutes(5);
  private static final Duration RECOVERY_LIMIT = Duration.ofMinutes(5);
  private static final int MORE_RECORDS = 10;
  private static final int OTHER_PORT = 7777;

  private RealCluster real;
  private KubernetesDeployment kafka;
  private ClientPod allowed;
  private ClientPod unauthorized;
  private ClientPod outsideMesh;

  private static ClusterSpec spec(Istio mesh, ServiceAccount... clients) {
    return spec(mesh, Map.of(), clients);
  }

  private static ClusterSpec spec(
      Istio mesh, Map<String, String> settings, ServiceAccount... clients) {
    return ephemeralByDefault(
        cluster(NAME)
            .zookeeper(3)
            .kafka(brokers -> {
              brokers.brokers(2).topic(TOPIC).topic(TRAFFIC);
              settings.forEach(brokers::setting);
            })
            .mesh(mesh)
            .expose(nodePortPerBroker())
            .allow(clients)
            .build());
  }

  @BeforeAll
  void deploy() {
    real = RealCluster.connect();
    real.registerNamespace(NAME);
    real.createNamespace(OUTSIDE);
    real.createNamespace(APPS);
    real.client()
        .namespaces()
        .withName(APPS)
        .edit(there ->
            new NamespaceBuilder(there)
                .editMetadata()
                .addToLabels("istio-injection", "enabled")
                .endMetadata()
                .build());
    allowed = ClientPod.start(real.client(), ALLOWED);
    unauthorized = ClientPod.start(real.client(), UNAUTHORIZED);
    outsideMesh = ClientPod.start(real.client(), OUTSIDE_MESH);
    kafka = real.target().deploy(spec(istio(), ALLOWED));
    Stream.of(allowed, unauthorized, outsideMesh).forEach(ClientPod::awaitReady);
    allowed.startWriting(bootstrap(), TRAFFIC);
  }

  @AfterAll
  void clean() {
    if (kafka != null) {
      kafka.close();
    }
    if (real != null) {
      real.close();
    }
  }

  @Test
  @Order(1)
  void verifiesWithNativeSidecars() {
    kafka.verify(Until.LIMIT).orThrow();

    assertThat(nodes()).hasSize(5).allMatch(IstioMeshTest::hasNativeSidecar);
  }

  /** Tests that each port of each node accepts exactly the pods that the traffic graph allows. */
  @Test
  @Order(2)
  void allowsExactlyTheTrafficGraph() {
    List<TrafficEdge> graph = kafka.plan().traffic();
    List<Pod> callers =
        Stream.concat(
                nodes().stream().filter(pod -> pod.getMetadata().getName().endsWith("-0")),
                Stream.of(allowed.pod(), unauthorized.pod(), outsideMesh.pod()))
            .toList();
    List<Flow> flows =
        callers.stream()
            .flatMap(from ->
                nodes().stream()
                    .filter(to -> !to.getMetadata().getUid().equals(from.getMetadata().getUid()))
                    .flatMap(to ->
                        graph.stream()
                            .filter(edge -> PacketFilter.matches(edge.to(), to))
                            .map(TrafficEdge::port)
                            .distinct()
                            .filter(port -> port != followersPort() || isLeader(to))
                            .map(port -> new Flow(from, to, port))))
            .toList();

    Set<String> allowedFlows =
        flows.stream()
            .filter(flow -> graph.stream().anyMatch(flow::matches))
            .map(Flow::toString)
            .collect(Collectors.toCollection(TreeSet::new));

    // A late refusal looks like an open connection, so a difference has to show twice.
    if (!open(flows).equals(allowedFlows)) {
      assertThat(open(flows)).isEqualTo(allowedFlows);
    }
    assertThat(allowedFlows).isNotEmpty();
    assertThat(flows).hasSizeGreaterThan(allowedFlows.size());
  }

  @Test
  @Order(3)
  void allowsOnlyAuthorizedClients() {
    await(() -> allowed.canWrite(bootstrap(), TOPIC));
    assertThat(unauthorized.canWrite(bootstrap(), TOPIC)).isFalse();
    assertThat(outsideMesh.canWrite(bootstrap(), TOPIC)).isFalse();
    await(() -> outsideMesh.canWrite(kafka.bootstrapServers("external"), TOPIC));
  }

  @Test
  @Order(4)
  void changesAllowedClientsWithoutRestart() {
    Map<String, String> before = podStates();

    deploy(spec(istio(), ALLOWED, UNAUTHORIZED));
    await(() -> unauthorized.canWrite(bootstrap(), TOPIC));
    deploy(spec(istio(), ALLOWED));
    await(() -> !unauthorized.canWrite(bootstrap(), TOPIC));

    assertThat(podStates()).isEqualTo(before);
    await(() -> allowed.canWrite(bootstrap(), TOPIC));
  }

  @Test
  @Order(5)
  void restrictsEgressToTheTrafficGraph() {
    Flow otherFlow = new Flow(node("-broker-0"), startListening(outsideMesh), OTHER_PORT);
    assertThat(open(List.of(otherFlow))).isNotEmpty();
    Map<String, String> before = podStates();

    deploy(spec(istio().restrictingEgress(), ALLOWED));

    await(() -> open(List.of(otherFlow)).isEmpty());
    allowed.awaitAcknowledged(MORE_RECORDS);
    kafka.verify(Until.LIMIT).orThrow();
    deploy(spec(istio(), ALLOWED));
    assertThat(podStates()).isEqualTo(before);
  }

  @Test
  @Order(6)
  @Repeat
  void losesNoRecordWhenBrokerAndLeaderAreDeleted() {
    allowed.awaitAcknowledged(MORE_RECORDS);

    delete(node("-broker-1"));
    allowed.awaitAcknowledged(MORE_RECORDS);
    delete(nodes().stream().filter(this::isLeader).findFirst().orElseThrow());
    allowed.awaitAcknowledged(MORE_RECORDS);

    deploy(spec(istio(), ALLOWED));
    assertNoRecordLost();
  }

  @Test
  @Order(7)
  @Repeat
  void restartsBrokersWithoutRecordLoss() {
    Map<String, String> before = podStates();

    deploy(spec(istio(), Map.of("log.retention.hours", "24"), ALLOWED));

    assertThat(podStates())
        .allSatisfy((node, state) ->
            assertThat(state.equals(before.get(node))).isEqualTo(node.contains("-zookeeper-")));
    assertNoRecordLost();
  }

  /**
   * Tests that all pods, including those of ZooKeeper, restart when they get sidecars of the older
   * kind, and that no record is lost.
   */
  @Test
  @Repeat
  @Order(8)
  void restartsAllPodsWithoutRecordLoss() {
    deployWithOlderSidecars();

    assertNoRecordLost();
  }

  /**
   * Tests that the cluster leaves the mesh and joins it again without a lost record. It joins with
   * sidecars of the older kind.
   */
  @Test
  @Order(9)
  @Repeat
  void leavesAndRejoinsMeshWithoutRecordLoss() {
    deploy(
        ephemeralByDefault(
            cluster(NAME)
                .zookeeper(3)
                .kafka(brokers -> brokers.brokers(2).topic(TOPIC).topic(TRAFFIC))
                .expose(nodePortPerBroker())
                .allow(ALLOWED)
                .build()));
    assertThat(nodes()).hasSize(5).noneMatch(IstioMeshTest::hasProxy);
    await(() -> outsideMesh.canWrite(bootstrap(), TOPIC));
    allowed.awaitAcknowledged(MORE_RECORDS);

    deployWithOlderSidecars();

    await(() -> !outsideMesh.canWrite(bootstrap(), TOPIC));
    assertNoRecordLost();
  }

  /** Tests that {@code verify()} fails as soon as pods outside the mesh can connect. */
  @Test
  @Order(10)
  void reportsPlaintextPortsWithoutPolicies() {
    VerificationReport strict = kafka.verify(Until.LIMIT).orThrow();

    assertThat(PlaintextProbes.of(strict))
        .allMatch(PlaintextProbes::isRefused)
        .extracting(ProbeResult::subject)
        .containsExactlyInAnyOrder(
            NAME + "-zookeeper tcp-client 2181",
            NAME + "-zookeeper tcp-peer 2888",
            NAME + "-zookeeper tcp-election 3888",
            NAME + "-broker tcp-client 9092",
            NAME + "-broker tcp-internal 9093");
    assertNoProbePodLeft();

    for (String kind : List.of("AuthorizationPolicy", "PeerAuthentication")) {
      real.client().genericKubernetesResources(SECURITY, kind).inNamespace(NAME).delete();
    }

    assertThat(PlaintextProbes.awaitOpen(kafka, 4))
        .contains(
            NAME + "-zookeeper tcp-client 2181",
            NAME + "-zookeeper tcp-election 3888",
            NAME + "-broker tcp-client 9092",
            NAME + "-broker tcp-internal 9093");
    assertNoProbePodLeft();
  }

  private void deployWithOlderSidecars() {
    Patches older =
        Patches.none()
            .patch(StatefulSet.class, NAME + "-broker", IstioMeshTest::withOlderSidecar)
            .patch(StatefulSet.class, NAME + "-zookeeper", IstioMeshTest::withOlderSidecar);

    real.target().patched(older).deploy(spec(istio(), ALLOWED)).close();

    assertThat(nodes()).hasSize(5).noneMatch(IstioMeshTest::hasNativeSidecar);
    assertThat(nodes())
        .allSatisfy(pod ->
            assertThat(pod.getSpec().getContainers())
                .extracting(Container::getName)
                .contains("istio-proxy"));
  }

  private void assertNoProbePodLeft() {
    assertThat(
            real.client()
                .pods()
                .inNamespace(NAME)
                .withLabel(InternalLabels.STRANGER_TO, NAME)
                .list()
                .getItems())
        .allMatch(pod -> pod.getMetadata().getDeletionTimestamp() != null);
  }

  private void assertNoRecordLost() {
    allowed.awaitAcknowledged(MORE_RECORDS);
    assertThat(allowed.lost(bootstrap(), TRAFFIC)).isEmpty();
    Verified.within(RECOVERY_LIMIT, kafka);
    allowed.startWriting(bootstrap(), TRAFFIC);
  }

  private void deploy(ClusterSpec spec) {
    real.target().deploy(spec).close();
  }

  private String bootstrap() {
    return kafka.bootstrapServers("client");
  }

  /** Starts a server in the pod that accepts connections and sends nothing. */
  private Pod startListening(ClientPod app) {
    Pod pod = app.pod();
    shell(pod)
        .run(
            "nohup nc -lk -p "
                + OTHER_PORT
                + " >/dev/null 2>&1 </dev/null &"
                + " until (exec 3<>/dev/tcp/127.0.0.1/"
                + OTHER_PORT
                + ") 2>/dev/null; do sleep 0.1; done");
    return pod;
  }

  /** A connection from one pod to a port of another. */
  private record Flow(Pod from, Pod to, int port) {
    boolean matches(TrafficEdge edge) {
      return edge.port() == port
          && PacketFilter.matches(edge.to(), to)
          && (PacketFilter.matches(edge.from(), from) || edge.from() instanceof Party.Outsiders);
    }

    String target() {
      return to.getStatus().getPodIP() + ":" + port;
    }

    @Override
    public String toString() {
      return from.getMetadata().getName() + " -> " + to.getMetadata().getName() + ":" + port;
    }
  }

  /**
   * Returns a command that prints the target if the connection is still open after six bytes and
   * three seconds. Six bytes are enough to distinguish TLS from other traffic. Every server waits
   * for more bytes, and a proxy closes the connection of an unauthorized client.
   */
  private static String connectCommand(Flow flow) {
    return "(exec 3<>/dev/tcp/%s/%d && printf '\\0\\0\\020\\0xx' >&3 && timeout 3 cat <&3 >/dev/null; [ $? = 124 ] && echo '[%s]') 2>/dev/null &\n"
        .formatted(flow.to().getStatus().getPodIP(), flow.port(), flow.target());
  }

  private Set<String> open(List<Flow> flows) {
    return flows.stream()
        .collect(Collectors.groupingBy(flow -> flow.from().getMetadata().getName()))
        .values()
        .stream()
        .flatMap(own -> {
          String script =
              own.stream().map(IstioMeshTest::connectCommand).collect(Collectors.joining());
          String open = shell(own.get(0).from()).run(script + "wait");
          return own.stream().filter(flow -> open.contains("[" + flow.target() + "]"));
        })
        .map(Flow::toString)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Returns the port on which only ZooKeeper's leader listens. */
  private int followersPort() {
    return kafka.plan().servers().get(0).peer().port();
  }

  private boolean isLeader(Pod pod) {
    return pod.getMetadata().getName().contains("-zookeeper-")
        && shell(pod)
            .run("exec 3<>/dev/tcp/127.0.0.1/2181; printf srvr >&3; timeout 5 cat <&3 || true")
            .contains("Mode: leader");
  }

  private Pod node(String suffix) {
    return nodes().stream()
        .filter(pod -> pod.getMetadata().getName().endsWith(suffix))
        .findFirst()
        .orElseThrow();
  }

  private List<Pod> nodes() {
    return real.client().pods().inNamespace(NAME).list().getItems();
  }

  /** Returns the UID and the restart counts of each pod by its name. */
  private Map<String, String> podStates() {
    return nodes().stream()
        .collect(
            Collectors.toMap(
                pod -> pod.getMetadata().getName(),
                pod ->
                    pod.getMetadata().getUid()
                        + pod.getStatus().getContainerStatuses().stream()
                            .map(status -> status.getName() + status.getRestartCount())
                            .toList(),
                (one, other) -> one,
                TreeMap::new));
  }

  private void delete(Pod pod) {
    String name = pod.getMetadata().getName();
    real.client().resource(pod).delete();
    real.client()
        .pods()
        .inNamespace(NAME)
        .withName(name)
        .waitUntilCondition(
            now -> now != null && !now.getMetadata().getUid().equals(pod.getMetadata().getUid()),
            RECOVERY_LIMIT.toMillis(),
            TimeUnit.MILLISECONDS);
  }

  private static StatefulSet withOlderSidecar(StatefulSet set) {
    set.getSpec().getTemplate().getMetadata().getAnnotations().put(NATIVE, "false");
    return set;
  }

  private static boolean hasNativeSidecar(Pod pod) {
    return pod.getSpec().getInitContainers().stream()
        .anyMatch(container ->
            container.getName().equals("istio-proxy")
                && Objects.equals(container.getRestartPolicy(), "Always"));
  }

  private static boolean hasProxy(Pod pod) {
    return Stream.concat(
            pod.getSpec().getInitContainers().stream(), pod.getSpec().getContainers().stream())
        .anyMatch(container -> container.getName().equals("istio-proxy"));
  }

  private static void await(BooleanSupplier condition) {
    long end = System.nanoTime() + CHANGE_LIMIT.toNanos();
    while (!condition.getAsBoolean()) {
      assertThat(System.nanoTime()).as("in time").isLessThan(end);
    }
  }

  private PodShell shell(Pod pod) {
    return new PodShell(
        real.client(), pod.getMetadata().getNamespace(), pod.getMetadata().getName());
  }
}
