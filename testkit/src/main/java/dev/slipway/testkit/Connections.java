package dev.slipway.testkit;

import dev.slipway.core.probe.TimeLimit;
import dev.slipway.verify.KafkaClients;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;

/** The Kafka clients of a {@link TestClient}. Each is created when it is first needed. */
final class Connections {
  private static final Duration CLOSE_LIMIT = Duration.ofSeconds(5);

  private final Map<String, Object> settings;
  private final List<Consumer<byte[], byte[]>> consumers = new ArrayList<>();
  private @Nullable Admin admin;
  private @Nullable Producer<byte[], byte[]> producer;
  private boolean closed;

  Connections(Map<String, ?> settings) {
    this.settings = new HashMap<>(settings);
  }

  private Map<String, Object> settings(Map<String, Object> defaults) {
    if (closed) {
      throw new IllegalStateException(
          "TestClient: closed (expected: used before the end of its test)");
    }
    Map<String, Object> all = new HashMap<>(defaults);
    all.putAll(settings);
    return all;
  }

  synchronized Admin admin() {
    Map<String, Object> all = settings(Map.of());
    if (admin == null) {
      admin = KafkaClients.making(() -> Admin.create(all));
    }
    return admin;
  }

  synchronized Producer<byte[], byte[]> producer() {
    Map<String, Object> all = settings(Map.of("linger.ms", 0));
    if (producer == null) {
      producer =
          KafkaClients.making(
              () -> new KafkaProducer<>(all, new ByteArraySerializer(), new ByteArraySerializer()));
    }
    return producer;
  }

  /** Returns a consumer that joins no group and creates no topic. */
  synchronized Consumer<byte[], byte[]> newConsumer() {
    Map<String, Object> all =
        settings(
            Map.of(
                "allow.auto.create.topics",
                false,
                "auto.offset.reset",
                "earliest",
                "isolation.level",
                "read_committed",
                "fetch.max.wait.ms",
                50));
    all.remove("group.id");
    // Clients register themselves in JMX by this name.
    all.computeIfPresent("client.id", (key, name) -> name + "-" + consumers.size());
    Consumer<byte[], byte[]> consumer =
        KafkaClients.making(
            () ->
                new KafkaConsumer<>(all, new ByteArrayDeserializer(), new ByteArrayDeserializer()));
    consumers.add(consumer);
    return consumer;
  }

  /**
   * Waits for the result of a request.
   *
   * @param failure the beginning of the message if there is none
   */
  static <T> T result(String failure, Future<T> request, TimeLimit limit) {
    try {
      return request.get(TimeLimit.millis(limit.left()), TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
      throw new IllegalStateException(failure + ": " + cause.getMessage(), cause);
    } catch (TimeoutException e) {
      throw new IllegalStateException(failure + " within " + limit.limit().toMillis() + " ms", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(failure + ": interrupted", e);
    }
  }

  /**
   * Returns the timeout for a consumer's request of offsets, which is at least a millisecond. With
   * less, the consumer returns no offsets instead of failing, and a topic would seem empty.
   */
  static Duration offsetsTimeout(TimeLimit limit) {
    return Duration.ofMillis(TimeLimit.millis(limit.left()));
  }

  synchronized void close() {
    closed = true;
    if (producer != null) {
      producer.close(CLOSE_LIMIT);
    }
    if (admin != null) {
      admin.close(CLOSE_LIMIT);
    }
    for (Consumer<?, ?> consumer : consumers) {
      // A wait of another thread ends, and releases the consumer.
      consumer.wakeup();
      synchronized (consumer) {
        consumer.close(Duration.ZERO);
      }
    }
    consumers.clear();
  }
}
