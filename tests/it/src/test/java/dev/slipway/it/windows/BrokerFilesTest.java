package dev.slipway.it.windows;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.target.ClusterNode;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.it.embedded.KafkaFolders;
import dev.slipway.it.embedded.MetadataMode;
import dev.slipway.testing.Until;
import dev.slipway.testkit.TestClient;
import dev.slipway.testkit.TestTopic;
import java.io.FileInputStream;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.DeleteTopicsOptions;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Lets brokers on Windows move and delete their files. */
@Tag("thorough")
@EnabledOnOs(value = OS.WINDOWS, disabledReason = "needs the file rules of Windows")
class BrokerFilesTest {
  @TempDir Path data;

  private static ClusterSpec spec(MetadataMode mode, int count, String version) {
    return mode.begin("files", 1)
        .kafka(brokers ->
            brokers
                .brokers(count)
                .version(version)
                .setting("log.retention.check.interval.ms", "200")
                .setting("log.cleaner.backoff.ms", "200")
                .setting("log.segment.delete.delay.ms", "1000"))
        .build();
  }

  @ParameterizedTest
  @CsvSource({"3.9.2, ZOOKEEPER", "3.9.2, BROKERS", "4.3.1, BROKERS"})
  void survivesWithBundleAndArchive(String version, MetadataMode mode) throws Exception {
    EmbeddedTarget target = EmbeddedTarget.create().defaultKafkaVersion(version);
    assertThat(target.prepareArchive()).isRegularFile();
    survive(target, spec(mode, 3, version));
  }

  @ParameterizedTest
  @CsvSource({"3.3.2, ZOOKEEPER", "3.6.2, BROKERS"})
  void survivesWithVersionFromFolder(String version, MetadataMode mode) throws Exception {
    survive(
        EmbeddedTarget.create().serversIn(KafkaFolders.of(version)).withoutArchive(),
        spec(mode, 3, version));
  }

  private static void survive(EmbeddedTarget target, ClusterSpec spec) throws Exception {
    EmbeddedDeployment kafka = target.deploy(spec);
    try (kafka;
        TestClient client = TestClient.of(kafka)) {
      client.createTopic("kept", 3).sendAll(List.of("tea", "milk"));
      recreateTopic(kafka, client);
      reassign(kafka, client);
      compact(kafka, client);
      expire(kafka, client);

      // The broker stops with open files of deleted segments, and misses the deletion of a topic.
      kafka.broker(1).stop();
      delete(client, "recreated");
      kafka.broker(1).start();
      kafka.broker(1).restart();

      assertThat(client.topic("kept").awaitValues(2)).containsExactlyInAnyOrder("tea", "milk");
      kafka.verify().orThrow();
      assertThat(kafka.nodes())
          .allSatisfy(node -> {
            assertThat(node.state()).isEqualTo(ClusterNode.State.RUNNING);
            assertThat(Files.readAllLines(node.log()))
                .filteredOn(
                    line -> line.matches(".*(KafkaStorage|FileSystem|AccessDenied)Exception.*"))
                .isEmpty();
          });
    }
    assertThat(kafka.folder()).doesNotExist();
  }

  private static void recreateTopic(EmbeddedDeployment kafka, TestClient client) throws Exception {
    try (TestClient first = TestClient.of(kafka)) {
      first.createTopic("recreated", 2).send("old");
    }
    client.admin().deleteTopics(List.of("recreated")).all().get();
    await(kafka, () -> files(kafka, "", "recreated-[01]").isEmpty());
    TestTopic<String, String> second = client.createTopic("recreated", 2);
    second.send("new");
    assertThat(second.awaitValues(1)).containsExactly("new");
  }

  private static void reassign(EmbeddedDeployment kafka, TestClient client) throws Exception {
    TestTopic<String, String> topic =
        client.createTopic(new NewTopic("moved", Map.of(0, List.of(0, 1))));
    topic.send("tea");
    client
        .admin()
        .alterPartitionReassignments(
            Map.of(
                new TopicPartition("moved", 0),
                Optional.of(new NewPartitionReassignment(List.of(2, 1)))))
        .all()
        .get();
    await(kafka, () -> Files.notExists(logDirectory(kafka, 0).resolve("moved-0")));
    assertThat(topic.awaitValues(1)).containsExactly("tea");
  }

  /** Compacts the first segment several times, while its earlier files wait for their deletion. */
  private static void compact(EmbeddedDeployment kafka, TestClient client) throws Exception {
    for (String delay : List.of("1000", "600000")) {
      String name = "compacted" + delay;
      TestTopic<String, String> topic =
          client.createTopic(
              new NewTopic(name, 1, (short) 3)
                  .configs(
                      Map.of(
                          "cleanup.policy",
                          "compact",
                          "segment.ms",
                          "1",
                          "min.cleanable.dirty.ratio",
                          "0",
                          "file.delete.delay.ms",
                          delay)));
      long time = System.currentTimeMillis() - 60_000;
      for (int round = 0; round < 6; round++) {
        // Each record begins a segment. The cleaner leaves at most two beside the active one.
        topic.sendRecords(List.of(new ProducerRecord<>(name, 0, time + 10L * round, "key", "old")));
        await(kafka, () -> files(kafka, name + "-0", ".*[.]log").size() <= 3 * 3);
      }
      topic.send("key", "last");
      assertThat(topic.await(1).get(0).offset()).isPositive();
      topic.await(record -> record.value().equals("last"));
    }
  }

