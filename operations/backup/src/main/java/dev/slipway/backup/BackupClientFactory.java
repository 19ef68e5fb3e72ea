package dev.slipway.backup;

import dev.slipway.admin.internal.request.ClientLibrary;
import dev.slipway.admin.internal.request.KafkaErrors;
import dev.slipway.admin.internal.request.KafkaRequests;
import dev.slipway.core.internal.admin.BrokersUnavailableException;
import dev.slipway.core.internal.restore.ClientSource;
import dev.slipway.core.internal.restore.RestoreAdmission;
import dev.slipway.core.internal.time.WaitLimit;
import dev.slipway.core.problem.BackupException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Creates Kafka clients for one cluster. They use only settings that 3.1 and 4.x have in common.
 */
final class BackupClientFactory {
  private static final int MEBIBYTE = 1 << 20;

  /** An upper limit for the part of a request that is not the record itself. */
  private static final int FRAME = 1 << 16;

  private final Map<String, Object> settings;

  private final Optional<RestoreAdmission> admission;

  BackupClientFactory(Map<String, Object> settings) {
    this(settings, Optional.empty());
  }

  private BackupClientFactory(Map<String, Object> settings, Optional<RestoreAdmission> admission) {
    this.settings = settings;
    this.admission = admission;
  }

  /** Returns a factory whose admin clients submit each changing request before they send it. */
  BackupClientFactory subjectTo(RestoreAdmission other) {
    return new BackupClientFactory(settings, Optional.of(other));
  }

  /** Returns a factory whose admission, if it has one, accepts these changes. */
  BackupClientFactory accepting(RestoredChanges changes) {
    return new BackupClientFactory(
        settings, admission.map(own -> own.accepting(changes::contains, changes.requests())));
  }

  /** Throws if the restore has lost the cluster's lock. Call it before each record is sent. */
  void requireLease() {
    admission.ifPresent(RestoreAdmission::requireLease);
  }

  KafkaRequests admin() {
    KafkaRequests opened =
        ClientSource.in(settings)
            .map(source -> KafkaRequests.of(source.open(Admin.class)))
            .orElseGet(() -> KafkaRequests.open(settings))
            .eachWithin(WaitLimit.adaptive(Duration.ofMinutes(1)));
    return admission.map(opened::subjectTo).orElse(opened);
  }

  /** Creates a consumer that reads only committed records and belongs to no group. */
  Consumer<byte[], byte[]> consumer() {
    Map<String, Object> config = new HashMap<>(settings);
    config.put("isolation.level", "read_committed");
    config.put("enable.auto.commit", false);
    config.put("auto.offset.reset", "none");
    // The consumer must not create a topic again that is deleted during the backup.
    config.put("allow.auto.create.topics", false);
    config.put("max.poll.records", 10_000);
    // This limits the memory for the data of each broker. Larger records are still delivered
    // (KIP-74).
    config.put("fetch.max.bytes", 8 * MEBIBYTE);
    return open(
        Consumer.class,
        () ->
            new KafkaConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer()));
  }

  /**
   * Creates a producer that writes each record once and in order.
   *
   * @param largest the size of the largest record in bytes
   */
  Producer<byte[], byte[]> producer(int largest) {
    Map<String, Object> config = new HashMap<>(settings);
    config.put("acks", "all");
    config.put("enable.idempotence", true);
    // With more parallel requests, records after a refused one could still be written.
    config.put("max.in.flight.requests.per.connection", 1);
    config.put("linger.ms", 20);
    config.put("batch.size", MEBIBYTE / 8);
    // Records that were compressed in the original cluster could exceed the size limit of their
    // topic without compression.
    config.put("compression.type", "lz4");
    config.put("max.request.size", Math.max(MEBIBYTE, largest + FRAME));
    config.put("buffer.memory", Math.max(64L * MEBIBYTE, 2L * largest));
    return open(
        Producer.class,
        () -> new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer()));
  }

  @SuppressWarnings("unchecked") // The clients of a source have bytes as keys and values.
  private <T> T open(Class<? super T> type, Supplier<T> real) {
    return ClientSource.in(settings)
        .map(source -> (T) source.open(type))
        .orElseGet(() -> ClientLibrary.create(real));
  }

  /** Returns the exception for a failure. It is retryable after an interruption or an outage. */
  static BackupException failure(String cluster, RuntimeException cause) {
    String prefix = "Cluster '" + cluster + "': ";
    Throwable root = KafkaErrors.root(cause);
    if (root instanceof InterruptedException || root instanceof InterruptException) {
      return temporary(
          FailureCode.INTERRUPTED,
          prefix + "the thread was interrupted; repeat the call to continue",
          cause);
    }
    if (cause instanceof BrokersUnavailableException || cause instanceof RetriableException) {
      return temporary(
          FailureCode.TIMED_OUT,
          prefix + cause.getMessage() + "\n  fix: repeat the call when the brokers are ready",
          cause);
    }
    return new BackupException(prefix + cause.getMessage(), cause);
  }

  private static BackupException temporary(FailureCode code, String message, Throwable cause) {
    return new BackupException(message, new NotReadyException(code, message, List.of(), cause));
  }
}
