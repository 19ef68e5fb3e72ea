package dev.slipway.it.kubernetes;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jspecify.annotations.Nullable;

/** Writes records with acks=all until it is stopped, and keeps a list of the acknowledged ones. */
final class Traffic {
  private static final int LIMIT_SECONDS = 330;

  /** Limits the rate. Without it, this producer and its brokers use a whole processor. */
  private static final Duration BETWEEN_RECORDS = Duration.ofMillis(50);

  private final Map<String, Object> settings;
  private final String topic;
  private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
  private final Thread writer = new Thread(this::write, "traffic");
  private final Semaphore acknowledgements = new Semaphore(0);
  private volatile boolean stopped;
  private volatile @Nullable Exception failure;

  private Traffic(Map<String, Object> settings, String topic) {
    this.settings = settings;
    this.topic = topic;
  }

  static Traffic start(String bootstrap, String topic) {
    return start(Map.of("bootstrap.servers", bootstrap), topic);
  }

  static Traffic start(Map<String, Object> settings, String topic) {
    Traffic traffic = new Traffic(settings, topic);
    traffic.writer.start();
    return traffic;
  }

  private void write() {
    Map<String, Object> config = new HashMap<>(settings);
    config.putAll(
        Map.of("acks", "all", "enable.idempotence", true, "delivery.timeout.ms", 300_000));
    try (KafkaProducer<String, String> producer =
        new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
      for (int i = 0; !stopped; i++) {
        String record = "record-" + i;
        producer.send(new ProducerRecord<>(topic, record, record)).get();
        acknowledged.add(record);
        acknowledgements.release();
        LockSupport.parkNanos(BETWEEN_RECORDS.toNanos());
      }
    } catch (ExecutionException e) {
      failure = e;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Stops the producer, reads all records, and returns the acknowledged ones that are missing. */
  Set<String> lost(int partitions) throws InterruptedException {
    return lost(String.valueOf(settings.get("bootstrap.servers")), partitions);
  }

  /**
   * Stops the producer, reads all records from another bootstrap address, and returns the
   * acknowledged ones that are missing.
   */
  Set<String> lost(String bootstrap, int partitions) throws InterruptedException {
    stop();
    if (failure != null) {
      throw new AssertionError("a record was refused", failure);
    }
    Set<String> missing = new HashSet<>(acknowledged);
    List<TopicPartition> all =
        IntStream.range(0, partitions).mapToObj(part -> new TopicPartition(topic, part)).toList();
    Map<String, Object> config = new HashMap<>(settings);
    config.putAll(Map.of("bootstrap.servers", bootstrap, "auto.offset.reset", "earliest"));
    try (KafkaConsumer<String, String> consumer =
        new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
      consumer.assign(all);
      consumer.seekToBeginning(all);
      Map<TopicPartition, Long> ends = consumer.endOffsets(all);
      while (ends.entrySet().stream()
          .anyMatch(end -> consumer.position(end.getKey()) < end.getValue())) {
        consumer.poll(Duration.ofMillis(200)).forEach(record -> missing.remove(record.value()));
      }
    }
    return missing;
  }

  /** Waits until the given number of additional records is acknowledged. */
  void awaitAcknowledged(int count) throws InterruptedException {
    acknowledgements.drainPermits();
    if (!acknowledgements.tryAcquire(count, LIMIT_SECONDS, TimeUnit.SECONDS)) {
      throw new AssertionError(acknowledged.size() + " records acknowledged, and no more", failure);
    }
  }

  int acknowledgedCount() {
    return acknowledged.size();
  }

  void stop() throws InterruptedException {
    stopped = true;
    writer.join();
  }
}
