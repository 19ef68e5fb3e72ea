package dev.slipway.node;

import dev.slipway.core.internal.time.Deadline;
import dev.slipway.node.internal.fetch.EarlyFetchResponse;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import kafka.server.BrokerServer;
import kafka.server.KafkaRaftServer;
import scala.Option;

/**
 * Accesses the broker of a KRaft node by reflection. Kafka has no public access to it, and the
 * class of its metadata cache is in different packages in 3.9 and 4.
 */
final class KraftBrokerAccess implements MetadataWait.BrokerMetadata {
  /** The time in which a working quorum records that a controlled shutdown has begun. */
  private static final Duration MAX_RESPONSE_TIME = Duration.ofSeconds(2);

  /** The time limit of a controlled shutdown, which needs a heartbeat of each other broker. */
  private static final Duration MAX_HANDOVER_TIME = Duration.ofSeconds(7);

  private static final Duration INTERVAL = Duration.ofMillis(10);

  private final BrokerServer broker;

  private KraftBrokerAccess(BrokerServer broker) {
    this.broker = broker;
  }

  /** Returns the broker of a node; empty if the node is only a controller. */
  static Optional<KraftBrokerAccess> of(KafkaRaftServer server) {
    try {
      return KraftInternals.field(server, "broker") instanceof Option<?> some && some.isDefined()
          ? Optional.of(new KraftBrokerAccess((BrokerServer) some.get()))
          : Optional.empty();
    } catch (ReflectiveOperationException e) {
      throw KraftInternals.moved(e);
    }
  }

  @Override
  public boolean ofBroker(int id) {
    return cached("hasAliveBroker", int.class, id);
  }

  @Override
  public boolean ofTopic(String name) {
    return cached("contains", String.class, name);
  }

  private <T> boolean cached(String method, Class<T> type, T about) {
    try {
      Object cache = BrokerServer.class.getMethod("metadataCache").invoke(broker);
      return (boolean) cache.getClass().getMethod(method, type).invoke(cache, about);
    } catch (ReflectiveOperationException e) {
      throw KraftInternals.moved(e);
    }
  }

  void installEarlyFetchResponse() {
    EarlyFetchResponse.install(broker);
  }

  void prefetchProducerIds() {
    ProducerIds.prefetch(broker.transactionCoordinator());
  }

  /** Stops the broker after the controller has fenced it. Without a quorum it stops earlier. */
  void shutdownGracefully() {
    Thread timer =
        new Thread(() -> controlledShutdown().ifPresent(this::limit), "controlled-shutdown-timer");
    timer.start();
    try {
      broker.shutdown();
    } finally {
      timer.interrupt();
    }
  }

  private void limit(CompletableFuture<?> shutdown) {
    Deadline handover = Deadline.adaptive(MAX_HANDOVER_TIME);
    try {
      int id = broker.config().nodeId();
      if (Deadline.adaptive(MAX_RESPONSE_TIME)
          .until(
              INTERVAL, () -> shutdown.isDone() || cached("isBrokerShuttingDown", int.class, id))) {
        handover.until(INTERVAL, shutdown::isDone);
      }
    } finally {
      shutdown.complete(null);
    }
  }

  void shutdown(Duration handover) {
    if (KafkaRelease.isAtLeast(3, 8)) {
      broker.shutdown(handover);
      return;
    }
    // These versions wait five minutes for the controller.
    controlledShutdown()
        .ifPresent(shutdown -> {
          Future<?> unused =
              shutdown.completeOnTimeout(null, handover.toMillis(), TimeUnit.MILLISECONDS);
        });
    broker.shutdown();
  }

  /** Returns the future that a stopping broker waits for; empty if the broker has not started. */
  private Optional<CompletableFuture<?>> controlledShutdown() {
    try {
      Object lifecycle = BrokerServer.class.getMethod("lifecycleManager").invoke(broker);
      return lifecycle == null
          ? Optional.empty()
          : Optional.of(
              (CompletableFuture<?>)
                  lifecycle.getClass().getMethod("controlledShutdownFuture").invoke(lifecycle));
    } catch (ReflectiveOperationException e) {
      throw KraftInternals.moved(e);
    }
  }
}
