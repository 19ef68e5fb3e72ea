package dev.slipway.admin.internal.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.admin.internal.request.KafkaRequests;
import dev.slipway.core.internal.admin.ClusterAdmin;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;
import org.junit.jupiter.api.Test;

class KafkaAdminTest {
  @Test
  void reportsReasonForFailedRequests() throws IOException {
    try (Socket unreachable = new Socket();
        ClusterAdmin admin =
            new KafkaAdmin(KafkaRequests.of(Admin.create(settings(unreachable))))) {
      assertThat(admin.whyNotComplete(1))
          .hasValueSatisfying(reason ->
              assertThat(reason)
                  .startsWith("requests to the brokers failed: TimeoutException: ")
                  .contains("Timed out"));
      assertThatThrownBy(admin::controller)
          .isInstanceOf(IllegalStateException.class)
          .hasMessageStartingWith("requests to the brokers failed: TimeoutException: ")
          .hasCauseInstanceOf(ExecutionException.class);
    }
  }

  @Test
  void reportsPartitionsWithTooFewInSyncReplicas() {
    assertThat(RestartRisks.reason(1, "orders", partition(List.of(0, 1), List.of(1)), 2))
        .contains("orders-0 would have 0 of 1 required replicas in sync");
    assertThat(RestartRisks.reason(1, "orders", partition(List.of(0, 1), List.of(0, 1)), 2))
        .isEmpty();
    assertThat(RestartRisks.reason(1, "orders", partition(List.of(0, 1, 2), List.of(0, 1)), 2))
        .contains("orders-0 would have 1 of 2 required replicas in sync");
    assertThat(RestartRisks.reason(1, "orders", partition(List.of(1), List.of(1)), 1)).isEmpty();
    assertThat(RestartRisks.reason(1, "orders", partition(List.of(0), List.of()), 1)).isEmpty();
  }

  private static TopicPartitionInfo partition(List<Integer> replicas, List<Integer> inSync) {
    return new TopicPartitionInfo(0, null, nodes(replicas), nodes(inSync));
  }

  private static List<Node> nodes(List<Integer> ids) {
    return ids.stream().map(id -> new Node(id, "broker", 9092)).toList();
  }

  /** Returns the settings of a client whose only broker has a port but doesn't listen. */
  private static Map<String, Object> settings(Socket broker) throws IOException {
    broker.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    return Map.of(
        "bootstrap.servers", "127.0.0.1:" + broker.getLocalPort(),
        "request.timeout.ms", 200,
        "default.api.timeout.ms", 300);
  }
}
