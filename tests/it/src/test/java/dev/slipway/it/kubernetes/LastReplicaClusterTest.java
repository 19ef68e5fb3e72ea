package dev.slipway.it.kubernetes;

import static dev.slipway.core.model.StorageSpec.persistent;
import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.admin.internal.request.KafkaRequests;
import dev.slipway.admin.internal.request.TopicReader;
import dev.slipway.admin.internal.request.TopicWriter;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.dsl.NeedsKafka;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.testing.ManualShell;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.Until;
import java.io.ByteArrayInputStream;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Stops three brokers in turn, and starts the last one without its volume and with a copy. */
@Tag("cluster")
@Repeat
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "runs the commands with bash")
class LastReplicaClusterTest {
  private static final String DATA = "/var/lib/kafka/data";
  private static final TopicPartition LEDGER = new TopicPartition("ledger", 0);

  @RegisterExtension private final RealCluster real = RealCluster.connect();

  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({"zookeeper, 3.9.2", "secured, 3.9.2", "dedicated, 4.3.1"})
  void keepsRecordsOfLongestOtherReplica(String kind, String version) throws Exception {
    String name = real.registerNamespace("last-" + kind);
    ClusterSpec spec = spec(name, kind, version);
    try (KubernetesDeployment kafka = real.target().deploy(spec)) {
      try (Admin admin = Admin.create(kafka.clientSettings())) {
        // With a higher minimum, Kafka 4 would keep the second broker eligible.
        new TopicWriter(KafkaRequests.of(admin))
            .create(
                new NewTopic(LEDGER.topic(), Map.of(0, List.of(0, 1, 2)))
                    .configs(Map.of("min.insync.replicas", "1")));
      }
      PodShell last = new PodShell(real.client(), name, name + "-broker-2");
      write(kafka);
      String copy = last.run("tar -C " + DATA + " -Sczf - logs | base64 -w0");
      kafka.broker(0).stop();
      write(kafka);
      kafka.broker(1).stop();
      loseVolume(kafka, name);

      assertThatThrownBy(() -> real.target().deploy(spec))
          .isInstanceOf(NotReadyException.class)
          .hasMessageContainingAll("ledger-0", "recoverPartitions()");
      assertThat(kafka.diagnose().losses())
          .singleElement()
          .asString()
          .contains(name + "-broker-2", "ledger-0");
      ManualShell manual = new ManualShell(folder).replacing("orders", name);
      assertThat(manual.run("offline-partitions.md", "Check"))
          .contains("wait with empty volumes", "ledger-0");

      real.client()
          .pods()
          .inNamespace(name)
          .withName(last.pod())
          .file("/tmp/copy")
          .upload(new ByteArrayInputStream(Base64.getDecoder().decode(copy)));
      last.run("rm -rf " + DATA + "/logs; tar -C " + DATA + " -xzf /tmp/copy");
      kafka.broker(2).kill();
      assertThatThrownBy(() -> real.target().deploy(spec))
          .isInstanceOf(NotReadyException.class)
          .hasMessageContainingAll("outdated volumes", "ledger-0", "recoverPartitions()");
      if (kind.equals("dedicated")) {
        // The broker has no pod, as after the loss of a machine with a local volume.
        loseVolume(kafka, name);
      }
      if (kind.equals("secured")) {
        followRunbookForStaleVolume(manual);
      } else {
        assertThat(kafka.recoverPartitions()).contains("ledger-0");
        real.target().deploy(spec).close();
      }

      assertThat(kafka.verify(Until.LIMIT).orThrow().notes())
          .noneMatch(note -> note.contains("specification"));
      try (Admin admin = Admin.create(kafka.clientSettings())) {
        assertThat(
                admin
                    .listOffsets(Map.of(LEDGER, OffsetSpec.latest()))
                    .partitionResult(LEDGER)
                    .get()
                    .offset())
            .isEqualTo(20);
        assertThat(
                TopicReader.ids(
                    new TopicReader(KafkaRequests.of(admin))
                        .describe(LEDGER.topic())
                        .partitions()
                        .get(0)
                        .replicas()))
            .containsExactly(0, 1, 2);
      }
      assertThat(real.target().diff(spec).isEmpty()).isTrue();
    }
  }

