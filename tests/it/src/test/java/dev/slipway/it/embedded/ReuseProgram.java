package dev.slipway.it.embedded;

import static dev.slipway.dsl.Slipway.cluster;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.testing.Clients;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * A test run that uses a reused cluster. It is killed while it writes and reads, or only deploys.
 */
final class ReuseProgram {
  private ReuseProgram() {}

  static ClusterSpec spec(String name) {
    return cluster(name).zookeeper(1).kafka(kafka -> kafka.brokers(2).topic("own")).build();
  }

  /**
   * Prints the folder of the cluster.
   *
   * @param args the cluster's name, and optionally {@code look}, to do nothing else, or {@code
   *     twice}, to deploy two at a time and check that the first one still works
   */
  public static void main(String[] args) throws Exception {
    EmbeddedDeployment kafka = EmbeddedTarget.create().reused().deploy(spec(args[0]));
    if (args.length > 1) {
      if (args[1].equals("twice")) {
        EmbeddedTarget.create().reused().deploy(spec(args[0])).close();
        kafka.verify().orThrow();
      }
      System.out.println(kafka.folder());
      return;
    }
    String bootstrap = kafka.bootstrapServers();
    Clients.write(bootstrap, "own", "one");
    Clients.write(bootstrap, "made-by-itself", "one");
    try (KafkaProducer<String, String> producer =
            Clients.producer(bootstrap, Map.of("transactional.id", "left-open"));
        KafkaConsumer<String, String> consumer = Clients.consumer(bootstrap, "left-alone")) {
      producer.initTransactions();
      producer.beginTransaction();
      producer.send(new ProducerRecord<>("own", "two")).get();
      consumer.subscribe(List.of("own"));
      while (consumer.poll(Duration.ofMillis(100)).isEmpty()) {}
      consumer.commitSync();
      System.out.println(kafka.folder());
      new CountDownLatch(1).await();
    }
  }
}
