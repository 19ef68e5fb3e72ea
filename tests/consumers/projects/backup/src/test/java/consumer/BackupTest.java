package consumer;

import static dev.slipway.dsl.Slipway.cluster;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.slipway.backup.BackupCheck;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import java.nio.file.Path;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupTest {
  @Test
  void restoresWrittenRecords(@TempDir Path folder) throws Exception {
    try (EmbeddedDeployment kafka = cluster().kraft().kafka(1).deployTo(EmbeddedTarget.create())) {
      try (KafkaProducer<String, String> producer =
          new KafkaProducer<>(
              kafka.clientSettings(), new StringSerializer(), new StringSerializer())) {
        producer.send(new ProducerRecord<>("orders", "tea")).get();
      }
      kafka.backup().to(folder);
    }
    assertEquals(1, BackupCheck.of(folder, EmbeddedTarget.create()).records());
  }
}
