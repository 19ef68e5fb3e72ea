package dev.slipway.page.internal;

import dev.slipway.admin.internal.request.ClientLibrary;
import dev.slipway.admin.internal.request.KafkaErrors;
import dev.slipway.admin.internal.request.KafkaRequests;
import dev.slipway.admin.internal.request.Response;
import dev.slipway.core.internal.admin.BrokersUnavailableException;
import dev.slipway.core.internal.page.PageSource;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.target.Deployment;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.DisconnectException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jspecify.annotations.Nullable;

/** Creates the Kafka clients of a page when they are first needed. They bypass network faults. */
final class PageClients implements AutoCloseable {
  private static final int REQUEST_MILLIS = 2_000;

  private final Deployment deployment;
  private final PageSource source;
  private @Nullable Admin admin;
  private boolean hasQuorum;
  private boolean closed;

  PageClients(Deployment deployment, PageSource source) {
    this.deployment = deployment;
    this.source = source;
  }

  synchronized Admin admin() {
    if (closed) {
      throw new IllegalStateException("the page is closed");
    }
    if (admin == null) {
      hasQuorum = deployment.plan().usesKraft(NodeRole.BROKER);
      admin = KafkaRequests.open(settings()).admin();
    }
    return admin;
  }

  /** Returns the admin client, which itself ends each request at its time limit. */
  KafkaRequests kafka() {
    return KafkaRequests.of(admin()).within(Deadline.never());
  }

  /** Reads one offset of each partition, and leaves out those whose leader doesn't respond. */
  Map<TopicPartition, Long> offsets(Set<TopicPartition> partitions, OffsetSpec which) {
    ListOffsetsResult result =
        admin()
            .listOffsets(
                partitions.stream()
                    .collect(Collectors.toMap(partition -> partition, partition -> which)));
    Map<TopicPartition, Long> offsets = new HashMap<>();
    partitions.forEach(partition ->
        ifAvailable(result.partitionResult(partition))
            .ifPresent(found -> offsets.put(partition, found.offset())));
    return offsets;
  }

  /** Returns a consumer that joins no group and creates no topic. */
  Consumer<byte[], byte[]> newConsumer(boolean onlyCommitted) {
    Map<String, Object> settings = settings();
    settings.put("isolation.level", onlyCommitted ? "read_committed" : "read_uncommitted");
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
            100));
    return ClientLibrary.create(() ->
        new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer()));
  }

  /** Checks whether the brokers used KRaft when the admin client was opened. */
  synchronized boolean hasQuorum() {
    return hasQuorum;
  }

  /** Returns a producer without retries, which would hide the reason of a refusal. */
  Producer<String, String> newProducer() {
    Map<String, Object> settings = settings();
    settings.putAll(
        Map.of(
            "linger.ms",
            0,
            "max.block.ms",
            2 * REQUEST_MILLIS,
            "acks",
            "all",
            "enable.idempotence",
            false,
            "retries",
            0,
            "max.request.size",
            2 << 20,
            "request.timeout.ms",
            4 * REQUEST_MILLIS,
            "delivery.timeout.ms",
            5 * REQUEST_MILLIS));
    return ClientLibrary.create(
        () -> new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer()));
  }

  /** Checks whether a request has failed only because brokers are down or busy. */
  static boolean isUnavailable(Exception failure) {
    return failure instanceof BrokersUnavailableException
        || failure instanceof RetriableException
        || failure.getCause() instanceof RetriableException;
  }

  /**
   * Describes a failure. The messages of Kafka's clients about timeouts name only their own
   * internals.
   */
  static String reason(Throwable failure) {
    Throwable cause = KafkaErrors.root(Objects.requireNonNullElse(failure.getCause(), failure));
    return cause instanceof TimeoutException || cause instanceof DisconnectException
        ? "A broker doesn't respond."
        : String.valueOf(cause.getMessage());
  }

  private Map<String, Object> settings() {
    Map<String, Object> settings =
        source.settingsWithoutProxies().orElseGet(deployment::clientSettings);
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
            "reconnect.backoff.max.ms",
            500,
            "metadata.max.age.ms",
            10_000));
    return settings;
  }

  /** Closes the admin client. The callers close consumers and producers. */
  @Override
  public synchronized void close() {
    closed = true;
    if (admin != null) {
      admin.close(Duration.ZERO);
    }
  }

  /**
   * Returns the result for one partition or group; empty if that was deleted or its broker is down.
   */
  static <T> Optional<T> ifAvailable(KafkaFuture<T> result) {
    return Response.await(result, Deadline.never()).value();
  }
}
