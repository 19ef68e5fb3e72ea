package dev.slipway.it.kubernetes;

import static dev.slipway.dsl.Slipway.serviceAccount;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.model.ServiceAccount;
import dev.slipway.core.plan.TrafficEdge;
import dev.slipway.it.embedded.MetadataMode;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.testing.Repeat;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests between real pods that a cluster needs exactly the connections of the plan's traffic graph.
 * {@link IstioMeshTest} tests it with the proxies of a mesh.
 */
@Tag("cluster")
@Isolated("drops packets")
@Repeat
class TrafficGraphClusterTest {
  private static final String NAME = "graph";
  private static final String APPS = "graph-apps";
  private static final String TOPIC = "orders";
  private static final String TOOLS = "apache/kafka:3.9.2";
  private static final ServiceAccount ALLOWED = serviceAccount("orders", APPS);
  private static final ServiceAccount UNAUTHORIZED = serviceAccount("stranger", APPS);
  private static final Duration RECOVERY_LIMIT = Duration.ofMinutes(5);

  @RegisterExtension final RealCluster real = RealCluster.connect();

  /** A connection from one pod to a port of another. */
  private record Flow(Pod from, Pod to, int port) {
    String target() {
      return to.getStatus().getPodIP() + ":" + port;
    }

    @Override
    public String toString() {
      return from.getMetadata().getName() + " -> " + to.getMetadata().getName() + ":" + port;
    }
  }

  @ParameterizedTest
  @MethodSource("dev.slipway.it.embedded.MetadataMode#zooKeeper")
  void containsExactlyTheNeededConnections(MetadataMode mode) {
    real.registerNamespace(NAME);
    real.createNamespace(APPS);
    createClientPod(ALLOWED);
    createClientPod(UNAUTHORIZED);
    NodeShell nodeShell = new NodeShell(real.client(), APPS);
    try (KubernetesDeployment kafka =
            real.target()
                .deploy(
                    mode.begin(NAME, 3)
                        .kafka(brokers -> brokers.brokers(3).topic(TOPIC))
                        .allow(ALLOWED)
                        .build());
        PacketFilter filter = new PacketFilter(nodeShell)) {
      List<TrafficEdge> graph = kafka.plan().traffic();
      List<Flow> flows = flows(graph);

      filter.allow(graph, pods().toList());
      restartInPlace();
      Verified.within(RECOVERY_LIMIT, kafka);

      assertThat(dropped(flows)).isEqualTo(notAllowed(graph, flows)).isNotEmpty();
      shell(ALLOWED).run(produce(kafka, "hello"));
      assertThat(shell(ALLOWED).run(consume(kafka))).contains("hello");
      assertThatThrownBy(() -> shell(UNAUTHORIZED).run(produce(kafka, "intruder")))
          .isInstanceOf(AssertionError.class)
          .hasMessageContaining("ERROR");

      assertThat(graph).isNotEmpty();
      for (TrafficEdge edge : graph) {
        List<TrafficEdge> rest = graph.stream().filter(other -> !other.equals(edge)).toList();
        filter.allow(rest, pods().toList());

        assertThat(dropped(flows)).as("without %s", edge).isEqualTo(notAllowed(rest, flows));
      }
      filter.allow(graph, pods().toList());
      Verified.within(RECOVERY_LIMIT, kafka);
    }
  }

  /** Restarts the processes of all nodes in their pods, which keep their addresses. */
  private void restartInPlace() {
    List<Pod> nodes = pods(NAME).toList();
    nodes.forEach(pod -> shell(pod).run("kill 1"));
    nodes.forEach(pod ->
        real.client()
            .resource(pod)
            .waitUntilCondition(
                now -> now.getStatus().getContainerStatuses().get(0).getRestartCount() > 0,
                RECOVERY_LIMIT.toMillis(),
                TimeUnit.MILLISECONDS));
  }

