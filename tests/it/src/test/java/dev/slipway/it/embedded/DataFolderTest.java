package dev.slipway.it.embedded;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.testing.Clients;
import dev.slipway.testing.OtherJvm;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.Until;
import dev.slipway.verify.existing.ExistingCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that data in a folder of the user outlives its cluster, and that one cluster at a time uses
 * it.
 */
@Tag("thorough")
class DataFolderTest {
  private final Path temp;

  DataFolderTest(@TempDir Path temp) {
    this.temp = temp;
  }

  @Test
  void reusesDataOfClosedCluster() throws Exception {
    EmbeddedTarget target = Layout.PROCESS_PER_NODE.target().dataIn(temp.resolve("new/data"));
    ClusterSpec spec = Program.spec(FreePorts.base(1));
    String identity;
    try (EmbeddedDeployment kafka = target.deploy(spec)) {
      assertThat(kafka.folder()).isEqualTo(temp.resolve("new/data").toRealPath());
      Clients.write(kafka.bootstrapServers(), "kept", "hello", "world");
      identity = id(kafka);
    }
    Path snapshots = temp.resolve("new/data/program-zookeeper-0/data/version-2");
    for (int older = 1; older < 5; older++) {
      Files.copy(snapshots.resolve("snapshot.0"), snapshots.resolve("snapshot." + older));
    }

    try (EmbeddedDeployment kafka = target.deploy(spec)) {
      Until.met(() -> Files.notExists(snapshots.resolve("snapshot.1")));
      assertThat(Clients.read(kafka.bootstrapServers(), "kept", 2))
          .containsExactly("hello", "world");
      assertThat(id(kafka)).isEqualTo(identity);
      kafka.verify().orThrow();
    }
    assertThat(temp.resolve("new/data/program-broker-0/node.log")).isNotEmptyFile();
  }

  @Test
  @Repeat
  void reusesDataOfKilledProgram() throws Exception {
    Layout layout = Layout.ONE_PROCESS;
    int base = FreePorts.base(1);
    EmbeddedTarget target = layout.target().dataIn(temp.resolve("data"));
    try (OtherJvm program =
        Program.start(temp, layout, Program.State.UP, base, temp.resolve("data"))) {
      String bootstrap = program.line().split(",", -1)[0];
      Clients.write(bootstrap, "kept", "hello");
      assertThatThrownBy(() -> target.deploy(Program.spec(base)))
          .isInstanceOf(IllegalStateException.class)
          .hasMessageContaining("in use by a cluster of another process");

      program.process().destroyForcibly();
      program.process().waitFor();
    }

    // Starts at once: remains of the killed program must not disturb the new cluster.
    try (EmbeddedDeployment kafka = target.deploy(Program.spec(base))) {
      assertThat(Clients.read(kafka.bootstrapServers(), "kept", 1)).containsExactly("hello");
      kafka.verify().orThrow();
    }
  }

  @Test
  void refusesFolderOfAnotherCluster() throws Exception {
    EmbeddedTarget target = EmbeddedTarget.create().dataIn(temp);
    ClusterSpec spec = Program.spec(FreePorts.base(1));
    ClusterSpec other = cluster("other").kraft().kafka(1).build();
    try (EmbeddedDeployment kafka = target.deploy(spec)) {
      assertThatThrownBy(() -> target.deploy(other))
          .isInstanceOf(IllegalStateException.class)
          .hasMessageContaining("The data folder " + temp.toRealPath())
          .hasMessageContaining("in use by a cluster of this JVM");
      Clients.write(kafka.bootstrapServers(), "kept", "hello");
    }

    assertThatThrownBy(() -> target.deploy(other))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining(" holds data of another cluster\n")
        .hasMessageContaining("  - name: other (expected: program)\n")
        .hasMessageContaining(
            "  - metadata quorum: 1 broker in combined mode (expected: 1 ZooKeeper server, as when the data was written)\n");

    try (EmbeddedDeployment kafka = target.deploy(spec)) {
      assertThat(Clients.read(kafka.bootstrapServers(), "kept", 1)).containsExactly("hello");
    }
  }

