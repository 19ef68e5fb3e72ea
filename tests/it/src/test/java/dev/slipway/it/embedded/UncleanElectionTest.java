package dev.slipway.it.embedded;

import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.admin.internal.request.KafkaRequests;
import dev.slipway.admin.internal.request.TopicReader;
import dev.slipway.admin.internal.request.TopicWriter;
import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.plan.ListenerProtocol;
import dev.slipway.core.internal.replica.PartitionReplicas;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.probe.Access.Door;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.testing.Clients;
import dev.slipway.testing.Until;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Elects a replica that is out of sync, during a reassignment and a transaction. */
@Tag("thorough")
class UncleanElectionTest {
  private static final TopicPartition LEDGER = new TopicPartition("ledger", 0);

  @ParameterizedTest
  @ValueSource(strings = {"3.9.2", "4.3.1"})
  void keepsReassignmentAndNamesOpenTransaction(String version) throws Exception {
    try (EmbeddedDeployment kafka =
            EmbeddedTarget.create()
                .deploy(
                    cluster("unclean")
                        .kraft(1)
                        .kafka(brokers -> brokers.brokers(4).version(version))
                        .build());
        Admin admin = Clients.admin(kafka.bootstrapServers())) {
      new TopicWriter(KafkaRequests.of(admin))
          .create(
              new NewTopic("ledger", Map.of(0, List.of(0, 1, 2)))
                  .configs(Map.of("min.insync.replicas", "1")));
      Map<String, Object> settings = new HashMap<>(kafka.clientSettings());
      settings.putAll(Map.of("transactional.id", "open", "transaction.timeout.ms", 900_000));
      Producer<String, String> producer =
          new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
      producer.initTransactions();
      producer.beginTransaction();
      producer.send(new ProducerRecord<>("ledger", "one")).get();
      producer.close(Duration.ZERO);
      // The move can't end without broker 3. Broker 0 is the last replica in sync.
      IntStream.of(3, 2, 1).forEach(id -> kafka.broker(id).stop());
      admin
          .alterPartitionReassignments(
              Map.of(LEDGER, Optional.of(new NewPartitionReassignment(List.of(1, 2, 3)))))
          .all()
          .get();
      kafka.broker(0).stop();
      IntStream.of(1, 2).forEach(id -> kafka.broker(id).start());

      assertElection(kafka);
    }
  }

  /** Opens new clients, since the former ones know only a broker that has stopped. */
  private static void assertElection(EmbeddedDeployment kafka) throws Exception {
    try (Admin admin = Clients.admin(kafka.bootstrapServers());
        ClusterAdmin own =
            ClusterAdmin.Factory.load()
                .open(
                    new Door(
                        "CLIENT",
                        new ListenerProtocol.Plaintext(),
                        Stream.of(kafka.bootstrapServers().split(",", -1))
                            .map(Endpoint::parse)
                            .toList()))) {
      KafkaRequests requests = KafkaRequests.of(admin);
      Until.met(() ->
          own.leaderless().stream().anyMatch(partition -> partition.topic().equals("ledger")));
      PartitionReplicas ledger =
          own.leaderless().stream()
              .filter(partition -> partition.topic().equals("ledger"))
              .findFirst()
              .orElseThrow();

      assertThatThrownBy(() -> own.electUnclean(Map.of(ledger, 0)))
          .hasMessageContaining("is not registered");
      own.electUnclean(Map.of(ledger, 2));

      assertThat(
              TopicReader.leader(new TopicReader(requests).describe("ledger").partitions().get(0)))
          .isEqualTo(2);
      assertThat(new TopicReader(requests).moves()).containsEntry(LEDGER, List.of(1, 2, 3));
      assertThat(own.openTransactions(List.of(ledger)))
          .singleElement()
          .asString()
          .startsWith("ledger-0 from offset 0");
    }
  }
}
