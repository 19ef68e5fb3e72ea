package dev.slipway.it.embedded;

import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.admin.internal.request.KafkaRequests;
import dev.slipway.admin.internal.request.TopicWriter;
import dev.slipway.core.internal.plan.ListenerProtocol;
import dev.slipway.core.internal.protocol.KafkaProtocolClient;
import dev.slipway.core.internal.protocol.LogEnd;
import dev.slipway.core.internal.replica.PartitionReplicas;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.ListenerSecurity;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.kubernetes.internal.agent.ReplicaLogClient;
import dev.slipway.testing.Clients;
import dev.slipway.testing.Until;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads the ends of logs from leaders and followers. */
@Tag("thorough")
class LogEndTest {
  private static final PartitionReplicas LEDGER =
      new PartitionReplicas("ledger", 0, List.of(0, 1), 0);

  @ParameterizedTest
  @ValueSource(strings = {"3.9.2", "4.3.1"})
  void readsEpochOfLastRecord(String version) throws Exception {
    try (EmbeddedDeployment kafka =
            EmbeddedTarget.create()
                .deploy(
                    cluster("ends")
                        .kraft(1)
                        .kafka(brokers -> brokers.brokers(2).version(version))
                        .build());
        Admin admin = Clients.admin(kafka.bootstrapServers())) {
      new TopicWriter(KafkaRequests.of(admin))
          .create(
              new NewTopic("ledger", Map.of(0, LEDGER.brokers()))
                  .configs(Map.of("min.insync.replicas", "1", "compression.type", "zstd")));
      Clients.write(kafka.bootstrapServers(), "ledger", "one", "two");
      assertThat(List.of(end(kafka, 0), end(kafka, 1))).containsOnly(new LogEnd(0, 2));

      kafka.broker(0).stop();
      assertThat(end(kafka, 1)).isEqualTo(new LogEnd(0, 2));
      Clients.write(kafka.bootstrapServers(), "ledger", "three");
      assertThat(end(kafka, 1).epoch()).isPositive();

      admin
          .deleteRecords(Map.of(new TopicPartition("ledger", 0), RecordsToDelete.beforeOffset(3)))
          .all()
          .get();
      assertThat(end(kafka, 1)).isEqualTo(new LogEnd(-1, 3));
    }
  }

  private static LogEnd end(EmbeddedDeployment kafka, int broker) throws IOException {
    Endpoint address = Endpoint.parse(kafka.bootstrapServers().split(",", -1)[broker]);
    ListenerSecurity security = new ListenerProtocol.Plaintext();
    List<LogEnd> ends = new ArrayList<>();
    try (KafkaProtocolClient client = KafkaProtocolClient.open(address, security, Until.LIMIT)) {
      new ReplicaLogClient((key, version, body) ->
          client.request(key, version, out -> out.write(body)).readAllBytes())
          .readEnds(
              List.of(LEDGER.name()),
              (name, end) -> ends.add(new LogEnd(end.epoch(), end.offset())));
    }
    return ends.get(0);
  }
}
