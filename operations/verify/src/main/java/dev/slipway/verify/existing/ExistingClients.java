package dev.slipway.verify.existing;

import dev.slipway.admin.internal.request.ClientLibrary;
import dev.slipway.admin.internal.request.KafkaErrors;
import dev.slipway.admin.internal.request.KafkaRequests;
import dev.slipway.core.internal.advice.Operation;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.KafkaRequestException;
import dev.slipway.core.problem.NotReadyException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Creates Kafka clients of a cluster from the settings of an application.
 *
 * @param limit the time limit for each response
 */
record ExistingClients(Map<String, Object> settings, String name, Duration limit) {
  static final String BOOTSTRAP = "bootstrap.servers";

  private static final int MAX_REQUEST_MILLIS = 30_000;

  /** Returns the clients that first connect to another address. */
  ExistingClients at(String address) {
    Map<String, Object> other = new HashMap<>(settings);
    other.put(BOOTSTRAP, address);
    return new ExistingClients(other, name, limit);
  }

  String setting(String key, String byDefault) {
    return String.valueOf(settings.getOrDefault(key, byDefault));
  }

  /** Opens an admin client, which itself ends each request at the time limit. */
  KafkaRequests admin() {
    return create(() -> KafkaRequests.open(common())).within(Deadline.never());
  }

  Consumer<byte[], byte[]> consumer() {
    Map<String, Object> config = common();
    // The settings of an application may name its group and its interceptors.
    config.keySet().removeIf(key -> key.startsWith("group.") || key.equals("interceptor.classes"));
    config.put("enable.auto.commit", false);
    config.put("allow.auto.create.topics", false);
    config.put("auto.offset.reset", "earliest");
    config.put("isolation.level", "read_committed");
    return create(() ->
        new KafkaConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer()));
  }

  Producer<byte[], byte[]> producer() {
    Map<String, Object> config = common();
    config.put("max.in.flight.requests.per.connection", 1);
    // Records that were compressed could exceed the size limit of their topic otherwise.
    config.put("compression.type", "lz4");
    config.put("max.request.size", 32 << 20);
    return create(
        () -> new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer()));
  }

  private <T> T create(Supplier<T> client) {
    try {
      return ClientLibrary.create(client);
    } catch (KafkaException e) {
      if (isOfJaas(e)) {
        // Kafka's message can have parts of the password.
        throw new NotReadyException(
            FailureCode.CREDENTIALS_UNAVAILABLE,
            context()
                + "sasl.jaas.config can't be parsed (expected: <login module> required name=\"value\" ...;)\n  fix: correct its quotation marks, and end it with a semicolon",
            List.of());
      }
      Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
      throw new NotReadyException(
          FailureCode.ADDRESS_UNAVAILABLE,
          context()
              + "no client can be created: "
              + KafkaErrors.seen(cause)
              + "\n  fix: correct the client settings",
          List.of(),
          e);
    }
  }

  private static boolean isOfJaas(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .flatMap(cause -> Stream.of(cause.getStackTrace()))
        .anyMatch(frame -> frame.getClassName().endsWith(".JaasConfig"));
  }

  private Map<String, Object> common() {
    Map<String, Object> config = new HashMap<>(settings);
    // The client id must be unique, because Kafka registers an MBean for it.
    config.put("client.id", "slipway-read-" + UUID.randomUUID());
    config.put("default.api.timeout.ms", Deadline.toMillis(limit));
    config.put("request.timeout.ms", Math.min(MAX_REQUEST_MILLIS, Deadline.toMillis(limit)));
    return config;
  }

  /** Returns the exception for a request without which nothing can be done. */
  NotReadyException failure(String request, Throwable cause) {
    KafkaRequestException failure = KafkaErrors.failure(request, cause);
    return new NotReadyException(
        failure.code(),
        context()
            + failure.getMessage()
            + "\n  fix: "
            + (KafkaErrors.isRefusal(cause)
                ? "check the credentials and their permissions"
                : "check the client settings; "
                    + Operation.VERIFY
                    + " shows which addresses can be reached"),
        List.of(),
        failure);
  }

  private String context() {
    return "Cluster '" + name + "' at " + setting(BOOTSTRAP, "") + ": ";
  }

  @Override
  public String toString() {
    return name;
  }
}
