package bench;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Measures the start of a cluster until the first record has been read. The topic has three
 * replicas, and a group reads it. Each completed step is printed for the benchmark, and a line of
 * input ends the run.
 */
final class Start {
  private static final Duration LONGEST_CLOSE = Duration.ofSeconds(10);

  private Start() {}

  /** A running cluster of any tool. */
  interface Cluster {
    String bootstrap();

    default Map<String, Object> clientSettings() {
      return Map.of("bootstrap.servers", bootstrap());
    }

    void close() throws Exception;
  }

  static void run(Callable<Cluster> start) {
    int code = 0;
    try {
      long asked = System.nanoTime();
      Cluster cluster = start.call();
      print("ready " + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - asked));
      first(cluster.clientSettings());
      long begin = System.nanoTime();
      close(cluster);
      print("closed " + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begin));
    } catch (Throwable e) {
      e.printStackTrace();
      code = 1;
    }
    Runtime.getRuntime().halt(code);
  }

  private static Map<String, Object> with(Map<String, Object> client, Map<String, Object> more) {
    Map<String, Object> all = new HashMap<>(client);
    all.putAll(more);
    return all;
  }

  private static void first(Map<String, Object> client) throws Exception {
    try (Admin admin = Admin.create(client)) {
      admin
          .createTopics(List.of(new NewTopic("first", Optional.of(1), Optional.of((short) 3))))
          .all()
          .get();
    }
    try (KafkaProducer<String, String> producer =
            new KafkaProducer<>(
                with(client, Map.of("acks", "all")),
                new StringSerializer(),
                new StringSerializer());
        KafkaConsumer<String, String> consumer =
            new KafkaConsumer<>(
                with(client, Map.of("group.id", "first", "auto.offset.reset", "earliest")),
                new StringDeserializer(),
                new StringDeserializer())) {
      producer.send(new ProducerRecord<>("first", "hello")).get();
      consumer.subscribe(List.of("first"));
      while (consumer.poll(Duration.ofMillis(100)).isEmpty()) {}
      print("first");
      await();
    }
  }

  /** Closes a cluster with a time limit, since some tools take minutes. */
  private static void close(Cluster cluster) throws InterruptedException {
    Thread closing =
        new Thread(
            () -> {
              try {
                cluster.close();
              } catch (Exception e) {
                e.printStackTrace();
              }
            });
    closing.setDaemon(true);
    closing.start();
    closing.join(LONGEST_CLOSE.toMillis());
  }

  private static void await() throws IOException {
    while (System.in.read() != '\n') {}
  }

  private static void print(String what) {
    System.out.print("bench: " + what + "\n");
    System.out.flush();
  }
}
