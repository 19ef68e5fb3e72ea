package dev.slipway.kubernetes.internal.forward;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Creates Kafka clients like those of users. */
final class TestClients {
  static final Duration LIMIT = Duration.ofMinutes(3);

  private final String bootstrap;

  TestClients(String bootstrap) {
    this.bootstrap = bootstrap;
  }

  Admin admin() {
    return Admin.create(Map.of("bootstrap.servers", bootstrap));
  }

  /** Checks whether a client can connect to the brokers through the bootstrap address. */
  boolean canConnect() throws Exception {
    try (Admin admin =
        Admin.create(
            Map.of(
                "bootstrap.servers",
                bootstrap,
                "default.api.timeout.ms",
                1_000,
                "request.timeout.ms",
                1_000))) {
      return !await(admin.describeCluster().nodes()).isEmpty();
    } catch (ExecutionException e) {
      return false;
    }
  }

  KafkaProducer<byte[], byte[]> producer(Map<String, Object> settings) {
    Map<String, Object> all = new HashMap<>();
    all.put("bootstrap.servers", bootstrap);
    all.put("max.request.size", 10_000_000);
    all.putAll(settings);
    return new KafkaProducer<>(all, new ByteArraySerializer(), new ByteArraySerializer());
  }

  KafkaConsumer<byte[], byte[]> consumer(Map<String, Object> settings) {
    Map<String, Object> all = new HashMap<>();
    all.put("bootstrap.servers", bootstrap);
    all.put("auto.offset.reset", "earliest");
    all.putAll(settings);
    return new KafkaConsumer<>(all, new ByteArrayDeserializer(), new ByteArrayDeserializer());
  }

  void createTopic(String name, int partitions) throws Exception {
    try (Admin admin = admin()) {
      await(admin.createTopics(List.of(new NewTopic(name, partitions, (short) 3))).all());
      // Leaders get a new topic later than the broker that confirms its creation.
      await(
          admin
              .describeProducers(
                  IntStream.range(0, partitions)
                      .mapToObj(number -> new TopicPartition(name, number))
                      .toList())
              .all());
    }
  }

  static void send(KafkaProducer<byte[], byte[]> producer, String topic, int partition, int size)
      throws Exception {
    await(producer.send(new ProducerRecord<>(topic, partition, null, new byte[size])));
  }

  /** Reads the given number of records and returns their size in bytes. */
  static long read(KafkaConsumer<byte[], byte[]> consumer, long records) {
    long end = System.nanoTime() + LIMIT.toNanos();
    long bytes = 0;
    long read = 0;
    while (read < records) {
      if (System.nanoTime() - end > 0) {
        throw new AssertionError(read + " of " + records + " records within " + LIMIT);
      }
      for (ConsumerRecord<byte[], byte[]> record : consumer.poll(Duration.ofMillis(500))) {
        bytes += record.serializedValueSize();
        read++;
      }
    }
    return bytes;
  }

  static <T> T await(Future<T> future) throws Exception {
    return future.get(LIMIT.toMillis(), TimeUnit.MILLISECONDS);
  }
}