  /**
   * Tests a new volume under KRaft. The controller elects a replica when it unfences the broker,
   * but only if the broker has reported the replica's new log directory by then. Both orders occur.
   */
  @Test
  void continuesPartitionWithSingleReplica() throws Exception {
    String name = real.registerNamespace("last-single");
    // On a slow machine, Kafka would otherwise elect the replica before the test does.
    ClusterSpec spec =
        cluster(spec(name, "combined", "3.9.2"))
            .kafka(kafka -> kafka.setting("auto.leader.rebalance.enable", "false"))
            .build()
            .editTopic(LEDGER.topic(), topic -> topic.partitions(3).replicas(1));
    try (KubernetesDeployment kafka = real.target().deploy(spec)) {
      loseVolume(kafka, name);
      real.target().deploy(spec).close();
      ManualShell manual = new ManualShell(folder).replacing("orders", name);

      List<String> offline = withoutLeader(kafka);
      System.out.println("Partitions without a leader on the new volume: " + offline);
      if (!offline.isEmpty()) {
        assertThat(kafka.verify().failures())
            .singleElement()
            .asString()
            .contains("partitions without a leader: " + offline.get(0));
        String elections = manual.run("lost-volume.md", "Step 3: Elect the missing leaders");
        assertThat(elections).contains("broker 2 becomes its leader; any records from offset 0");
      }
      assertThat(kafka.recoverPartitions()).isEqualTo(offline);

      manual.follow("lost-volume.md", "Step 4: Verify the cluster");
      assertThat(withoutLeader(kafka)).isEmpty();
    }
  }

  private static List<String> withoutLeader(KubernetesDeployment kafka) {
    try (Admin admin = Admin.create(kafka.clientSettings())) {
      return new TopicReader(KafkaRequests.of(admin))
          .describe(LEDGER.topic()).partitions().stream()
              .filter(partition -> TopicReader.leader(partition) < 0)
              .map(partition -> LEDGER.topic() + "-" + partition.partition())
              .toList();
    }
  }

  private static void followRunbookForStaleVolume(ManualShell manual) throws Exception {
    String page = "stale-volume.md";
    assertThat(manual.run(page, "Check")).contains("wait with outdated volumes", "ledger-0");
    assertThat(manual.run(page, "Step 2: Review the elections"))
        .contains("Partition ledger-0: broker 1 becomes its leader");
    manual.run(page, "Step 3: Elect the leaders");
    manual.follow(page, "Step 4: Apply the stored specification");
    manual.follow(page, "Step 5: Verify the cluster");
  }

  private void loseVolume(KubernetesDeployment kafka, String name) {
    kafka.broker(2).kill();
    real.client()
        .persistentVolumeClaims()
        .inNamespace(name)
        .withName("data-" + name + "-broker-2")
        .withTimeoutInMillis(Until.LIMIT.toMillis())
        .delete();
  }

  private static ClusterSpec spec(String name, String kind, String version) {
    NeedsKafka quorum =
        switch (kind) {
          case "zookeeper" ->
              cluster(name).zookeeper(servers -> servers.servers(1).storage(persistent("1Gi")));
          case "dedicated" ->
              cluster(name)
                  .kraft(controllers -> controllers.controllers(1).storage(persistent("1Gi")));
          default -> cluster(name).kraft();
        };
    ClusterSpec spec =
        quorum
            .kafka(kafka ->
                kafka
                    .brokers(3)
                    .version(version)
                    .storage(persistent("1Gi"))
                    .resources(resources -> resources.heap("320Mi")))
            .build();
    return kind.equals("secured") ? cluster(spec).secured().build() : spec;
  }

  private static void write(KubernetesDeployment kafka) throws Exception {
    try (KafkaProducer<String, String> producer =
        new KafkaProducer<>(
            kafka.clientSettings(), new StringSerializer(), new StringSerializer())) {
      for (int record = 0; record < 10; record++) {
        producer.send(new ProducerRecord<>(LEDGER.topic(), "x")).get();
      }
    }
  }
}
