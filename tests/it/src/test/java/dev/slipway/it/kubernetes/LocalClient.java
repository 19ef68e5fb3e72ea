package dev.slipway.it.kubernetes;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** A Kafka client in a separate process, which gets only a single bootstrap address. */
final class LocalClient {
  private LocalClient() {}

  /** Writes a record to every partition of a topic and reads the first partition. */
  public static void main(String[] arguments) throws ExecutionException, InterruptedException {
    String bootstrap = arguments[0];
    String topic = arguments[1];
    try (KafkaProducer<String, String> producer =
        new KafkaProducer<>(
            Map.of("bootstrap.servers", bootstrap),
            new StringSerializer(),
            new StringSerializer())) {
      int partitions = producer.partitionsFor(topic).size();
      for (int partition = 0; partition < partitions; partition++) {
        producer.send(new ProducerRecord<>(topic, partition, null, "to " + partition)).get();
      }
    }
    System.out.println(TopicContents.of(bootstrap, topic));
  }

  /** Runs the client and returns its output. */
  static String run(String bootstrap, String topic) throws IOException {
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                LocalClient.class.getName(),
                bootstrap,
                topic)
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
  }
}
