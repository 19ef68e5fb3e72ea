package consumer;

import static dev.slipway.dsl.Slipway.cluster;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.junit5.ClusterExtension;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs several times with one reused cluster, which must be in its initial state in each run. */
class ReusedClusterTest {
  private static final boolean LAST = Boolean.getBoolean("loop.last");

  @RegisterExtension
  static ClusterExtension kafka =
      ClusterExtension.of(
          cluster("consumer-loop").zookeeper(1).kafka(kafka -> kafka.brokers(3).topic("orders")));

  @Test
  void startsInInitialState(EmbeddedDeployment kafka, Admin admin, Producer<String, String> producer)
      throws Exception {
    Path file = Path.of("target", "cluster.txt");
    assertEquals(LAST, Files.exists(file));
    if (LAST) {
      assertEquals(Files.readString(file), kafka.bootstrapServers());
    }
    Files.writeString(file, kafka.bootstrapServers());

    assertFalse(admin.listTopics().names().get().contains("made-by-the-last-run"));
    assertEquals(0, producer.send(new ProducerRecord<>("orders", "tea")).get().offset());
    assertEquals(0, producer.send(new ProducerRecord<>("made-by-the-last-run", "tea")).get().offset());
  }

  @AfterAll
  static void end() {
    if (LAST) {
      kafka.deployment().delete();
    }
  }
}
