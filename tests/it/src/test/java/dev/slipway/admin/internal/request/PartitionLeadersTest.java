package dev.slipway.admin.internal.request;

import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.probe.ProbeResult;
import dev.slipway.core.probe.VerificationReport;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

/**
 * Tests the wait for a new topic. The controller confirms its creation, possibly before the topic's
 * leader has it.
 */
@Tag("thorough")
class PartitionLeadersTest {
  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "pause() needs signals")
  void waitsForPausedLeader() throws Exception {
    try (EmbeddedDeployment kafka =
            EmbeddedTarget.create()
                .oneProcessPerNode()
                .deploy(cluster("deaf").zookeeper(1).kafka(2).build());
        Admin admin = Admin.create(Map.of("bootstrap.servers", kafka.bootstrapServers()))) {
      int leader = 1 - admin.describeCluster().controller().get().id();
      kafka.broker(leader).pause();
      admin.createTopics(List.of(new NewTopic("new", Map.of(0, List.of(leader))))).all().get();

      Future<?> served = awaitLeaders(admin, "new", 1);

      assertThatThrownBy(() -> served.get(500, TimeUnit.MILLISECONDS))
          .isInstanceOf(TimeoutException.class);
      kafka.broker(leader).resume();
      served.get();
    }
  }

  /** Tests the wait for a topic that the requested broker doesn't have yet. */
  @Test
  void waitsForTopicToBeCreated() throws Exception {
    try (EmbeddedDeployment kafka =
            EmbeddedTarget.create().deploy(cluster("late").zookeeper(1).kafka(1).build());
        Admin admin = Admin.create(Map.of("bootstrap.servers", kafka.bootstrapServers()))) {
      Future<?> served = awaitLeaders(admin, "late", 2);

      assertThatThrownBy(() -> served.get(500, TimeUnit.MILLISECONDS))
          .isInstanceOf(TimeoutException.class);
      admin.createTopics(List.of(new NewTopic("late", 2, (short) 1))).all().get();
      served.get();
    }
  }

  /** Tests the topic that the verification creates on a new cluster. */
  @Test
  void existAfterFirstStart() {
    try (EmbeddedDeployment fresh =
        EmbeddedTarget.create().deploy(cluster("fresh").zookeeper(1).kafka(1).build())) {
      VerificationReport report = fresh.verify();

      assertThat(report.orThrow().results())
          .filteredOn(result -> result.probe().equals("replication"))
          .extracting(ProbeResult::seen)
          .containsExactly("1 partition in sync");
    }
  }

  private static Future<?> awaitLeaders(Admin admin, String topic, int partitions) {
    TopicWriter writer = new TopicWriter(KafkaRequests.of(admin));
    return CompletableFuture.runAsync(
        () -> writer.awaitLeaders(TopicReader.partitions(topic, partitions)));
  }
}
