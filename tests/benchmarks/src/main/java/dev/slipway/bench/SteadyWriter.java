package dev.slipway.bench;

import dev.slipway.kubernetes.change.Progress;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Writes a record to each partition in turn, and keeps the longest time until one was acknowledged.
 */
final class SteadyWriter implements AutoCloseable {
  private static final long PAUSE_MILLIS = 20;

  private final KafkaProducer<String, String> producer;
  private final ScheduledExecutorService schedule = Executors.newSingleThreadScheduledExecutor();
  private final AtomicInteger sent = new AtomicInteger();
  private volatile String activity = "";
  private long longestNanos;
  private String during = "";
  private LocalTime since = LocalTime.MIN;

  SteadyWriter(Map<String, Object> settings, String topic) {
    producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    int partitions = producer.partitionsFor(topic).size();
    Future<?> unused =
        schedule.scheduleWithFixedDelay(
            () -> send(topic, sent.getAndIncrement() % partitions),
            0,
            PAUSE_MILLIS,
            TimeUnit.MILLISECONDS);
  }

  private void send(String topic, int partition) {
    long begin = System.nanoTime();
    String began = activity;
    Future<?> unused =
        producer.send(
            new ProducerRecord<>(topic, partition, "key", "value"),
            (metadata, failure) ->
                record(
                    System.nanoTime() - begin,
                    failure == null ? began : began + ", and failed: " + failure));
  }

  private synchronized void record(long nanos, String began) {
    if (nanos > longestNanos) {
      longestNanos = nanos;
      during = began;
      since = LocalTime.now(ZoneId.systemDefault()).minusNanos(nanos);
    }
  }

  /** Sets what the deployment does from now on. */
  void note(Progress progress) {
    activity = progress.toString();
  }

  /** Describes the longest wait since the last call. */
  String takeLongestWait() {
    producer.flush();
    synchronized (this) {
      String wait =
          String.format(
              "%.2f s from %tT%s",
              longestNanos / 1e9, since, during.isEmpty() ? "" : ", after " + during);
      longestNanos = 0;
      activity = "";
      return wait;
    }
  }

  @Override
  public void close() {
    schedule.shutdownNow();
    producer.close();
  }
}