  @Test
  void acceptsFolderAfterFailedStart() throws Exception {
    Path note = Files.writeString(temp.resolve("note"), "mine");
    EmbeddedTarget target = EmbeddedTarget.create().dataIn(temp);
    ClusterSpec failing =
        cluster("failing")
            .kraft()
            .kafka(kafka -> kafka.brokers(3).setting("metric.reporters", "com.example.None"))
            .build();
    assertThatThrownBy(() -> target.deploy(failing))
        .isInstanceOf(NotReadyException.class)
        .satisfies(hasCode(FailureCode.NODES_NOT_READY));

    assertThat(temp.resolve("failing-broker-0/node.log")).content().contains("com.example.None");
    assertThat(temp.resolve("failing-broker-0/data")).doesNotExist();
    assertThat(note).hasContent("mine");
    target.deploy(cluster("other").zookeeper(1).kafka(1).build()).close();
  }

  /** The folder is marked before the brokers get their topics, and again afterwards. */
  @Test
  void continuesGrowthThatHasFailedAfterNodesStarted() throws Exception {
    EmbeddedTarget target = EmbeddedTarget.create().dataIn(temp);
    ClusterSpec one = cluster("half").kraft(1).kafka(1).build();
    ClusterSpec two = cluster(one).kafka(kafka -> kafka.brokers(2)).build();
    try (EmbeddedDeployment kafka = target.deploy(one)) {
      Clients.write(kafka.bootstrapServers(), "kept", "hello");
    }

    assertThatThrownBy(
            () -> target.deploy(two.editTopic("bad", topic -> topic.setting("no.such", "1"))))
        .hasMessageContaining("no.such");

    assertThatThrownBy(() -> target.deploy(one)).hasMessageContaining("expected: at least 2");
    try (EmbeddedDeployment kafka = target.deploy(two);
        var admin = Clients.admin(kafka.bootstrapServers())) {
      assertThat(admin.describeTopics(List.of("kept")).allTopicNames().get().values())
          .flatMap(TopicDescription::partitions)
          .isNotEmpty()
          .allMatch(partition -> partition.replicas().size() == 2);
    }
  }

  @Test
  void upgradesFeaturesOfExistingData() throws Exception {
    ClusterSpec older =
        cluster("older").kraft().kafka(kafka -> kafka.brokers(1).version("3.9.2")).build();
    ClusterSpec newer = cluster(older).kafka(kafka -> kafka.version("4.3.1")).build();
    EmbeddedTarget target = EmbeddedTarget.create().dataIn(temp.resolve("upgraded"));
    target.deploy(older).close();

    try (EmbeddedDeployment upgraded = target.deploy(newer);
        EmbeddedDeployment made = EmbeddedTarget.create().deploy(newer)) {
      assertThat(features(upgraded))
          .isEqualTo(features(made))
          .containsKeys("metadata.version", "group.version", "share.version");
    }
  }

  private static Map<String, Short> features(EmbeddedDeployment kafka) throws Exception {
    try (var admin = Clients.admin(kafka.bootstrapServers())) {
      return admin
          .describeFeatures()
          .featureMetadata()
          .get()
          .finalizedFeatures()
          .entrySet()
          .stream()
          .collect(
              Collectors.toMap(Map.Entry::getKey, feature -> feature.getValue().maxVersionLevel()));
    }
  }

