package dev.slipway.junit5.change;

import dev.slipway.core.target.Deployment;
import dev.slipway.junit5.internal.sharing.TopicDeletion;
import dev.slipway.verify.KafkaClients;
import dev.slipway.verify.PartitionLeaders;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.IntegerDeserializer;
import org.apache.kafka.common.serialization.IntegerSerializer;
import org.jspecify.annotations.Nullable;

/**
 * Writes numbered records continuously and keeps track of the acknowledged ones, so that {@link
 * #check} can find records that are lost or out of order.
 *
 * <p>It writes about 400 small records a second with {@code acks=all} to all partitions of its own
 * topic. The topic has the cluster's default number of replicas.
 */
public final class Ledger implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger(Ledger.class.getName());
  private static final int PARTITIONS = 6;
  private static final long BETWEEN_RECORDS = Duration.ofMillis(2).toNanos();

  /** The time for which records are batched. A request for each record would slow down the test. */
  private static final Duration LINGER = Duration.ofMillis(100);

  /** The time limit for requests; longer than a node restart takes. */
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  /** The time limit for deleting the topic. The cluster can already be gone. */
  private static final Duration GONE = Duration.ofSeconds(5);

  /** A client setting that exists since Kafka 3.8 (KIP-899). */
  private static final String RECOVERY = "metadata.recovery.strategy";

  /**
   * Topic settings that prevent the deletion of old records, whatever the defaults of the brokers
   * are. A missing record is then a lost record.
   */
  private static final Map<String, String> KEEPING =
      Map.of("cleanup.policy", "delete", "retention.ms", "-1", "retention.bytes", "-1");

  private final Map<String, Object> settings;
  private final String topic;
  private final boolean deletesTopic;
  private final Thread writer;
  private final BitSet acknowledged = new BitSet();
  private @Nullable Exception refusal;
  private volatile boolean ended;

  private Ledger(Map<String, Object> settings, String topic, boolean deletesTopic) {
    this.deletesTopic = deletesTopic;
    this.settings = settings;
    this.topic = topic;
    this.writer = new Thread(this::write, "slipway-ledger");
  }

  /**
   * Creates the topic and starts to write.
   *
   * @param cluster the cluster to write to; it must stay open until the ledger is closed
   * @throws IllegalStateException if the topic can't be created
   */
  public static Ledger open(Deployment cluster) {
    return open(cluster.clientSettings(), TopicDeletion.isSafeIn(cluster));
  }

  /**
   * Creates a topic in any cluster, and begins to write to it. The topic stays after {@link
   * #close()}.
   *
   * @param clientSettings {@code bootstrap.servers}, and the settings of a user that may create,
   *     write and read topics
   */
  public static Ledger open(Map<String, ?> clientSettings) {
    return open(Map.copyOf(clientSettings), false);
  }

  private static Ledger open(Map<String, Object> settings, boolean deletesTopic) {
    String topic = "slipway-ledger-" + UUID.randomUUID();
    Ledger ledger = new Ledger(settings, topic, deletesTopic);
    ledger.administer(
        admin -> {
          admin
              .createTopics(
                  List.of(
                      new NewTopic(topic, Optional.of(PARTITIONS), Optional.empty())
                          .configs(KEEPING)))
              .all()
              .get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
          PartitionLeaders.serve(admin, PartitionLeaders.of(topic, PARTITIONS))
              .get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        });
    ledger.writer.start();
    return ledger;
  }

  private interface Work {
    void with(Admin admin) throws ExecutionException, TimeoutException, InterruptedException;
  }

  private void administer(Work work) {
    Admin admin = KafkaClients.making(() -> Admin.create(settings));
    try {
      work.with(admin);
    } catch (ExecutionException | TimeoutException e) {
      throw new IllegalStateException("topic " + topic + ": " + e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      admin.close(Duration.ZERO);
    }
  }

  private void write() {
    Map<String, Object> config = new HashMap<>(settings);
    config.put("acks", "all");
    config.put("linger.ms", (int) LINGER.toMillis());
    config.put("enable.idempotence", true);
    // A leader without records of this producer accepts any sequence number. If it refuses one
    // batch
    // and accepts the next, it refuses the former forever as out of order (KAFKA-14359).
    config.put("max.in.flight.requests.per.connection", 1);
    config.put("delivery.timeout.ms", (int) PATIENCE.toMillis());
    config.put("max.block.ms", PATIENCE.toMillis());
    if (ProducerConfig.configNames().contains(RECOVERY)) {
      // All known brokers can be gone, or have host names that can't be resolved here.
      config.put(RECOVERY, "rebootstrap");
    }
    try (KafkaProducer<Integer, Integer> producer =
        new KafkaProducer<>(config, new IntegerSerializer(), new IntegerSerializer())) {
      for (int number = 0; !ended; number++) {
        int written = number;
        // The callback handles the result.
        var unused =
            producer.send(
                new ProducerRecord<>(topic, number % PARTITIONS, null, number),
                (place, failure) -> acknowledge(written, failure));
        LockSupport.parkNanos(BETWEEN_RECORDS);
      }
    } catch (RuntimeException e) {
      acknowledge(0, e);
    }
  }

  private synchronized void acknowledge(int number, @Nullable Exception failure) {
    if (failure == null) {
      acknowledged.set(number);
    } else if (refusal == null) {
      refusal = failure;
    }
    notifyAll();
  }

  /** Returns the number of records that are acknowledged so far. */
  public synchronized int size() {
    return acknowledged.cardinality();
  }

  /**
   * Waits until the given number of further records is acknowledged, which proves that the cluster
   * accepts writes.
   *
   * @throws AssertionError if that takes longer than two minutes or a record is refused
   */
  public synchronized void awaitMore(int records) throws InterruptedException {
    int wanted = size() + records;
    long end = System.nanoTime() + PATIENCE.toNanos();
    while (size() < wanted) {
      long left = TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime());
      if (left <= 0 || refusal != null) {
        throw new AssertionError(
            topic + ": " + size() + " records acknowledged (expected: " + wanted + ")", refusal);
      }
      wait(left);
    }
  }

  /**
   * Stops writing, reads all records back, and checks that each acknowledged record exists once and
   * in order.
   *
   * @throws AssertionError if a record is lost, repeated or out of order, or if the cluster refused
   *     a record for two minutes
   */
  public void check() throws InterruptedException {
    check(settings);
  }

  /**
   * Checks the records in another cluster that has a copy of the topic, such as a cluster restored
   * from a backup.
   *
   * @throws AssertionError in the same cases as {@link #check()}
   */
  public void check(Deployment copy) throws InterruptedException {
    check(copy.clientSettings());
  }

  private void check(Map<String, Object> where) throws InterruptedException {
    end();
    synchronized (this) {
      if (refusal != null) {
        throw new AssertionError(topic + ": a record was rejected", refusal);
      }
    }
    BitSet missing = (BitSet) acknowledged.clone();
    List<String> findings = new ArrayList<>();
    int[] last = IntStream.generate(() -> -1).limit(PARTITIONS).toArray();
    read(
        where,
        (partition, number) -> {
          if (number <= last[partition]) {
            findings.add(number + " comes after " + last[partition]);
          }
          last[partition] = number;
          missing.clear(number);
        });
    if (!missing.isEmpty()) {
      findings.add(0, "lost: " + missing);
    }
    if (!findings.isEmpty()) {
      throw new AssertionError(
          topic
              + ", "
              + size()
              + " records acknowledged (expected: all records, in order)\n  - "
              + String.join("\n  - ", findings));
    }
  }

  private void end() throws InterruptedException {
    ended = true;
    writer.join();
  }

  private interface Reader {
    void read(int partition, int number);
  }

  private void read(Map<String, Object> where, Reader reader) {
    Map<String, Object> config = new HashMap<>(where);
    config.put("enable.auto.commit", false);
    List<TopicPartition> partitions = PartitionLeaders.of(topic, PARTITIONS).toList();
    try (KafkaConsumer<Integer, Integer> consumer =
        new KafkaConsumer<>(config, new IntegerDeserializer(), new IntegerDeserializer())) {
      consumer.assign(partitions);
      consumer.seekToBeginning(partitions);
      Map<TopicPartition, Long> ends = consumer.endOffsets(partitions, PATIENCE);
      long limit = System.nanoTime() + PATIENCE.toNanos();
      while (ends.entrySet().stream()
          .anyMatch(end -> consumer.position(end.getKey()) < end.getValue())) {
        if (System.nanoTime() - limit > 0) {
          throw new AssertionError(topic + ": can't be read to its end");
        }
        consumer
            .poll(Duration.ofMillis(200))
            .forEach(record -> reader.read(record.partition(), record.value()));
      }
    }
  }

  /** Returns the topic's name and the number of acknowledged records. */
  @Override
  public String toString() {
    return "Ledger{" + topic + ": " + size() + " records}";
  }

  /** Stops writing and deletes the topic. Ignores errors, since the cluster can already be gone. */
  @Override
  public void close() {
    try {
      end();
      if (deletesTopic) {
        administer(
            admin ->
                admin.deleteTopics(List.of(topic)).all().get(GONE.toSeconds(), TimeUnit.SECONDS));
      }
    } catch (IllegalStateException gone) {
      LOG.log(System.Logger.Level.DEBUG, "Topic " + topic + " was not deleted", gone);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
