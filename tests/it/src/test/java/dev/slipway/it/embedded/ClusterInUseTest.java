package dev.slipway.it.embedded;

import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.slipway.admin.internal.request.KafkaRequests;
import dev.slipway.admin.internal.request.TopicReader;
import dev.slipway.admin.internal.request.TopicWriter;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.testing.Clients;
import dev.slipway.testing.Repeat;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests starts, migrations, backups and restores while partitions move or topics are deleted. */
@Tag("thorough")
class ClusterInUseTest {
  private static final TopicPartition MOVING = new TopicPartition("moving", 0);

  private final EmbeddedTarget target = EmbeddedTarget.create();

  @Test
  @Repeat
  void startsMigratesAndBacksUpWhilePartitionMoves(@TempDir Path data, @TempDir Path backup)
      throws Exception {
    ClusterSpec zookeeper =
        cluster("in-use")
            .zookeeper(1)
            .kafka(brokers -> brokers.brokers(2).setting("replica.fetch.max.bytes", "100000"))
            .build();
    ClusterSpec kraft = cluster(zookeeper).kraft(1).build();
    try (EmbeddedDeployment kafka = target.dataIn(data).deploy(zookeeper);
        Admin admin = Admin.create(kafka.clientSettings())) {
      beginSlowMove(kafka, admin);
    }

    try (EmbeddedDeployment kafka = target.dataIn(data).deploy(zookeeper);
        Admin admin = Admin.create(kafka.clientSettings())) {
      // This request fails at once if a broker lacks the topic.
      assertThat(admin.describeTopics(List.of(MOVING.topic())).allTopicNames().get().values())
          .allMatch(topic -> topic.partitions().get(0).leader().id() == 0);
      assertThat(admin.listPartitionReassignments().reassignments().get()).containsOnlyKeys(MOVING);
      kafka.backup().to(backup);
    }
    assertThat(
            new ObjectMapper()
                .readTree(backup.resolve("moment.json").toFile())
                .at("/topics/0/copies")
                .asInt())
        .isEqualTo(1);
    assertThat(target.dataIn(data).rehearse(kraft).failures()).isEmpty();
    try (EmbeddedDeployment kafka = target.dataIn(data).deploy(kraft);
        Admin admin = Admin.create(kafka.clientSettings())) {
      assertThat(admin.listPartitionReassignments().reassignments().get()).containsOnlyKeys(MOVING);
      assertThat(
              admin
                  .listOffsets(Map.of(MOVING, OffsetSpec.latest()))
                  .partitionResult(MOVING)
                  .get()
                  .offset())
          .isEqualTo(400);
    }
  }

  private static void beginSlowMove(EmbeddedDeployment kafka, Admin admin) throws Exception {
    admin
        .createTopics(
            List.of(
                new NewTopic(MOVING.topic(), Map.of(0, List.of(0)))
                    .configs(
                        Map.of(
                            "leader.replication.throttled.replicas",
                            "*",
                            "follower.replication.throttled.replicas",
                            "*"))))
        .all()
        .get();
    new TopicWriter(KafkaRequests.of(admin))
        .awaitLeaders(TopicReader.partitions(MOVING.topic(), 1));
    for (String broker : List.of("0", "1")) {
      admin
          .incrementalAlterConfigs(
              Map.of(
                  new ConfigResource(ConfigResource.Type.BROKER, broker),
                  Stream.of("leader", "follower")
                      .map(side ->
                          new AlterConfigOp(
                              new ConfigEntry(side + ".replication.throttled.rate", "10"),
                              AlterConfigOp.OpType.SET))
                      .toList()))
          .all()
          .get();
    }
    Clients.write(
        kafka.bootstrapServers(),
        MOVING.topic(),
        Collections.nCopies(400, "x".repeat(90_000)).toArray(String[]::new));
    admin
        .alterPartitionReassignments(
            Map.of(MOVING, Optional.of(new NewPartitionReassignment(List.of(1)))))
        .all()
        .get();
  }

  @Test
  @Repeat
  void backsUpAndRestoresWhileTopicsAreDeleted(@TempDir Path folder) throws Exception {
    ClusterSpec spec =
        cluster("in-use").kraft().kafka(brokers -> brokers.brokers(1).topic("orders")).build();
    try (EmbeddedDeployment kafka = target.deploy(spec)) {
      Clients.write(kafka.bootstrapServers(), "orders", "tea");
      kafka.backup().to(folder.resolve("calm"));
      try (TopicChurn churn = new TopicChurn(kafka)) {
        for (int backup = 0; backup < 20; backup++) {
          churn.awaitMore();
          assertThat(kafka.backup().to(folder.resolve("busy-" + backup)).records()).isEqualTo(1);
        }
      }
    }

    try (EmbeddedDeployment kafka = target.deploy(spec);
        TopicChurn churn = new TopicChurn(kafka)) {
      churn.awaitMore();
      assertThat(kafka.restore().from(folder.resolve("calm")).records()).isEqualTo(1);
    }
  }
}