  /**
   * Tests the changes that a cluster on Kubernetes goes through, with the cluster stopped during
   * each change.
   */
  @Test
  @Repeat
  void scalesUpgradesAndRestoresCluster(@TempDir Path backup) throws Exception {
    EmbeddedTarget target = EmbeddedTarget.create().dataIn(temp.resolve("growing"));
    ClusterSpec young =
        cluster("growing").kraft(1).kafka(kafka -> kafka.brokers(1).version("3.9.2")).build();
    try (EmbeddedDeployment kafka = target.deploy(young)) {
      Clients.write(kafka.bootstrapServers(), "kept", "hello");
    }
    ClusterSpec grown =
        cluster(young)
            .kafka(kafka -> kafka.version("4.3.1").brokers(2).setting("log.retention.hours", "24"))
            .build();
    ClusterSpec failing =
        cluster(grown)
            .kafka(kafka -> kafka.setting("metric.reporters", "com.example.None"))
            .build();
    assertThatThrownBy(() -> target.deploy(failing))
        .isInstanceOf(NotReadyException.class)
        .satisfies(hasCode(FailureCode.NODES_NOT_READY))
        .hasMessageContaining("com.example.None");
    // The nodes of the failed deployment never used the data, so the older specification is still
    // accepted.
    target.deploy(young).close();

    try (EmbeddedDeployment kafka = target.deploy(grown)) {
      kafka.verify().orThrow();
      assertThat(Clients.read(kafka.bootstrapServers(), "kept", 1)).containsExactly("hello");
      kafka.broker(1).stop();
      Clients.write(kafka.bootstrapServers(), "kept", "there?");
      kafka.broker(1).start();
      kafka.backup().to(backup);
    }

    assertThatThrownBy(() -> target.deploy(young))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("  - brokers: 1 (expected: at least 2, since each has data)\n")
        .hasMessageContaining("  - Kafka: 3.9 (expected: at least 4.3, which wrote the data)\n");
    try (EmbeddedDeployment kafka = EmbeddedTarget.create().deploy(young)) {
      kafka.restore().from(backup);
      // The group continues after the records that it had read.
      assertThat(Clients.read(kafka.bootstrapServers(), "kept", 1)).containsExactly("there?");
    }
  }

  /**
   * Tests the minimum of in-sync replicas after brokers were added. Kafka 4.1 and later store it in
   * the metadata, where it takes precedence over configuration files.
   */
  @Repeat
  @Test
  void updatesMinInsyncReplicasAfterAddingBrokers() throws Exception {
    EmbeddedTarget target = EmbeddedTarget.create().dataIn(temp.resolve("minimum"));
    ClusterSpec one =
        cluster("minimum").kraft(1).kafka(kafka -> kafka.brokers(1).version("4.3.1")).build();
    target.deploy(one).close();

    try (EmbeddedDeployment kafka =
            target.deploy(cluster(one).kafka(brokers -> brokers.brokers(3)).build());
        var admin = Clients.admin(kafka.bootstrapServers())) {
      ConfigResource broker = new ConfigResource(ConfigResource.Type.BROKER, "2");
      assertThat(admin.describeConfigs(List.of(broker)).all().get())
          .extractingByKey(broker)
          .extracting(config -> config.get("min.insync.replicas").value())
          .isEqualTo("2");
    }
  }

  private static String id(EmbeddedDeployment kafka) throws Exception {
    try (var admin = Clients.admin(kafka.bootstrapServers())) {
      return admin.describeCluster().clusterId().get();
    }
  }

  @Test
  void appliesChangedTopics(@TempDir Path folder) throws Exception {
    EmbeddedTarget kept = EmbeddedTarget.create().dataIn(folder);
    ClusterSpec first =
        cluster("kept")
            .kraft()
            .kafka(kafka ->
                kafka.brokers(1).topic("orders", topic -> topic.setting("retention.ms", "1000000")))
            .build();
    kept.deploy(first).close();
    ClusterSpec second =
        cluster(first)
            .kafka(kafka ->
                kafka.topic(
                    "orders",
                    topic -> topic.partitions(3).replicas(1).setting("cleanup.policy", "compact")))
            .build();

    try (EmbeddedDeployment kafka = kept.deploy(second)) {
      assertThat(ExistingCluster.of(kafka.clientSettings()).read().spec().kafka().topics())
          .isEqualTo(second.kafka().topics());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"topics", "tls/ca-key.pem"})
  void keepsFilesOfUser(String name, @TempDir Path own) throws Exception {
    Files.createDirectories(own.resolve("tls"));
    Path file = Files.writeString(own.resolve(name), "mine");

    assertThatThrownBy(() ->
            EmbeddedTarget.create()
                .dataIn(own)
                .deploy(cluster("own").kraft().kafka(1).secured().build()))
        .hasMessageContainingAll("would replace", file.getFileName().toString());

    assertThat(file).hasContent("mine");
  }
}
