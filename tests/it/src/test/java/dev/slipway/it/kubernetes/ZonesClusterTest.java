package dev.slipway.it.kubernetes;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.dsl.Slipway.persistent;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.SpreadSpec;
import dev.slipway.core.target.ClusterNode;
import dev.slipway.junit5.change.Ledger;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.TestCluster;
import dev.slipway.testing.Until;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;

/** Tests drains of Kubernetes nodes and the loss of a zone. Both affect all other pods. */
@Tag("cluster")
@Isolated
class ZonesClusterTest {
  @RegisterExtension private final RealCluster real = RealCluster.connect();

  /** Returns a cluster whose clients connect through the first Kubernetes node. */
  private ClusterSpec spec(String name, int brokers) {
    return cluster(name)
        .zookeeper(servers ->
            servers
                .servers(3)
                .storage(persistent("1Gi"))
                .placement(placement -> placement.spread(SpreadSpec.overZones(3))))
        .kafka(kafka ->
            kafka
                .brokers(brokers)
                .storage(persistent("1Gi"))
                .resources(resources -> resources.heap("256Mi"))
                .setting("replica.fetch.max.bytes", "100")
                .placement(placement -> placement.spread(SpreadSpec.overZones(3))))
        .expose(nodePortPerBroker().host(real.nodeAddresses().get(0)))
        .build();
  }

  @Test
  @Repeat
  void drainsOneNodeAfterOtherAndStartsAfterOutage() throws Exception {
    String name = real.registerNamespace("drained");
    try (KubernetesDeployment kafka = real.target().deploy(spec(name, 3));
        Ledger ledger = Ledger.open(kafka)) {
      List<String> nodes =
          IntStream.range(0, 3)
              .mapToObj(id ->
                  real.client()
                      .pods()
                      .inNamespace(name)
                      .withName(name + "-broker-" + id)
                      .get()
                      .getSpec()
                      .getNodeName())
              .toList();
      try (SlowFollowers followers = new SlowFollowers(kafka)) {
        assertThat(drain(nodes.get(0), name, "5m")).contains("drained");
        SlowFollowers.awaitLagging(real.client(), name, name + "-broker-0");

        assertThat(drain(nodes.get(1), name, "10s")).contains("disruption budget");

        followers.release();
      }
      assertThat(drain(nodes.get(1), name, "5m")).doesNotContain("unable to drain");
      assertThat(drain(nodes.get(2), name, "5m")).doesNotContain("unable to drain");
      ledger.awaitMore(100);
      ledger.check();

      real.client().pods().inNamespace(name).withGracePeriod(1).delete();
      real.target().deploy(spec(name, 3)).close();
      ledger.check();
    }
  }

  /** Drains the brokers of a node, lets the node take pods again, and returns the output. */
  private static String drain(String node, String cluster, String limit) throws IOException {
    try {
      return kubectl(
          "drain",
          node,
          "--pod-selector=slipway.dev/cluster=" + cluster,
          "--delete-emptydir-data",
          "--timeout=" + limit);
    } finally {
      kubectl("uncordon", node);
    }
  }

  private static String kubectl(String... arguments) throws IOException {
    Process process =
        new ProcessBuilder(
                Stream.concat(
                        Stream.of("kubectl", "--kubeconfig", TestCluster.kubeconfig().toString()),
                        Stream.of(arguments))
                    .toList())
            .redirectErrorStream(true)
            .start();
    return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }

  @Test
  @Repeat
  void adoptsRacksAndAcceptsRecordsWithoutOneZone() throws Exception {
    String name = real.registerNamespace("zones");
    ClusterSpec plain =
        cluster(spec(name, 6))
            .kafka(kafka -> kafka.topic("orders", topic -> topic.partitions(18)))
            .build();
    real.target().deploy(plain).close();
    // Kubernetes copies no such label to pods, so the brokers read it from the file.
    try (KubernetesDeployment kafka =
            real.target()
                .deploy(
                    cluster(plain)
                        .kafka(brokers -> brokers.rackLabel("kubernetes.io/hostname"))
                        .build());
        Admin admin = Admin.create(kafka.clientSettings())) {
      String node = real.client().nodes().list().getItems().get(2).getMetadata().getName();
      admin
          .createTopics(
              List.of(
                  new NewTopic(
                      "crowded",
                      Map.of(0, kafka.brokersInRack(node).stream().map(ClusterNode::id).toList()))))
          .all()
          .get();
      Until.met(
          () -> kafka.verify(Until.LIMIT).failures().toString().contains("crowded-0 is only in"));
      kafka.rebalance();
      kafka.verify(Until.LIMIT).orThrow();

      Map<String, Object> settings = new HashMap<>(kafka.clientSettings());
      settings.putAll(
          Map.of(
              "acks",
              "all",
              "request.timeout.ms",
              5_000,
              "socket.connection.setup.timeout.ms",
              2_000));
      try (NetworkFailure failure = NetworkFailure.of(real.client(), name, node, 120);
          KafkaProducer<String, String> producer =
              new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
        for (var sent :
            IntStream.range(0, 18)
                .mapToObj(partition ->
                    producer.send(new ProducerRecord<>("orders", partition, "key", "tea")))
                .toList()) {
          assertThat(sent.get().offset()).isZero();
        }
        // The first admin client may be connected to a broker that no longer answers.
        try (Admin later = Admin.create(settings)) {
          assertThat(later.describeCluster().nodes().get()).hasSize(4);
        }
        failure.awaitEnd();
      }
    }
  }
}