  private static void expire(EmbeddedDeployment kafka, TestClient client) throws Exception {
    TestTopic<String, String> topic =
        client.createTopic(
            new NewTopic("expired", 1, (short) 3)
                .configs(
                    Map.of(
                        "retention.ms",
                        "3600000",
                        "preallocate",
                        "true",
                        "segment.bytes",
                        "1048576")));
    topic.sendRecords(List.of(new ProducerRecord<>("expired", 0, 1000L, "key", "old")));
    await(kafka, () -> files(kafka, "expired-0", "0{20}\\..*").isEmpty());
    await(kafka, () -> files(kafka, "", "(recreated|moved)-.*-delete").isEmpty());
    topic.send("new");
    assertThat(topic.awaitValues(1)).containsExactly("new");
  }

  @ParameterizedTest
  @CsvSource({"3.9.2, ZOOKEEPER", "4.3.1, BROKERS"})
  void completesMoveAfterKill(String version, MetadataMode mode) throws Exception {
    EmbeddedTarget target = EmbeddedTarget.create().oneProcessPerNode().dataIn(data);
    try (EmbeddedDeployment kafka = target.deploy(spec(mode, 1, version));
        TestClient client = TestClient.of(kafka)) {
      client.createTopic("kept", 1).send("tea");
      client.createTopic("deleted", 1).send("old");
      Path partition = logDirectory(kafka, 0).resolve("deleted-0");
      // The move waits at this file, which is its last.
      try (InputStream blocker =
          new FileInputStream(partition.resolve("partition.metadata").toFile())) {
        assertThat(blocker.read()).isPositive();
        client.admin().deleteTopics(List.of("deleted"), new DeleteTopicsOptions().timeoutMs(5000));
        await(kafka, () -> files(kafka, "deleted-0", ".*\\.log").isEmpty());
        kafka.broker(0).kill();
      }
      assertThat(files(kafka, "", "deleted-0.*")).hasSize(2);
    }
    try (EmbeddedDeployment kafka = target.deploy(spec(mode, 1, version));
        TestClient client = TestClient.of(kafka)) {
      assertThat(client.topic("kept").awaitValues(1)).containsExactly("tea");
      await(kafka, () -> files(kafka, "", "deleted-0|.*slipway-move").isEmpty());
      kafka.verify().orThrow();
    }
  }

  @Test
  void stopsWithoutAdaptation() throws Exception {
    EmbeddedTarget target;
    System.setProperty("slipway.windows-adaptation", "false");
    try {
      target = EmbeddedTarget.create();
    } finally {
      System.clearProperty("slipway.windows-adaptation");
    }
    try (EmbeddedDeployment kafka = target.deploy(spec(MetadataMode.BROKERS, 1, "3.9.2"));
        TestClient client = TestClient.of(kafka)) {
      client.createTopic("deleted", 1).send("tea");
      client.admin().deleteTopics(List.of("deleted"), new DeleteTopicsOptions().timeoutMs(5000));
      Until.met(() -> kafka.broker(0).state() == ClusterNode.State.STOPPED);
      assertThat(kafka.broker(0).log())
          .content()
          .contains("Error while renaming dir for deleted-0");
    }
  }

  /** Makes two topics share a folder, whose files the broker then opens twice and closes once. */
  @Test
  void deletesFolderWithFilesOfFailedPartition() throws Exception {
    EmbeddedDeployment kafka =
        EmbeddedTarget.create().deploy(spec(MetadataMode.BROKERS, 1, "4.3.1"));
    try (kafka;
        TestClient client = TestClient.of(kafka)) {
      client.createTopic("orders", 1).send("tea");
      client.admin().createTopics(List.of(new NewTopic("Orders", 1, (short) 1))).all().get();
      await(
          kafka,
          () -> Files.readString(kafka.broker(0).log()).contains("InconsistentTopicIdException"));
    }
    assertThat(kafka.folder()).doesNotExist();
  }

  private static void delete(TestClient client, String topic) throws Exception {
    // With ZooKeeper, the response waits for all replicas.
    client.admin().deleteTopics(List.of(topic), new DeleteTopicsOptions().timeoutMs(5000));
    Until.met(() -> !client.admin().listTopics().names().get().contains(topic));
  }

  /** Waits for a condition, and fails at once if a node stops. */
  private static void await(EmbeddedDeployment kafka, Callable<Boolean> condition)
      throws Exception {
    Until.met(() -> {
      for (ClusterNode node : kafka.nodes()) {
        assertThat(node.state())
            .as(() -> String.join("\n", node.lastLogLines()))
            .isEqualTo(ClusterNode.State.RUNNING);
      }
      return condition.call();
    });
  }

  private static Path logDirectory(EmbeddedDeployment kafka, int broker) {
    return Path.of(kafka.plan().brokers().get(broker).folder());
  }

  /** Returns the matching names in a folder of each broker's log directory. */
  private static List<String> files(EmbeddedDeployment kafka, String folder, String pattern) {
    return kafka.plan().brokers().stream()
        .flatMap(broker -> Stream.ofNullable(Path.of(broker.folder(), folder).toFile().list()))
        .flatMap(Stream::of)
        .filter(name -> name.matches(pattern))
        .toList();
  }
}
