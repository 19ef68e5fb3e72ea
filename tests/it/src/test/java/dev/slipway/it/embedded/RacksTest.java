package dev.slipway.it.embedded;

import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.target.ClusterNode;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.testing.Clients;
import dev.slipway.testing.Until;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests embedded brokers with racks. */
@Tag("thorough")
class RacksTest {
  @Test
  void acceptsRecordsWithoutOneZoneAndReportsPartitionInOneRack() throws Exception {
    try (EmbeddedDeployment kafka =
            cluster("zones")
                .kraft(1)
                .kafka(brokers ->
                    brokers
                        .brokers(6)
                        .zonesAsRacks()
                        .topic("orders", topic -> topic.partitions(12)))
                .deployTo(EmbeddedTarget.create());
        Admin admin = Admin.create(kafka.clientSettings());
        KafkaProducer<String, String> producer =
            Clients.producer(kafka.bootstrapServers(), Map.of("acks", "all"))) {
      assertThat(kafka.verify().orThrow().toString())
          .contains("spread over [zone-1, zone-2, zone-3]");
      admin.createTopics(List.of(new NewTopic("crowded", Map.of(0, List.of(0, 3))))).all().get();
      Until.met(
          () -> kafka.verify().failures().toString().contains("crowded-0 is only in [zone-1]"));

      assertThat(kafka.brokersInRack("zone-2")).extracting(ClusterNode::id).containsExactly(1, 4);
      kafka.brokersInRack("zone-2").forEach(ClusterNode::stop);

      for (int partition = 0; partition < 12; partition++) {
        assertThat(
                producer
                    .send(new ProducerRecord<>("orders", partition, "key", "tea"))
                    .get()
                    .offset())
            .isZero();
      }
      assertThatThrownBy(() -> kafka.brokersInRack("a"))
          .hasMessage("rack: a (expected: one of [zone-1, zone-2, zone-3])");
    }
  }
}
