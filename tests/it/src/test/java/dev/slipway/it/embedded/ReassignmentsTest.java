package dev.slipway.it.embedded;

import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.admin.internal.client.KafkaAdmin;
import dev.slipway.admin.internal.request.KafkaRequests;
import dev.slipway.core.internal.replica.PartitionReplicas;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.testing.Clients;
import dev.slipway.testing.Until;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests reassignments that take longer than their time limit, with real brokers. */
@Tag("thorough")
class ReassignmentsTest {
  private static final String TOPIC = "large";
  private static final int RECORDS = 20;
  private static final int RECORD_BYTES = 900_000;
  private static final String RATE = "leader.replication.throttled.rate";
  private static final List<PartitionReplicas> TO_OTHER_BROKER =
      List.of(new PartitionReplicas(TOPIC, 0, List.of(1), 0));

  @ParameterizedTest
  @CsvSource({"true, 3.9.2", "false, 3.9.2", "false, 4.3.1"})
  void cancelsStalledMoveAndAwaitsOneThatAdvances(boolean hasZooKeeper, String version)
      throws Exception {
    ClusterSpec spec =
        (hasZooKeeper ? cluster("moves").zookeeper(1) : cluster("moves").kraft(1))
            // With Kafka's eleven windows, a throttle copies in bursts.
            .kafka(k -> k.version(version).brokers(2).setting("replication.quota.window.num", "2"))
            .build();
    try (EmbeddedDeployment kafka = EmbeddedTarget.create().deploy(spec);
        Admin client = Clients.admin(kafka.bootstrapServers())) {
      KafkaAdmin admin = new KafkaAdmin(KafkaRequests.of(client));
      client.createTopics(List.of(new NewTopic(TOPIC, Map.of(0, List.of(0))))).all().get();
      Clients.write(
          kafka.bootstrapServers(),
          TOPIC,
          Collections.nCopies(RECORDS, "x".repeat(RECORD_BYTES)).toArray(String[]::new));
      assertThat(admin.replicaSizes().toReceive(admin.assignments(), TO_OTHER_BROKER).get(1))
          .isBetween((long) RECORDS * RECORD_BYTES, RECORDS * (RECORD_BYTES + 1_000L));

      assertThat(admin.replicaSizes().free()).containsOnlyKeys(0, 1);

      throttle(admin, 1);
      assertThatThrownBy(() -> admin.place(TO_OTHER_BROKER, Duration.ofMillis(500), left -> {}))
          .hasMessageContaining("still being reassigned");
      assertThat(admin.cancelMoves(move -> false)).isEmpty();
      assertThat(admin.replicaSizes().remaining()).isPositive();
      assertThat(admin.cancelMoves(TO_OTHER_BROKER::contains)).isEmpty();
      assertThat(admin.replicaSizes().adding()).isEmpty();
      assertThat(admin.assignments()).contains(new PartitionReplicas(TOPIC, 0, List.of(0), 0));

      throttle(admin, RECORD_BYTES);
      List<Integer> progress = new ArrayList<>();
      admin.place(TO_OTHER_BROKER, Duration.ofSeconds(6), progress::add);

      assertThat(progress).startsWith(1, 1).endsWith(0);
      assertThat(Clients.read(kafka.bootstrapServers(), TOPIC, RECORDS)).hasSize(RECORDS);
    }
  }

  private static void throttle(KafkaAdmin admin, int rate) throws Exception {
    admin.throttle(List.of(TOPIC), rate);
    Until.met(() ->
        admin.settings(List.of(RATE), List.of(0, 1)).values().stream()
                .flatMap(settings -> settings.values().stream())
                .filter(setting -> setting.value().equals("" + rate))
                .count()
            == 2);
  }
}
