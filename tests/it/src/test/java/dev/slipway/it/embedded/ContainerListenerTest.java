package dev.slipway.it.embedded;

import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.testing.Clients;
import java.net.InetAddress;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

@Tag("thorough")
class ContainerListenerTest {
  @Test
  @DisabledOnOs(value = OS.MAC, disabledReason = "has only one loopback address")
  void servesClientsAtFurtherAddress() throws Exception {
    // Brokers don't listen at this address of the loopback interface.
    InetAddress address = InetAddress.getByAddress(new byte[] {127, 0, 0, 2});
    try (EmbeddedDeployment kafka =
        EmbeddedTarget.create()
            .reachableFromContainers("127.0.0.2", address)
            .deploy(
                cluster("containers")
                    .kraft()
                    .kafka(brokers -> brokers.brokers(2).topic("orders"))
                    .build())) {
      try (KafkaProducer<String, String> producer =
          Clients.producer(kafka.containerBootstrapServers(), Map.of())) {
        producer.send(new ProducerRecord<>("orders", "value")).get();
        assertThat(producer.partitionsFor("orders").get(0).leader().host()).isEqualTo("127.0.0.2");
      }

      assertThat(kafka.containerPorts()).hasSize(2);
      assertThat(Clients.read(kafka.bootstrapServers(), "orders", 1)).hasSize(1);
      kafka.verify().orThrow();
    }
  }

  @Test
  void refusesSecuredCluster() {
    assertThatThrownBy(() ->
            EmbeddedTarget.create()
                .reachableFromContainers("host.docker.internal")
                .deploy(cluster("closed").kraft().kafka(1).secured().build()))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("is secured");
  }
}
