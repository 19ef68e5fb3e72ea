package dev.slipway.page;

import dev.slipway.core.target.Deployment;
import dev.slipway.verify.KafkaClients;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.jspecify.annotations.Nullable;

/** Creates the Kafka clients of a page when they are first needed. */
final class PageClients {
  private static final int REQUEST_MILLIS = 2_000;

  private final Deployment deployment;
  private @Nullable Admin admin;
  private boolean closed;

  PageClients(Deployment deployment) {
    this.deployment = deployment;
  }

  synchronized Admin admin() {
    if (closed) {
      throw new IllegalStateException("the page is closed");
    }
    if (admin == null) {
      admin = KafkaClients.making(() -> Admin.create(settings()));
    }
    return admin;
  }

  /** Returns a consumer that joins no group and creates no topic. */
  Consumer<byte[], byte[]> newConsumer() {
    Map<String, Object> settings = settings();
    settings.putAll(
        Map.of(
            "allow.auto.create.topics",
            false,
            "auto.offset.reset",
            "earliest",
            "fetch.max.bytes",
            1 << 20,
            "max.partition.fetch.bytes",
            1 << 16,
            "fetch.max.wait.ms",
            250));
    return KafkaClients.making(
        () ->
            new KafkaConsumer<>(
                settings, new ByteArrayDeserializer(), new ByteArrayDeserializer()));
  }

  private Map<String, Object> settings() {
    Map<String, Object> settings = deployment.clientSettings();
    settings.putAll(
        Map.of(
            "client.id",
            "slipway-page-" + UUID.randomUUID(),
            "request.timeout.ms",
            REQUEST_MILLIS,
            "default.api.timeout.ms",
            2 * REQUEST_MILLIS,
            "reconnect.backoff.ms",
            500,
            "metadata.max.age.ms",
            10_000));
    return settings;
  }

  synchronized void closeAdmin() {
    closed = true;
    if (admin != null) {
      admin.close(Duration.ZERO);
    }
  }

  /**
   * Returns the result for one partition or group; empty if that was deleted or its broker is down.
   */
  static <T> Optional<T> ifAvailable(KafkaFuture<T> result) {
    return result
        .toCompletionStage()
        .handle((value, failure) -> Optional.ofNullable(value))
        .toCompletableFuture()
        .join();
  }
}