  /** Returns the connections whose packets are dropped. */
  private Set<String> dropped(List<Flow> flows) {
    return flows.stream()
        .collect(Collectors.groupingBy(flow -> flow.from().getMetadata().getName()))
        .values()
        .parallelStream()
        .flatMap(own -> {
          String script =
              own.stream()
                  .map(TrafficGraphClusterTest::connectCommand)
                  .collect(Collectors.joining());
          String dropped = shell(own.get(0).from()).run(script + "wait");
          return own.stream().filter(flow -> dropped.contains("[" + flow.target() + "]"));
        })
        .map(Flow::toString)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /**
   * Returns a command that prints the target if no packet comes back. A closed port would refuse
   * the connection at once.
   */
  private static String connectCommand(Flow flow) {
    return "(timeout 2 bash -c '</dev/tcp/%s/%d' 2>/dev/null; [ $? = 124 ] && echo '[%s]') &\n"
        .formatted(flow.to().getStatus().getPodIP(), flow.port(), flow.target());
  }

  private static Set<String> notAllowed(List<TrafficEdge> graph, List<Flow> flows) {
    return flows.stream()
        .filter(flow -> graph.stream().noneMatch(edge -> matches(edge, flow)))
        .map(Flow::toString)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static boolean matches(TrafficEdge edge, Flow flow) {
    return edge.port() == flow.port()
        && PacketFilter.matches(edge.from(), flow.from())
        && PacketFilter.matches(edge.to(), flow.to());
  }

  /** Returns the connections from every pod to every port of every other node. */
  private List<Flow> flows(List<TrafficEdge> graph) {
    List<Pod> all = pods().toList();
    return all.stream()
        .flatMap(from ->
            all.stream()
                .filter(to -> !to.equals(from))
                .flatMap(to ->
                    graph.stream()
                        .filter(edge -> PacketFilter.matches(edge.to(), to))
                        .map(TrafficEdge::port)
                        .distinct()
                        .map(port -> new Flow(from, to, port))))
        .toList();
  }

  private static String produce(KubernetesDeployment kafka, String record) {
    return ("echo %s | timeout 30 /opt/kafka/bin/kafka-console-producer.sh --bootstrap-server %s"
            + " --topic %s --producer-property acks=all --producer-property max.block.ms=10000"
            + " --producer-property delivery.timeout.ms=10000"
            + " --producer-property request.timeout.ms=5000 2>&1 | tee /tmp/said;"
            + " ! grep -q ERROR /tmp/said")
        .formatted(record, kafka.bootstrapServers("client"), TOPIC);
  }

  private static String consume(KubernetesDeployment kafka) {
    return ("timeout 60 /opt/kafka/bin/kafka-console-consumer.sh --bootstrap-server %s --topic %s"
            + " --from-beginning --max-messages 1")
        .formatted(kafka.bootstrapServers("client"), TOPIC);
  }

  /** Creates a pod of an application with its own service account. */
  private void createClientPod(ServiceAccount account) {
    real.client()
        .resource(
            new ServiceAccountBuilder()
                .withNewMetadata()
                .withNamespace(account.namespace())
                .withName(account.name())
                .endMetadata()
                .build())
        .create();
    real.client()
        .resource(
            new PodBuilder()
                .withNewMetadata()
                .withNamespace(account.namespace())
                .withName(account.name())
                .endMetadata()
                .withNewSpec()
                .withServiceAccountName(account.name())
                .withTerminationGracePeriodSeconds(0L)
                .addNewContainer()
                .withName("app")
                .withImage(TOOLS)
                .withCommand("sleep", "infinity")
                .endContainer()
                .endSpec()
                .build())
        .create();
    real.client()
        .pods()
        .inNamespace(account.namespace())
        .withName(account.name())
        .waitUntilReady(5, TimeUnit.MINUTES);
  }

  private PodShell shell(ServiceAccount account) {
    return new PodShell(real.client(), account.namespace(), account.name());
  }

  private PodShell shell(Pod pod) {
    return new PodShell(
        real.client(), pod.getMetadata().getNamespace(), pod.getMetadata().getName());
  }

  private Stream<Pod> pods() {
    return Stream.concat(
        pods(NAME), pods(APPS).filter(pod -> !Boolean.TRUE.equals(pod.getSpec().getHostNetwork())));
  }

  private Stream<Pod> pods(String namespace) {
    return real.client().pods().inNamespace(namespace).list().getItems().stream();
  }
}
