package dev.slipway.it.kubernetes;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.dsl.Slipway.persistent;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.monitoring.Dashboards;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.Until;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Tests metrics, consumer lag, alerts and dashboards of a real cluster with a real Prometheus.
 * {@link KraftMeshTest} tests that metrics are scraped, and {@code AlertRulesTest} tests the
 * alerts.
 */
@Tag("cluster")
@Repeat
@Isolated("disables the network of a Kubernetes node")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class MonitoringClusterTest {
  private static final String NAME = "measured";
  private static final String TOPIC = "orders";
  private static final Set<String> NO_ALERTS = Set.of();

  /** Long enough for the session of the leader to expire and another leader to be elected. */
  private static final int FAILURE_SECONDS = 45;

  private final RealCluster real = RealCluster.connect();
  private KubernetesDeployment kafka;
  private PrometheusQueries prometheus;
  private TestClients clients;

  @BeforeAll
  void deploy() {
    real.registerNamespace(NAME);
    kafka = target(NAME).deploy(spec());
    prometheus = new PrometheusQueries(kafka.prometheus());
    clients = new TestClients(kafka.bootstrapServers());
  }

  @AfterAll
  void end() {
    if (clients != null) {
      clients.close();
    }
    if (kafka != null) {
      kafka.close();
    }
    real.close();
  }

  private KubernetesTarget target(String namespace) {
    return real.target().patched(RealCluster.restrictedNamespaces(namespace));
  }

  private static ClusterSpec spec() {
    return cluster(NAME)
        .zookeeper(3)
        .kafka(kafka ->
            kafka
                .brokers(3)
                .storage(persistent("40Mi"))
                .setting("log.segment.bytes", "1048576")
                .topic(TOPIC, topic -> topic.partitions(3).replicas(3)))
        .monitoring(m ->
            m.consumerLag()
                .dashboards()
                .operator()
                .prometheus(p ->
                    p.version(PrometheusQueries.VERSION)
                        .storage("1Gi")
                        .interval(Duration.ofSeconds(1))
                        .patience(Duration.ofSeconds(5))))
        .build();
  }

  @Test
  @Order(1)
  void providesAllMetricsWithoutAlerts() throws Exception {
    kafka.verify(Until.LIMIT).orThrow();
    int written = real.writes();
    target(NAME).deploy(spec()).close();
    assertThat(real.writes()).isEqualTo(written);

    checkConfiguration();
    clients.write(100);
    clients.read();
    assertThat(queriesWithoutSeries()).isEmpty();
    assertNoAlerts();
  }

  @Test
  @Order(2)
  void alertsForStoppedNodes() {
    kafka.broker(2).stop();
    assertAlerts("KafkaBrokerDown");
    kafka.broker(2).start();
    assertNoAlerts();

    kafka.server(1).stop();
    assertAlerts("ZooKeeperQuorumIncomplete");
    kafka.server(1).start();
    assertNoAlerts();
  }

  @Test
  @Order(3)
  void alertsForUnreachableKubernetesNode() throws Exception {
    real.createNamespace("measured-cut");
    try (NetworkFailure networkFailure =
        NetworkFailure.of(
            real.client(), "measured-cut", kubernetesNodeWithoutMonitoring(), FAILURE_SECONDS)) {
      assertAlerts("KafkaBrokerDown", "ZooKeeperQuorumIncomplete");
      networkFailure.awaitEnd();
    }
    assertNoAlerts();
  }

  @Test
  @Order(4)
  void alertsForGrowingConsumerLag() throws Exception {
    clients.writeSlowly();
    assertAlerts("KafkaConsumerLagGrows");
    clients.stopWriting();
    clients.read();
    assertNoAlerts();
  }

  @Test
  @Order(5)
  void alertsForNearlyFullVolume() {
    clients.write(35_000);
    clients.read();
    assertAlerts("KafkaDiskNearlyFull");
  }

  private void assertNoAlerts() {
    assertThat(PrometheusQueries.await(NO_ALERTS, prometheus::firing)).isEmpty();
  }

  /** Waits for these alerts and checks that there are no others. */
  private void assertAlerts(String... alerts) {
    assertThat(PrometheusQueries.await(Set.of(alerts), prometheus::firing))
        .containsExactlyInAnyOrder(alerts);
  }

  /**
   * Returns a Kubernetes node that runs nodes of the cluster, but neither Prometheus nor the
   * exporter of the consumer lag.
   */
  private String kubernetesNodeWithoutMonitoring() {
    List<Pod> pods = real.client().pods().inNamespace(NAME).list().getItems();
    Set<String> monitoringNodes =
        pods.stream()
            .filter(pod -> !isClusterNode(pod))
            .map(pod -> pod.getSpec().getNodeName())
            .collect(Collectors.toSet());
    return pods.stream()
        .filter(MonitoringClusterTest::isClusterNode)
        .map(pod -> pod.getSpec().getNodeName())
        .filter(node -> !monitoringNodes.contains(node))
        .findFirst()
        .orElseThrow();
  }

  private static boolean isClusterNode(Pod pod) {
    return pod.getMetadata().getName().matches("measured-(broker|zookeeper)-\\d");
  }

  /** Checks the configuration with the tool of Prometheus itself. */
  private void checkConfiguration() {
    PodShell shell = new PodShell(real.client(), NAME, NAME + "-prometheus-0");
    assertThat(shell.run("sh", "promtool check config /etc/slipway/prometheus.yml"))
        .contains("SUCCESS");
  }

  /** Returns the queries of all dashboards that have no result. */
  private List<String> queriesWithoutSeries() throws IOException {
    List<String> queries = new ArrayList<>();
    Map<String, String> files = Dashboards.of(kafka.plan()).files();
    assertThat(files).hasSize(3);
    for (String dashboard : files.values()) {
      for (JsonNode panel : new ObjectMapper().readTree(dashboard).path("panels")) {
        queries.add(panel.path("targets").path(0).path("expr").asText());
      }
    }
    assertThat(queries).hasSizeGreaterThan(20);
    return PrometheusQueries.await(
        List.of(),
        () ->
            queries.stream()
                .filter(query -> prometheus.series(query.replace("$__rate_interval", "10s")) == 0)
                .toList());
  }

  @Test
  @Order(6)
  void enablesAndDisablesMonitoringOfRunningCluster() {
    real.registerNamespace("watched");
    ClusterSpec plain =
        cluster("watched")
            .kraft(kraft -> kraft.controllers(1).storage(persistent("1Gi")))
            .kafka(kafka -> kafka.brokers(1).storage(persistent("1Gi")).topic(TOPIC))
            .build();
    ClusterSpec measured =
        cluster(plain)
            .monitoring(m ->
                m.consumerLag()
                    .prometheus(p -> p.version(PrometheusQueries.VERSION).interval(second())))
            .build();
    KubernetesTarget target = target("watched");
    target.deploy(plain).close();

    assertThat(target.diff(measured).explain())
        .contains("restart controllers", "restart brokers", "apply monitoring");
    try (KubernetesDeployment watched = target.deploy(measured)) {
      watched.verify(Until.LIMIT).orThrow();
    }
    assertThat(target.diff(plain).explain())
        .contains("restart brokers", "remove StatefulSet watched/watched-prometheus");
    target.deploy(plain).close();

    assertThat(real.client().apps().deployments().inNamespace("watched").list().getItems())
        .isEmpty();
    assertThat(real.client().apps().statefulSets().inNamespace("watched").list().getItems())
        .hasSize(2);
    assertThat(target.diff(plain).isEmpty()).isTrue();
  }

  private static Duration second() {
    return Duration.ofSeconds(1);
  }

  /** A producer and a consumer group that reads its records. */
  private static final class TestClients implements AutoCloseable {
    private final KafkaProducer<byte[], byte[]> producer;
    private final KafkaConsumer<String, String> consumer;
    private volatile boolean slow;
    private Thread writer = new Thread(() -> {});

    TestClients(String bootstrap) {
      producer =
          new KafkaProducer<>(
              Map.of("bootstrap.servers", bootstrap),
              new ByteArraySerializer(),
              new ByteArraySerializer());
      consumer =
          new KafkaConsumer<>(
              Map.of(
                  "bootstrap.servers",
                  bootstrap,
                  "group.id",
                  "shop",
                  "auto.offset.reset",
                  "earliest"),
              new StringDeserializer(),
              new StringDeserializer());
      consumer.subscribe(List.of(TOPIC));
    }

    void write(int records) {
      List<Future<RecordMetadata>> sent = new ArrayList<>();
      for (int i = 0; i < records; i++) {
        sent.add(producer.send(new ProducerRecord<>(TOPIC, i % 3, null, new byte[1_024])));
      }
      for (Future<RecordMetadata> each : sent) {
        try {
          each.get();
        } catch (InterruptedException | ExecutionException e) {
          throw new AssertionError("a record was refused", e);
        }
      }
    }

    void writeSlowly() {
      slow = true;
      writer =
          new Thread(() -> {
            while (slow) {
              write(3);
              LockSupport.parkNanos(100_000_000);
            }
          });
      writer.start();
    }

    void stopWriting() throws InterruptedException {
      slow = false;
      writer.join();
    }

    /** Reads all records and commits the offsets. */
    void read() {
      boolean behind = true;
      while (behind) {
        consumer.poll(Duration.ofMillis(200));
        behind =
            consumer.assignment().isEmpty()
                || consumer.endOffsets(consumer.assignment()).entrySet().stream()
                    .anyMatch(end -> consumer.position(end.getKey()) < end.getValue());
      }
      consumer.commitSync();
    }

    @Override
    public void close() {
      slow = false;
      consumer.close(Duration.ofSeconds(5));
      producer.close(Duration.ofSeconds(5));
    }
  }
}
